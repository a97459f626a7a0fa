package dev.evenkeel.control.trigger;

import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Telemetry;

/// The counters of all triggers in a process.
public final class TriggerMeters {
  final Counter delivered;
  final Counter filtered;
  final Counter discarded;
  final Counter succeededCalls;
  final Counter failedCalls;
  final Counter unavailableCalls;

  public TriggerMeters(Telemetry telemetry) {
    delivered = records(telemetry, "delivered");
    filtered = records(telemetry, "filtered");
    discarded = records(telemetry, "discarded");
    succeededCalls = calls(telemetry, "succeeded");
    failedCalls = calls(telemetry, "failed");
    unavailableCalls = calls(telemetry, "unavailable");
  }

  private static Counter records(Telemetry telemetry, String outcome) {
    return telemetry.counter(
        "trigger.records", "Stream records that triggers have handled.", "outcome", outcome);
  }

  private static Counter calls(Telemetry telemetry, String outcome) {
    return telemetry.counter(
        "trigger.calls", "Calls that triggers have made to functions.", "outcome", outcome);
  }
}
