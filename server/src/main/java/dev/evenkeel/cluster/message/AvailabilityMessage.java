package dev.evenkeel.cluster.message;

import dev.evenkeel.data.monitoring.ActivityView;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.MonitorView;
import dev.evenkeel.data.monitoring.ProcessReport;
import dev.evenkeel.data.monitoring.TestDelivery;
import java.time.Duration;
import java.util.List;

/// Requests to and between the monitors, which measure availability and raise alarms.
public sealed interface AvailabilityMessage extends NodeMessage {
  /// The response to a request that has no result.
  Received RECEIVED = new Received(List.of());

  /// Passes a process's counts to a monitor. The response is [Received].
  record ReportCounts(ProcessReport report) implements AvailabilityMessage {}

  /// @param storedSegments the IDs of the final segments that the sender need not send again
  record Received(List<Long> storedSegments) implements AvailabilityMessage {}

  /// Requests a [CurrentView].
  ///
  /// @param tables the tables whose segments are needed
  record GetView(List<String> tables) implements AvailabilityMessage {}

  /// The response to [GetView].
  record CurrentView(MonitorView view) implements AvailabilityMessage {}

  /// Requests a [RecentActivity].
  ///
  /// @param resource the ID of a table or index, 0 for the region, or -1 for everything
  record GetActivity(long resource, long fromMillis) implements AvailabilityMessage {}

  /// The response to [GetActivity].
  record RecentActivity(ActivityView view) implements AvailabilityMessage {}

  /// Merges the sender's alarms into the receiver's. The response is [Received].
  ///
  /// @param isEvaluating whether the sender raises and delivers the alarms
  record ShareAlarms(AlarmState alarms, boolean isEvaluating) implements AvailabilityMessage {}

  /// Makes the receiver transfer its leadership and lead nothing for a while. The response is
  /// [Received].
  record AvoidLeadership(Duration duration) implements AvailabilityMessage {}

  /// Sets the receiver's log level.
  ///
  /// @param level a level's label; any other text leaves the level unchanged
  record SetLogLevel(String level) implements AvailabilityMessage {}

  /// The response to [SetLogLevel].
  record CurrentLogLevel(int node, String level) implements AvailabilityMessage {}

  /// Makes the node send a test page to its alarm receivers.
  record SendTestAlarm() implements AvailabilityMessage {}

  /// The response to [SendTestAlarm].
  record TestAlarmSent(int node, List<TestDelivery> deliveries) implements AvailabilityMessage {}
}
