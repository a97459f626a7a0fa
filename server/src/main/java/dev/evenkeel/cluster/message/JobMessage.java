package dev.evenkeel.cluster.message;

import dev.evenkeel.platform.task.JobMeters;
import java.util.List;

/// Collects the progress of jobs from the nodes.
public sealed interface JobMessage extends NodeMessage {
  /// Requests the [Readings] of the receiver's process.
  record GetReadings() implements JobMessage {}

  record Readings(List<JobMeters.Reading> readings) implements JobMessage {}
}
