package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeDelay;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.Metric;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Measures the delays of a node's threads, disk and links, for its heartbeats; see [NodeDelay].
/// They explain slow requests, appear in the status, and tell slow hardware from a queue.
/// Thread-safe.
final class DelayMonitor {
  /// A peak is reported for one to two of these periods.
  private static final long PEAK_NANOS = Duration.ofSeconds(4).toNanos();

  /// Round trips are averaged over this period. The lower of two consecutive averages counts, so
  /// that a pause of the peer is not a slow link.
  private static final long ROUND_TRIP_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long NOTICEABLE_NANOS = Duration.ofMillis(5).toNanos();

  /// A disk or link is a problem once it has been this slow for [#LASTING_NANOS], and until its
  /// delay has halved.
  private static final long SLOW_NANOS = Duration.ofMillis(50).toNanos();

  private static final long LASTING_NANOS = Duration.ofSeconds(15).toNanos();

  private final int self;

  /// The round trip between zones, with a margin for jitter.
  private final long normalLinkNanos;

  private final LatencyHistogram timerDelay;
  private final LatencyHistogram networkDelay;

  /// Guards the next four fields.
  private final ReentrantLock lock = new ReentrantLock();

  private final Series threads;
  private final Series disk;
  private final Minimum diskMin;

  /// By node number.
  private final Map<Integer, Link> links = new TreeMap<>();

  private volatile List<NodeDelay> delays = List.of();
  private volatile long roundTripNanos;
  private volatile long ownRoundTripNanos;

  /// The recent values of one delay.
  private static final class Series {
    /// Only what exceeds this is a delay.
    private final long normal;

    private long periodStart;
    private long peak;
    private long earlierPeak;
    private long fastAt;
    private boolean isLasting;

    Series(long normal, long now) {
      this.normal = normal;
      periodStart = now;
      fastAt = now;
    }

    /// @param threadNanos the delay of threads, which makes everything look slow
    void add(long nanos, long threadNanos, long now) {
      if (now - periodStart >= PEAK_NANOS) {
        periodStart = now;
        earlierPeak = peak;
        peak = 0;
      }
      peak = Math.max(peak, nanos);
      long excess = nanos - normal;
      fastAt = excess < SLOW_NANOS ? now : fastAt;
      isLasting =
          isLasting
              ? excess >= SLOW_NANOS / 2
              : now - fastAt >= LASTING_NANOS && excess > threadNanos;
    }

    long peak() {
      return Math.max(peak, earlierPeak);
    }

    void report(NodeDelay.Source source, int peer, List<NodeDelay> into) {
      if (peak() - normal >= NOTICEABLE_NANOS) {
        into.add(new NodeDelay(source, peer, millis(peak()), isLasting));
      }
    }
  }

  /// The lowest value of the last one to two seconds.
  private static final class Minimum {
    private long periodStart;
    private long current;
    private long earlier;

    Minimum(long now) {
      periodStart = now;
    }

    void add(long nanos, long now) {
      if (now - periodStart >= TimeUnit.SECONDS.toNanos(1)) {
        periodStart = now;
        earlier = current;
        current = nanos;
      }
      current = Math.min(current, nanos);
    }

    long nanos() {
      return Math.min(current, earlier);
    }
  }

  private static final class Link {
    private final Series series;
    private long periodStart;
    private long sum;
    private int count;
    private long lastAverage;
    private final Minimum recent;
    private long shortestEver = Long.MAX_VALUE;

    Link(long normal, long now) {
      series = new Series(normal, now);
      recent = new Minimum(now);
      periodStart = now;
    }

    void add(long nanos, long threadNanos, long now) {
      if (now - periodStart >= ROUND_TRIP_NANOS) {
        series.add(Math.min(sum / count, lastAverage), threadNanos, now);
        lastAverage = sum / count;
        periodStart = now;
        sum = 0;
        count = 0;
      }
      recent.add(nanos, now);
      shortestEver = Math.min(shortestEver, nanos);
      sum += nanos;
      count++;
    }
  }

  DelayMonitor(int self, long zoneRoundTripNanos, Telemetry telemetry, long now) {
    this.normalLinkNanos = zoneRoundTripNanos + zoneRoundTripNanos / 4;
    this.self = self;
    this.threads = new Series(0, now);
    this.disk = new Series(0, now);
    this.diskMin = new Minimum(now);
    this.timerDelay = telemetry.loopDelay("timer");
    this.networkDelay = telemetry.loopDelay("network");
  }

  /// Records how late the node's timer has fired.
  void onTimer(long lateNanos, long now) {
    timerDelay.record(lateNanos);
    locked(() -> threads.add(lateNanos, Long.MAX_VALUE, now));
  }

  void onRoundTrip(int peer, long nanos, long now) {
    locked(() ->
        links
            .computeIfAbsent(peer, _ -> new Link(normalLinkNanos, now))
            .add(nanos, threads.peak(), now));
  }

  /// Updates [#delays].
  ///
  /// @param networkNanos how long a task waits for the network thread
  void poll(long syncNanos, long networkNanos, long now) {
    networkDelay.record(networkNanos);
    List<NodeDelay> all = new ArrayList<>();
    locked(() -> {
      threads.add(networkNanos, Long.MAX_VALUE, now);
      disk.add(syncNanos, threads.peak(), now);
      links.values().removeIf(link -> now - link.periodStart > 2 * PEAK_NANOS);
      long[] roundTrips =
          links.values().stream()
              .mapToLong(
                  link -> Math.max(link.shortestEver, link.recent.nanos() - 2 * threads.peak()))
              .sorted()
              .toArray();
      roundTripNanos = roundTrips.length == 0 ? 0 : roundTrips[roundTrips.length - 1];
      ownRoundTripNanos = roundTrips.length < 2 ? 0 : roundTrips[(roundTrips.length - 1) / 2];
      threads.report(NodeDelay.Source.CPU, 0, all);
      disk.report(NodeDelay.Source.DISK, 0, all);
      diskMin.add(syncNanos, now);
      if (diskMin.nanos() >= NOTICEABLE_NANOS) {
        all.add(new NodeDelay(NodeDelay.Source.DISK_MIN, 0, millis(diskMin.nanos()), false));
      }
      links.forEach((peer, link) -> link.series.report(NodeDelay.Source.LINK, peer, all));
    });
    all.sort(Comparator.comparingInt(NodeDelay::millis).reversed());
    delays = List.copyOf(all);
  }

  /// Returns the round trip to the most distant peer, without the part that busy threads may cause.
  long roundTripNanos() {
    return roundTripNanos;
  }

  /// Like [#roundTripNanos], but for most peers and at least two. Both ends of a slow link measure
  /// it, so only such a delay points to this node.
  long ownRoundTripNanos() {
    return ownRoundTripNanos;
  }

  List<NodeDelay> delays() {
    return delays;
  }

  /// Adds the latest round trip to each peer, in seconds.
  void addRoundTrips(Metric metric) {
    locked(() ->
        links.forEach((peer, link) ->
            metric.add(
                link.lastAverage / 1e9,
                "node",
                Integer.toString(self),
                "peer",
                Integer.toString(peer))));
  }

  private static int millis(long nanos) {
    return Math.clamp(TimeUnit.NANOSECONDS.toMillis(nanos), 0, Integer.MAX_VALUE);
  }

  private void locked(Runnable work) {
    lock.lock();
    try {
      work.run();
    } finally {
      lock.unlock();
    }
  }
}
