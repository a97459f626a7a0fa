package dev.evenkeel.data.monitoring;

import dev.evenkeel.platform.telemetry.Tally;
import java.time.Duration;
import java.util.SortedMap;

/// Everything that one process has counted for one five-minute window so far. A later version
/// replaces an earlier one, so no request is counted twice. A process that restarts, or receives
/// late client reports, starts another segment for the window.
///
/// @param id random
/// @param process the process's name, such as `node 2`
/// @param window the number of the window, counted from the epoch
/// @param millis when this version was taken, on the region clock; increases with each version
/// @param isFinal whether this is the last version
public record WindowSegment(
    long id,
    String process,
    long window,
    long millis,
    boolean isFinal,
    SortedMap<Series, Tally> tallies) {
  public static final Duration WINDOW = Duration.ofMinutes(5);

  /// Returns the window that contains a time.
  public static long windowOf(long millis) {
    return Math.floorDiv(millis, WINDOW.toMillis());
  }

  public static long startMillis(long window) {
    return window * WINDOW.toMillis();
  }

  /// Returns a copy with only the series of one table, or of [Series#REGION].
  public WindowSegment only(String table) {
    return with(Series.ofTable(tallies, table));
  }

  public WindowSegment with(SortedMap<Series, Tally> others) {
    return new WindowSegment(id, process, window, millis, isFinal, others);
  }
}
