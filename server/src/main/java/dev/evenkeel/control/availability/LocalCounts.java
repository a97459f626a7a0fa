package dev.evenkeel.control.availability;

import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.telemetry.Tally;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

/// The segments of this process that no monitor has stored yet. Thread-safe.
public final class LocalCounts {
  /// How long a segment stays open for client reports after its window has ended.
  private static final long GRACE_MILLIS = Duration.ofSeconds(30).toMillis();

  /// The heap for the counts of one table and operation in a window.
  private static final int SERIES_BYTES = 1 << 10;

  /// Bounds the part of that backlog in one report.
  private static final int SERIES_SENT_MAX = 10_000;

  /// Bounds the memory for final segments while they cannot be stored. The oldest are dropped,
  /// which leaves their windows incomplete.
  private final long seriesKeptMax;

  private final String process;
  private final Clock time;
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by `lock`.
  private final RandomGenerator random;
  private final SortedMap<Long, Open> open = new TreeMap<>();
  private final Deque<WindowSegment> closed = new ArrayDeque<>();
  private long takenMillis;

  private record Open(long id, long closesMillis, SortedMap<Series, Tally> tallies) {}

  /// @param time the region clock
  public LocalCounts(String process, Clock time, RandomGenerator random, Heap heap) {
    this.seriesKeptMax = heap.bytes() / Heap.PER_UNSTORED_COUNTS / SERIES_BYTES;
    this.process = process;
    this.time = time;
    this.random = random;
  }

  /// @param millis when the requests ended, on the region clock
  public void add(long millis, Series series, Tally tally) {
    lock.lock();
    try {
      segment(WindowSegment.windowOf(millis)).tallies.merge(series, tally, Tally::plus);
    } finally {
      lock.unlock();
    }
  }

  private Open segment(long window) {
    long end = Math.max(WindowSegment.startMillis(window + 1), time.wallMillis());
    return open.computeIfAbsent(
        window, _ -> new Open(random.nextLong(), end + GRACE_MILLIS, new TreeMap<>()));
  }

  /// Returns the segments for the next report. The current window always has one, so that a crash
  /// leaves evidence.
  ///
  /// @param isLast whether the process is stopping, so that all segments are final
  public List<WindowSegment> take(boolean isLast) {
    lock.lock();
    try {
      takenMillis = Math.max(takenMillis + 1, time.wallMillis());
      segment(WindowSegment.windowOf(time.wallMillis()));
      List<WindowSegment> segments = new ArrayList<>();
      for (Map.Entry<Long, Open> entry : new TreeMap<>(open).entrySet()) {
        Open each = entry.getValue();
        boolean isFinal = isLast || time.wallMillis() >= each.closesMillis;
        WindowSegment segment =
            new WindowSegment(
                each.id,
                process,
                entry.getKey(),
                takenMillis,
                isFinal,
                new TreeMap<>(each.tallies));
        if (isFinal) {
          open.remove(entry.getKey());
          closed.add(segment);
        } else {
          segments.add(segment);
        }
      }
      segments.addAll(backlog());
      return segments;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the newest final segments, because alarms need those most.
  private List<WindowSegment> backlog() {
    List<WindowSegment> sent = new ArrayList<>();
    int series = 0;
    for (Iterator<WindowSegment> newestFirst = closed.descendingIterator();
        newestFirst.hasNext(); ) {
      WindowSegment segment = newestFirst.next();
      if (series > seriesKeptMax) {
        newestFirst.remove();
      } else if (series <= SERIES_SENT_MAX) {
        sent.add(segment);
      }
      series += 1 + segment.tallies().size();
    }
    return sent;
  }

  /// Drops final segments that have been stored.
  public void acknowledge(Collection<Long> ids) {
    lock.lock();
    try {
      closed.removeIf(segment -> ids.contains(segment.id()));
    } finally {
      lock.unlock();
    }
  }
}
