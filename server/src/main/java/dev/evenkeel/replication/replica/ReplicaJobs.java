package dev.evenkeel.replication.replica;

import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntUnaryOperator;

/// Connects the background work of a node's replicas to the process's scheduler. Thread-safe.
public final class ReplicaJobs {
  private static final int CHUNK_BYTES = 512 << 10;

  /// Bounds the memory for chunks, regardless of the number of replicas.
  private static final int CONCURRENT_CHUNKS_MAX = 8;

  /// Well below the timeout of a fetch.
  private static final Duration RESPONSE_DELAY_MAX = Duration.ofSeconds(1);

  /// A replica fetches one chunk per round trip, so a longer one than this needs fewer, larger
  /// chunks.
  private static final Duration CHUNK_TIME = Duration.ofMillis(20);

  private final int chunkFactor;
  private final Semaphore chunks;

  /// Smaller chunks would keep a distant copy below the rate that its pace allows.
  private final int chunkBytesMin;

  private final Pace.Limit copyLimit;

  private final LongAdder copiedBytes = new LongAdder();
  private volatile Paces paces;

  private record Paces(Pace repair, Pace source, Pace split, Pace restore) {
    Paces(BackgroundScheduler scheduler, Pace.Limit copyLimit) {
      this(
          scheduler.newPace(Work.REPAIR, copyLimit),
          scheduler.newPace(Work.REPAIR, Pace.Limit.underLoad(copyLimit.perSecond())),
          scheduler.pace(Work.SPLIT),
          scheduler.pace(Work.RESTORE));
    }
  }

  /// Starts with a scheduler for an idle node, because replicas may have to be rebuilt before the
  /// rest of the process can start.
  public ReplicaJobs(Environment environment, Pace.Limit copyLimit, Duration roundTrip) {
    this.chunkFactor = Math.clamp(roundTrip.dividedBy(CHUNK_TIME), 1, CONCURRENT_CHUNKS_MAX / 2);
    this.chunks = new Semaphore(CONCURRENT_CHUNKS_MAX / chunkFactor);
    this.chunkBytesMin =
        Math.min(
            chunkFactor * CHUNK_BYTES,
            (int) (copyLimit.perSecond() * roundTrip.toMillis() / 1_000));
    this.copyLimit = copyLimit;
    this.paces =
        new Paces(new BackgroundScheduler(environment, new Telemetry(), () -> false), copyLimit);
  }

  public void scheduleWith(BackgroundScheduler scheduler) {
    paces = new Paces(scheduler, copyLimit);
  }

  /// Uses the scheduler of a reopened node's previous instance.
  public void takeOverFrom(ReplicaJobs previous) {
    paces = previous.paces;
    copiedBytes.add(previous.copiedBytes());
  }

  /// Returns the bytes that this node has fetched to rebuild replicas.
  public long copiedBytes() {
    return copiedBytes.sum();
  }

  public Pace repair() {
    return paces.repair;
  }

  /// Returns the size of the chunk to read for another node. That node may be idle while this one
  /// is not.
  public int servedSize(int requested) {
    return Math.min(requested, chunkBytes(paces.source));
  }

  /// Charges a chunk that was read for another node, and returns how long to hold it back.
  public Duration responseDelay(int bytes) {
    return Collections.min(List.of(paces.source.delayAfter(bytes), RESPONSE_DELAY_MAX));
  }

  private int chunkBytes(Pace pace) {
    return Math.max(chunkBytesMin, chunkFactor * pace.stepSize(CHUNK_BYTES));
  }

  Pace restore() {
    return paces.restore;
  }

  Pace split() {
    return paces.split;
  }

  /// Copies a chunk of a snapshot, and then waits until the next one is due.
  ///
  /// @param copy receives the size to request, and returns the size copied or a negative value
  /// @return whether a chunk was copied
  boolean copyChunk(IntUnaryOperator copy) throws InterruptedException, InterruptedIOException {
    chunks.acquire();
    int bytes;
    try {
      bytes = copy.applyAsInt(chunkBytes(repair()));
    } finally {
      chunks.release();
    }
    onCopied(Math.max(0, bytes));
    return bytes >= 0;
  }

  /// Counts a chunk that was fetched, and waits until the next one is due.
  public void onCopied(int bytes) throws InterruptedIOException {
    copiedBytes.add(bytes);
    repair().charge(bytes);
  }
}
