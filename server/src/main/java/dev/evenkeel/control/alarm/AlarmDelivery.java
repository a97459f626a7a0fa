package dev.evenkeel.control.alarm;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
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

  /// Starts the tasks. The receivers can change at any time, so a task looks up its receiver in
  /// each run, and idles while there is none. Most processes never have one, and start no such
  /// task.
  public void start(TaskRunner runner, Supplier<AlarmReceivers> receivers) {
    AtomicBoolean hasWebhookTask = new AtomicBoolean();
    AtomicInteger alertmanagerTasks = new AtomicInteger();
    runner.start(
        BackgroundTask.every(
            "alarm-receivers",
            POLL_INTERVAL,
            () -> {
              AlarmReceivers now = receivers.get();
              if (now.webhook() != null && !hasWebhookTask.getAndSet(true)) {
                runner.start(toWebhook(receivers));
              }
              while (alertmanagerTasks.get() < now.alertmanagers().size()) {
                runner.start(toAlertmanager(alertmanagerTasks.getAndIncrement(), receivers));
              }
            }));
  }

  /// Sends each alarm once when it is raised and once when it is resolved. A monitor that fails
  /// right after a delivery can cause a duplicate.
  private BackgroundTask toWebhook(Supplier<AlarmReceivers> receivers) {
    return BackgroundTask.every(
        "alarm-webhook",
        POLL_INTERVAL,
        () -> {
          @Nullable AlarmReceiver webhook = receivers.get().webhook();
          if (webhook == null) {
            return;
          }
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
  /// @param index the instance's position in the list
  private BackgroundTask toAlertmanager(int index, Supplier<AlarmReceivers> receivers) {
    return BackgroundTask.every(
        "alarm-alertmanager-" + (index + 1),
        POLL_INTERVAL,
        new Repeater(this, () -> receivers.get().alertmanagers().stream().skip(index).findFirst()));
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
    private final Supplier<Optional<AlarmReceiver>> configured;
    private @Nullable AlarmReceiver previous;
    private List<Alarm> sent = List.of();
    private long sentMillis;

    Repeater(AlarmDelivery delivery, Supplier<Optional<AlarmReceiver>> configured) {
      this.delivery = delivery;
      this.configured = configured;
    }

    @Override
    public void runOnce() throws IOException {
      @Nullable AlarmReceiver receiver = configured.get().orElse(null);
      if (!Objects.equals(receiver, previous)) {
        previous = receiver;
        sent = List.of();
      }
      if (receiver == null) {
        return;
      }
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
