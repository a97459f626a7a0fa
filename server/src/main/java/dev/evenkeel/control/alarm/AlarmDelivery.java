package dev.evenkeel.control.alarm;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The tasks that send alarms to their receivers, while this monitor is the evaluating one. Each
/// receiver has its own task, which retries until it succeeds.
///
/// @param pending returns the symptoms that have not raised their alarms yet
/// @param time the region clock
public record AlarmDelivery(
    AlarmBook book, BooleanSupplier isEvaluating, Supplier<List<Symptom>> pending, Clock time) {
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
          for (Alarm alarm : due(WEBHOOK_PATIENCE, List.of())) {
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

  /// @param sent the alarms that the receiver already has, which it is too late to inhibit
  private List<Alarm> due(Duration patience, List<Alarm> sent) {
    if (!isEvaluating.getAsBoolean()) {
      return List.of();
    }
    AlarmState state = book.get();
    long now = time.wallMillis();
    Map<String, String> inhibited = Inhibition.of(state, now);
    Predicate<Alarm> isWithheld =
        alarm ->
            sent.stream().noneMatch(alarm::isSameState)
                && (inhibited.containsKey(alarm.id())
                    || Inhibition.awaitsCause(alarm, pending.get(), now));
    return state.alarms().values().stream()
        .filter(each ->
            each.isFiring()
                ? !state.isSilenced(each, now) && !isWithheld.test(each)
                : now - each.resolvedMillis() < patience.toMillis())
        .map(each -> withRelated(each, Collections.frequency(inhibited.values(), each.id())))
        .toList();
  }

  private static Alarm withRelated(Alarm alarm, int count) {
    Symptom own = alarm.symptom();
    String summary =
        own.summary()
            + "; 'evenkeel alarms' lists "
            + count
            + (count == 1 ? " related alarm" : " related alarms");
    return count == 0
        ? alarm
        : alarm.with(new Symptom(own.name(), own.subject(), summary, own.cause()));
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
      List<Alarm> due = delivery.due(ALERTMANAGER_PATIENCE, sent);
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
