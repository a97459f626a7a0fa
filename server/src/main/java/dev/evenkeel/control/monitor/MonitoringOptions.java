package dev.evenkeel.control.monitor;

import dev.evenkeel.control.alarm.BudgetRules;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.platform.telemetry.LogThreshold;
import java.time.Duration;
import java.util.function.Supplier;

/// The settings for availability measurement and alarms.
///
/// @param rules the targets for availability and latency
/// @param retention how long the history is kept; zero to store none
/// @param tableLabelsMax the number of tables that get their own label in metrics
/// @param mitigates whether leadership is moved away from a node that failures point to
/// @param receivers returns the current receivers of alarms
public record MonitoringOptions(
    BudgetRules rules,
    Duration retention,
    int tableLabelsMax,
    boolean mitigates,
    Supplier<AlarmReceivers> receivers,
    LogThreshold logThreshold) {
  /// The interval between reports, and between evaluations.
  static final Duration INTERVAL = Duration.ofSeconds(5);
}
