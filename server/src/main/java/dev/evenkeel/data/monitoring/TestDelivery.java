package dev.evenkeel.data.monitoring;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of sending a test page to one receiver.
///
/// @param receiver such as `webhook` or `Alertmanager 2`
/// @param error empty if the receiver has accepted the page
public record TestDelivery(String receiver, String error) {
  /// Sends a test page to each receiver. Blocks.
  ///
  /// Only the webhook also gets the end of the alarm. Alertmanager would notify nobody of an alert
  /// that ends at once, and ends it automatically.
  ///
  /// @param sender the subject of the alarm
  public static List<TestDelivery> toAll(
      @Nullable AlarmReceiver webhook,
      List<AlarmReceiver> alertmanagers,
      String sender,
      long nowMillis) {
    Alarm alarm =
        Alarm.raised(
            new Symptom(
                AlarmKind.TEST_PAGE,
                sender,
                "this is a test, and needs no action",
                "an operator ran 'evenkeel alarms test'"),
            nowMillis);
    List<TestDelivery> results = new ArrayList<>();
    if (webhook != null) {
      results.add(to("webhook", webhook, List.of(alarm, alarm.resolved(nowMillis))));
    }
    for (int i = 0; i < alertmanagers.size(); i++) {
      results.add(to("Alertmanager " + (i + 1), alertmanagers.get(i), List.of(alarm)));
    }
    return results;
  }

  private static TestDelivery to(String name, AlarmReceiver receiver, List<Alarm> alarms) {
    try {
      receiver.send(alarms);
      return new TestDelivery(name, "");
    } catch (IOException e) {
      return new TestDelivery(name, String.valueOf(e.getMessage()));
    }
  }
}
