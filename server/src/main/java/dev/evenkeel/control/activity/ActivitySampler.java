package dev.evenkeel.control.activity;

import dev.evenkeel.cluster.admission.PartitionLimiter;
import dev.evenkeel.control.availability.TableMetrics;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.monitoring.Activity;
import dev.evenkeel.data.monitoring.ActivityCounters;
import dev.evenkeel.data.monitoring.Measure;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Tally;
import dev.evenkeel.replication.replica.StorageReplica;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/// Turns the counters of this process into one [Activity] for each interval.
public final class ActivitySampler {
  private final RegionView region;
  private final ActivityCounters counters;
  private final Clock time;
  private final AtomicReference<Tally> reads = new AtomicReference<>(Tally.NONE);
  private final AtomicReference<Tally> writes = new AtomicReference<>(Tally.NONE);

  // Accessed only by the reporting task.
  private SortedMap<Activity.Key, Long> demand = new TreeMap<>();
  private long interval;
  private long sampledNanos;

  public ActivitySampler(RegionView region, ActivityCounters counters) {
    this.region = region;
    this.counters = counters;
    this.time = region.peers().time();
    this.interval = time.wallMillis() / Activity.INTERVAL_MILLIS;
    this.sampledNanos = time.monotonicNanos();
  }

  /// Counts requests that this process has served. Thread-safe.
  public void add(boolean isWrite, Tally tally) {
    (isWrite ? writes : reads).accumulateAndGet(tally, Tally::plus);
  }

  /// Returns the activity of the previous interval, if it has ended since the last call. Calls are
  /// not aligned with intervals, so the rates are averages over the time between two samples.
  public List<Activity> sample() {
    long current = time.wallMillis() / Activity.INTERVAL_MILLIS;
    double seconds = (time.monotonicNanos() - sampledNanos) / 1e9;
    if (current == interval || seconds < 1) {
      return List.of();
    }
    interval = current;
    sampledNanos = time.monotonicNanos();
    Tally read = reads.getAndSet(Tally.NONE);
    Tally written = writes.getAndSet(Tally.NONE);
    Tally all = read.plus(written);
    SortedMap<Activity.Key, Long> counts =
        counters.drain(id -> region.catalogue().owner(id) != null);
    counts.put(new Activity.Key(Activity.REGION, Measure.READS), read.requests());
    counts.put(new Activity.Key(Activity.REGION, Measure.WRITES), written.requests());
    counts.put(new Activity.Key(Activity.REGION, Measure.FAILURES), all.failures());
    counts.put(new Activity.Key(Activity.REGION, Measure.THROTTLED), TableMetrics.throttled(all));
    SortedMap<Activity.Key, Long> before = demand;
    demand = partitionDemand();
    demand.forEach((key, total) -> counts.put(key, total - before.getOrDefault(key, 0L)));

    SortedMap<Activity.Key, Double> rates = new TreeMap<>();
    counts.forEach((key, count) -> {
      if (count > 0) {
        rates.put(key, count / seconds);
      }
    });
    return List.of(new Activity(current - 1, 1, read, written, rates, false));
  }

  /// Returns the totals since each local replica was opened.
  private SortedMap<Activity.Key, Long> partitionDemand() {
    SortedMap<Activity.Key, Long> totals = new TreeMap<>();
    for (StorageReplica replica : region.localNodes().replicas()) {
      PartitionLimiter limiter = replica.limiter();
      if (limiter.readDemand() + limiter.writeDemand() > 0) {
        long resource = replica.partition().table();
        Activity.Range range = Activity.Range.of(replica.partition());
        totals.merge(
            new Activity.Key(resource, Measure.PARTITION_READ_HALVES, range),
            limiter.readDemand(),
            Long::sum);
        totals.merge(
            new Activity.Key(resource, Measure.PARTITION_WRITE_HALVES, range),
            limiter.writeDemand(),
            Long::sum);
      }
    }
    return totals;
  }
}
