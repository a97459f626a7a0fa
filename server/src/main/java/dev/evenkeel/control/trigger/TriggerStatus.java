package dev.evenkeel.control.trigger;

import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.platform.environment.FunctionTransport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// How far a trigger has come in all its shards. Times are in epoch milliseconds, and 0 means
/// never.
///
/// @param isRunning whether any process may still call the function
/// @param lagMillis the age of the oldest record that is known to be waiting
/// @param succeededMillis the time of the last successful call
/// @param error the last error, or an empty string
/// @param isFailing whether that error persists
/// @param discarded the number of records that were given up after retries or for their age
/// @param lostMillis when the stream was last found to have removed unread records
public record TriggerStatus(
    Trigger trigger,
    boolean isRunning,
    long lagMillis,
    long succeededMillis,
    String error,
    long errorMillis,
    boolean isFailing,
    long discarded,
    long lostMillis) {
  /// The lag beyond the batching window that counts as a stall.
  private static final Duration LAG_MAX = Duration.ofMinutes(5);

  static final Duration LOSS_SHOWN = Duration.ofDays(1);

  /// @param hasStream whether the trigger's stream still exists
  static TriggerStatus of(
      Trigger trigger,
      List<ShardState> shards,
      boolean hasStream,
      Predicate<ShardState.Claim> isLive,
      long now) {
    ShardState.Outcomes all =
        shards.stream()
            .map(ShardState::outcomes)
            .reduce(ShardState.Outcomes.NONE, ShardState.Outcomes::plus);
    if (!hasStream && !shards.stream().allMatch(shard -> shard.position().isFinished())) {
      String reason = "the stream has expired, possibly with unread records";
      all = all.failed(reason, now).lost(reason, now);
    }
    long oldest =
        shards.stream()
            .mapToLong(ShardState::pendingMillis)
            .filter(millis -> millis > 0)
            .reduce(now, Math::min);
    return new TriggerStatus(
        trigger,
        shards.stream().map(ShardState::claim).anyMatch(isLive),
        now - oldest,
        all.succeededMillis(),
        all.error(),
        all.errorMillis(),
        all.isFailing(),
        all.discarded(),
        all.lostMillis());
  }

  /// Returns the `State` of Lambda's API.
  public String state() {
    return switch (trigger.state()) {
      case DELETING -> "Deleting";
      case DISABLED -> isRunning ? "Disabling" : "Disabled";
      case ENABLED ->
          trigger.positions().haveBegun()
              ? "Enabled"
              : trigger.positions().generation() == 0 ? "Creating" : "Enabling";
    };
  }

  /// Returns the `LastProcessingResult` of Lambda's API.
  public String result() {
    if (FunctionTransport.Failed.isInFunction(error)
        && (isFailing || errorMillis > succeededMillis)) {
      return "PROBLEM: Function call failed";
    }
    if (isFailing) {
      return "PROBLEM: " + error;
    }
    return succeededMillis > 0 ? "OK" : "No records processed";
  }

  /// Returns what needs the operator's attention, if anything.
  public Optional<Symptom> symptom(long now) {
    if (trigger.isDestination() && trigger.state() == Trigger.State.DISABLED) {
      return symptom("has missed records", trigger.reason());
    }
    if (trigger.state() == Trigger.State.DISABLED
        && !trigger.reason().equals(Trigger.USER_ACTION)) {
      return symptom(
          "was disabled automatically",
          trigger.reason() + "; run 'evenkeel trigger enable' or 'evenkeel trigger disable'");
    }
    if (trigger.state() != Trigger.State.ENABLED) {
      return Optional.empty();
    }
    if (lagMillis > LAG_MAX.plusSeconds(trigger.delivery().windowSeconds()).toMillis()) {
      return symptom(
          "lags by " + TimeUnit.MILLISECONDS.toMinutes(lagMillis) + " minutes",
          isFailing
              ? error
              : (trigger.isDestination() ? "delivery" : "the function")
                  + " is slower than the writes");
    }
    return lostMillis > 0 && now - lostMillis < LOSS_SHOWN.toMillis()
        ? symptom(
            "has missed records",
            trigger.isDestination()
                ? losses()
                : "they were not delivered within the stream's 24 hours")
        : Optional.empty();
  }

  /// Describes what a Kinesis destination has lost. Returns an empty string if that is nothing.
  String losses() {
    if (lostMillis == 0) {
      return "";
    }
    return "Changes were lost, most recently at "
        + Instant.ofEpochSecond(lostMillis / 1_000)
        + (discarded == 0
            ? ": they expired before their delivery"
            : ": "
                + discarded
                + " did not fit into a record, and any others expired before their delivery");
  }

  private Optional<Symptom> symptom(String what, String cause) {
    return Optional.of(
        new Symptom(
            AlarmKind.TRIGGER_STALLED,
            trigger.isDestination() ? "destination " + trigger.uuid() : trigger.name(),
            (trigger.isDestination()
                    ? trigger.name()
                    : "the trigger from table " + trigger.table() + " to " + trigger.function())
                + " "
                + what,
            cause));
  }
}
