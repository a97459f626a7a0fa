package dev.evenkeel.replication.vector;

import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.memory.HeapShare;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The heap memory and the background time that a process has for cached vectors. Thread-safe.
public final class VectorMemory implements AutoCloseable {
  /// A range that was searched this recently is never evicted. Otherwise two ranges that do not fit
  /// together would keep evicting each other.
  static final Duration IDLE_MIN = Duration.ofMinutes(1);

  /// About one core. Jobs get at least a quarter of it, because searches cost more until they end.
  private static final double WORK_PER_SECOND = 1_000.0 * Work.VECTOR_INDEX.slice();

  private final Environment environment;
  private final Pace pace;
  private final Limits limits;
  private final Probes probes;
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong unlinked = new AtomicLong();
  private final Map<SearchRun.Source, Counter> searches = new EnumMap<>(SearchRun.Source.class);
  private final Counter refusals;
  private final HeapShare.Holder holder;
  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by `lock`.
  private final Set<CachedRange> ranges = new LinkedHashSet<>();

  /// @param uncachedMax a range with more entries than this is cached
  public record Limits(long bytesMax, int uncachedMax) {
    public static Limits of(long bytesMax) {
      return new Limits(bytesMax, SearchRun.SLICE_ENTRIES);
    }
  }

  public VectorMemory(
      Environment environment, Telemetry telemetry, BackgroundScheduler scheduler, Limits limits) {
    this.environment = environment;
    this.pace = scheduler.newPace(Work.VECTOR_INDEX, Pace.Limit.whileBusy(WORK_PER_SECOND));
    this.limits = limits;
    this.holder = environment.memory().heap().vectors().track(bytes::get);
    this.probes = telemetry.probes();
    for (SearchRun.Source source : SearchRun.Source.values()) {
      searches.put(
          source,
          telemetry.counter(
              "vector.searches",
              "Searches of vector index partitions, by the most expensive source that they used.",
              "source",
              source.name().toLowerCase(Locale.ROOT)));
    }
    this.refusals =
        telemetry.counter("vector.cache.refusals", "Times that vectors did not fit in memory.");
    telemetry.gauge("vector.cache.bytes", "Heap memory used by cached vectors.", bytes::get);
    telemetry.gauge(
        "vector.cache.unlinked", "Cached vectors that are waiting to join a graph.", unlinked::get);
  }

  @Override
  public void close() {
    holder.close();
  }

  Environment environment() {
    return environment;
  }

  Limits limits() {
    return limits;
  }

  Pace pace() {
    return pace;
  }

  /// Lets other virtual threads run.
  void yieldThread() throws InterruptedIOException {
    try {
      environment.tasks().pause(Duration.ZERO);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node is shutting down");
    }
  }

  void count(SearchRun.Source source) {
    Objects.requireNonNull(searches.get(source)).increment();
    probes.hit(
        switch (source) {
          case GRAPH -> "vector.searched-graph";
          case CODES -> "vector.searched-codes";
          case STORE -> "vector.searched-store";
        });
  }

  void add(long moreBytes, long moreUnlinked) {
    bytes.addAndGet(moreBytes);
    unlinked.addAndGet(moreUnlinked);
  }

  void onRefused() {
    refusals.increment();
  }

  void register(CachedRange range, boolean isOpen) {
    lock.lock();
    try {
      if (isOpen) {
        ranges.add(range);
      } else {
        ranges.remove(range);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Evicts idle ranges while too much memory is in use, and returns whether that was enough.
  ///
  /// @param fraction the part of the limit that may be in use
  boolean makeRoom(double fraction) {
    while (environment.memory().heap().vectors().reservedBytes() > fraction * limits.bytesMax) {
      @Nullable CachedRange oldest = leastRecentlyUsed();
      if (oldest == null || !oldest.isIdle()) {
        return false;
      }
      oldest.close();
    }
    return true;
  }

  private @Nullable CachedRange leastRecentlyUsed() {
    lock.lock();
    try {
      return ranges.stream().min(Comparator.comparingLong(CachedRange::usedAt)).orElse(null);
    } finally {
      lock.unlock();
    }
  }
}
