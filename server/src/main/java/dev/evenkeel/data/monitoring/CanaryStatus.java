package dev.evenkeel.data.monitoring;

/// The latest sign of life of a canary.
///
/// @param millis when its latest report arrived, on the region clock
/// @param hasStopped whether it reported that it was shutting down
public record CanaryStatus(String name, String zone, long millis, boolean hasStopped) {}
