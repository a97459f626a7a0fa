package dev.evenkeel.data.monitoring;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a process sends to the monitors every few seconds.
///
/// @param run random for each start of the process
/// @param endpoint null if the process does not accept requests
/// @param symptoms the problems that only this process can detect
/// @param process a name such as `node 2`
/// @param activity the interval that has ended since the last report, if any
public record ProcessReport(
    long run,
    @Nullable ClientEndpoint endpoint,
    List<WindowSegment> segments,
    List<PathCounts> paths,
    List<CanaryStatus> canaries,
    List<Symptom> symptoms,
    String process,
    String release,
    List<Activity> activity) {}
