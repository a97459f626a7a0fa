package dev.evenkeel.control.alarm;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The tasks that send alarms to their receivers, while this monitor is the evaluating one. Each
/// receiver has its own task, which retries until it succeeds.
///
/// @param time the region clock
public record AlarmDelivery(AlarmBook book, BooleanSupplier isEvaluating, Clock time) {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /// Alertmanager ends an alert that is not sent again.
  private static final long REPEAT_MILLIS = Duration.ofMinutes(1).toMillis();

  /// How long the end of an alarm is worth sending to each kind of receiver.
  private static final Duration WEBHOOK_PATIENCE = Duration.ofDays(1);

  private static final Duration ALERTMANAGER_PATIENCE = Duration.ofMinutes(15);

  /// Sends each alarm once when it is raised and once when it is resolved. A monitor that fails
  /// right after a delivery can cause a duplicate.
  public BackgroundTask toWebhook(AlarmReceiver webhook) {
    return BackgroundTask.every(
        "alarm-webhook",
        POLL_INTERVAL,
        () -> {
          for (Alarm alarm : due(WEBHOOK_PATIENCE)) {
            if (!alarm.isDelivered()) {
              webhook.send(List.of(alarm));
              book.update(state -> {
                @Nullable Alarm now = state.alarms().get(alarm.id());
                return now != null && now.isSameState(alarm) ? state.with(now.delivered()) : state;
              });
            }
          }
        });
  }

  /// Sends all current alarms after each change, and once a minute.
  ///
  /// @param number distinguishes the tasks of several instances
  public BackgroundTask toAlertmanager(int number, AlarmReceiver alertmanager) {
    return BackgroundTask.every(
        "alarm-alertmanager-" + number, POLL_INTERVAL, new Repeater(this, alertmanager));
  }

  private List<Alarm> due(Duration patience) {
    AlarmState state = book.get();
    long now = time.wallMillis();
    return state.alarms().values().stream()
        .filter(_ -> isEvaluating.getAsBoolean())
        .filter(each ->
            each.isFiring()
                ? !state.isSilenced(each, now)
                : now - each.resolvedMillis() < patience.toMillis())
        .toList();
  }

  private static final class Repeater implements BackgroundTask.Body {
    private final AlarmDelivery delivery;
    private final AlarmReceiver receiver;
    private List<Alarm> sent = List.of();
    private long sentMillis;

    Repeater(AlarmDelivery delivery, AlarmReceiver receiver) {
      this.delivery = delivery;
      this.receiver = receiver;
    }

    @Override
    public void runOnce() throws IOException {
      List<Alarm> due = delivery.due(ALERTMANAGER_PATIENCE);
      long now = delivery.time.monotonicMillis();
      boolean isRecent = now - sentMillis < REPEAT_MILLIS;
      if (!due.stream().allMatch(each -> isRecent && sent.stream().anyMatch(each::isSameState))) {
        receiver.send(due);
        sent = due;
        sentMillis = now;
      }
    }
  }
}
