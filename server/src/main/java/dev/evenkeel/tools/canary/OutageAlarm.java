package dev.evenkeel.tools.canary;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.tools.client.ClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The alarm that a canary raises itself when it cannot report to any endpoint. If every process of
/// the cluster is down, no other alarm can be raised. Not thread-safe.
public final class OutageAlarm {
  private static final long PENDING_MILLIS = Duration.ofSeconds(30).toMillis();
  private static final long REPEAT_MILLIS = Duration.ofMinutes(1).toMillis();

  private final String canary;
  private final List<Delivery> deliveries = new ArrayList<>();
  private long failingSinceMillis;
  private @Nullable Alarm alarm;

  private static final class Delivery {
    private final AlarmReceiver receiver;
    private final boolean repeats;
    private @Nullable Alarm sent;
    private long sentMillis;

    Delivery(AlarmReceiver receiver, boolean repeats) {
      this.receiver = receiver;
      this.repeats = repeats;
    }

    void send(Alarm alarm, long nowMillis) throws IOException {
      if (!alarm.equals(sent)
          || (repeats && alarm.isFiring() && nowMillis - sentMillis >= REPEAT_MILLIS)) {
        receiver.send(List.of(alarm));
        sent = alarm;
        sentMillis = nowMillis;
      }
    }
  }

  public OutageAlarm(String canary) {
    this.canary = canary;
  }

  /// @param repeats whether the receiver needs a firing alarm again every minute
  public void addReceiver(AlarmReceiver receiver, boolean repeats) {
    deliveries.add(new Delivery(receiver, repeats));
  }

  /// Records the result of a round, and delivers the alarm if that is due. Blocks.
  ///
  /// @param failure why the report failed; null if it succeeded
  /// @param onError receives the reason why a delivery failed; it is retried after the next round
  public void update(@Nullable ClientException failure, long nowMillis, Consumer<String> onError) {
    failingSinceMillis =
        failure == null ? 0 : failingSinceMillis == 0 ? nowMillis : failingSinceMillis;
    boolean isFiring = alarm != null && alarm.isFiring();
    if (failure != null && !isFiring && nowMillis - failingSinceMillis >= PENDING_MILLIS) {
      String summary = "canary " + canary + " cannot use any endpoint: " + failure.reason();
      alarm =
          Alarm.raised(
              new Symptom(
                  AlarmKind.REGION_UNAVAILABLE,
                  "canary " + canary,
                  summary,
                  "the cluster is down, or this canary is cut off from it"),
              failingSinceMillis);
    } else if (failure == null && alarm != null && isFiring) {
      alarm = alarm.resolved(nowMillis);
    }
    for (Delivery delivery : deliveries) {
      try {
        if (alarm != null) {
          delivery.send(alarm, nowMillis);
        }
      } catch (IOException e) {
        onError.accept("cannot deliver the alarm: " + e.getMessage());
      }
    }
  }
}
