package dev.evenkeel.control.monitor;

import dev.evenkeel.control.alarm.BudgetRules;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.platform.telemetry.LogThreshold;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The settings for availability measurement and alarms.
///
/// @param rules the targets for availability and latency
/// @param retention how long the history is kept; zero to store none
/// @param tableLabelsMax the number of tables that get their own label in metrics
/// @param mitigates whether leadership is moved away from a node that failures point to
/// @param webhook null if there is none
/// @param slowRequest a data request that takes this long is slow
public record MonitoringOptions(
    BudgetRules rules,
    Duration retention,
    int tableLabelsMax,
    boolean mitigates,
    @Nullable AlarmReceiver webhook,
    List<AlarmReceiver> alertmanagers,
    Duration slowRequest,
    LogThreshold logThreshold) {
  /// The interval between reports, and between evaluations.
  static final Duration INTERVAL = Duration.ofSeconds(5);
}
