package dev.evenkeel.replication.replica;

import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;
import java.util.function.IntUnaryOperator;

/// Connects the background work of a node's replicas to the process's scheduler. Thread-safe.
public final class ReplicaJobs {
  private static final int CHUNK_BYTES = 512 << 10;

  /// Bounds the memory for chunks, regardless of the number of replicas.
  private static final int CONCURRENT_CHUNKS_MAX = 8;

  private final Semaphore chunks = new Semaphore(CONCURRENT_CHUNKS_MAX);

  /// Applies even while this node is idle, because the source of a copy may be busy.
  private final Pace.Limit copyLimit;

  private volatile Paces paces;

  private record Paces(Pace repair, Pace split) {
    Paces(BackgroundScheduler scheduler, Pace.Limit copyLimit) {
      this(scheduler.newPace(Work.REPAIR, copyLimit), scheduler.pace(Work.SPLIT));
    }
  }

  /// Starts with a scheduler for an idle node, because replicas may have to be rebuilt before the
  /// rest of the process can start.
  public ReplicaJobs(Environment environment, long copiedPerSecond) {
    this.copyLimit = Pace.Limit.always((double) copiedPerSecond);
    this.paces =
        new Paces(new BackgroundScheduler(environment, new Telemetry(), () -> false), copyLimit);
  }

  public void scheduleWith(BackgroundScheduler scheduler) {
    paces = new Paces(scheduler, copyLimit);
  }

  /// Uses the scheduler of a reopened node's previous instance.
  public void takeOverFrom(ReplicaJobs previous) {
    paces = previous.paces;
  }

  public Pace repair() {
    return paces.repair;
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
      bytes = copy.applyAsInt(repair().stepSize(CHUNK_BYTES));
    } finally {
      chunks.release();
    }
    repair().charge(Math.max(0, bytes));
    return bytes >= 0;
  }
}
