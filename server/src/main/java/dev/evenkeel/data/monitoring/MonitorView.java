package dev.evenkeel.data.monitoring;

import java.util.List;

/// What a monitor currently knows.
///
/// @param segments the recent segments, reduced to the requested table
/// @param isEvaluating whether this monitor is the one that raises and delivers alarms
public record MonitorView(
    List<WindowSegment> segments,
    List<ClientEndpoint> endpoints,
    List<PathCounts> paths,
    List<CanaryStatus> canaries,
    AlarmState alarms,
    boolean isEvaluating) {}
