/// Counts requests in five-minute windows, and keeps their history.
///
/// ```
/// RequestMeters ─┐                                  ┌─▶ History (an internal table)
///                ├─▶ LocalCounts ──▶ LiveReports ───┤
/// client reports ┘   (each process)  (each monitor) └─▶ AvailabilityReport, alarm rules
/// ```
///
/// No request is counted twice, because a [WindowRecord] remembers which segments it contains. A
/// segment whose final version never arrives makes its window incomplete.
@NullMarked
package dev.evenkeel.control.availability;

import org.jspecify.annotations.NullMarked;
