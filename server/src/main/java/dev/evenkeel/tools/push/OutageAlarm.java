package dev.evenkeel.tools.push;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.Symptom;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An alarm that a process raises and delivers itself, because it cannot use the cluster. If no
/// process of the cluster has started, no other alarm can be raised. Not thread-safe.
public final class OutageAlarm {
  private static final long PENDING_MILLIS = Duration.ofSeconds(30).toMillis();
  private static final long REPEAT_MILLIS = Duration.ofMinutes(1).toMillis();

  private final Consumer<String> log;
  private final List<Delivery> deliveries = new ArrayList<>();
  private long failingSinceMillis;
  private @Nullable Alarm alarm;

  private static final class Delivery {
    private final AlarmReceiver receiver;
    private final boolean repeats;
    private @Nullable Alarm sent;
    private long sentMillis;
    private String error = "";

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

  /// @param log receives each change of the alarm, and the reason why a delivery has failed
  public OutageAlarm(
      @Nullable AlarmReceiver webhook, List<AlarmReceiver> alertmanagers, Consumer<String> log) {
    this.log = log;
    deliveries.add(new Delivery(alarms -> log.accept(alarms.getFirst().text()), false));
    if (webhook != null) {
      deliveries.add(new Delivery(webhook, false));
    }
    alertmanagers.forEach(each -> deliveries.add(new Delivery(each, true)));
  }

  /// Records the current state, and delivers the alarm if that is due. Blocks.
  ///
  /// @param outage null if there is none
  /// @return false if a delivery has failed, which the next call retries
  public boolean update(@Nullable Symptom outage, long nowMillis) {
    failingSinceMillis =
        outage == null
            ? 0
            : failingSinceMillis == 0 ? nowMillis : Math.min(failingSinceMillis, nowMillis);
    boolean isFiring = alarm != null && alarm.isFiring();
    if (outage != null && !isFiring && nowMillis - failingSinceMillis >= PENDING_MILLIS) {
      alarm = Alarm.raised(outage, failingSinceMillis);
    } else if (outage == null && alarm != null && isFiring) {
      alarm = alarm.resolved(nowMillis);
    }
    for (Delivery delivery : deliveries) {
      try {
        if (alarm != null) {
          delivery.send(alarm, nowMillis);
        }
        delivery.error = "";
      } catch (IOException e) {
        String error = "cannot deliver the alarm: " + e.getMessage();
        if (!error.equals(delivery.error)) {
          log.accept(error);
        }
        delivery.error = error;
      }
    }
    return deliveries.stream().allMatch(each -> each.error.isEmpty());
  }
}
