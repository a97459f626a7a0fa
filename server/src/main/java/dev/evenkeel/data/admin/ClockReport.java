package dev.evenkeel.data.admin;

/// The response to `DescribeClock` and `AcceptClock`, and a part of the status.
///
/// @param wallTime the cluster's wall clock
/// @param trustedTime the time by which data expires
/// @param lagSeconds by how much deletions are late
/// @param lagEndsInSeconds the running time after which the wall clock will be trusted
/// @param jumped whether the lag began with a jump of the clock while this process was running
public record ClockReport(
    String wallTime, String trustedTime, long lagSeconds, long lagEndsInSeconds, boolean jumped) {}
