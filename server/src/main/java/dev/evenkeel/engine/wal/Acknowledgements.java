package dev.evenkeel.engine.wal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Tracks the log's groups and notifies their listeners, one notification at a time and in order.
///
/// Notifications run on a dedicated thread, so that the writer can start the next batch
/// immediately. A lone record is acknowledged by the writer itself, which has nothing else to do.
final class Acknowledgements {
  private final Executor executor;
  private final LogMetrics metrics;
  private final ConcurrentSkipListMap<Long, LogGroup> groups = new ConcurrentSkipListMap<>();

  /// Total size of the records that are accepted but not yet durable, each rounded up to whole
  /// blocks.
  private final AtomicLong pendingBytes = new AtomicLong();

  private volatile @Nullable IOException failure;

  /// The number of notifications that have been passed to the executor and have not finished.
  private final AtomicInteger queued = new AtomicInteger();

  Acknowledgements(Executor executor, LogMetrics metrics) {
    this.executor = executor;
    this.metrics = metrics;
  }

  void add(LogGroup group) {
    if (groups.putIfAbsent(group.number(), group) != null) {
      throw new IllegalStateException("group " + group.number() + " is already in the log");
    }
    @Nullable IOException cause = failure;
    if (cause != null) {
      after(() -> group.fail(cause));
    }
  }

  /// Stops notifying a group. Returns its handle, or null if it was not registered.
  @Nullable LogGroup retire(long group) {
    @Nullable LogGroup retired = groups.remove(group);
    if (retired != null) {
      retired.retire();
    }
    return retired;
  }

  AtomicLong pendingBytes() {
    return pendingBytes;
  }

  /// Acknowledges a durable batch. Called by the writer.
  void durable(long batch, PendingRecord[] records, Segment segment) {
    List<LogGroup> touched = new ArrayList<>();
    long cost = 0;
    for (PendingRecord record : records) {
      cost += record.cost();
      if (record.group.join(batch, record)) {
        touched.add(record.group);
      }
    }
    pendingBytes.addAndGet(-cost);
    if (touched.isEmpty()) {
      return;
    }
    if (touched.size() > 1) {
      metrics.hit(LogMetrics.SHARED_BATCH);
    }
    LogGroup[] notified = touched.toArray(LogGroup[]::new);
    long[] sequences = new long[notified.length];
    for (int i = 0; i < notified.length; i++) {
      sequences[i] = notified[i].batchSequence();
      if (!notified[i].isRetired()) {
        segment.pin(notified[i].number(), notified[i].batchSlot());
      }
    }
    // With no pending bytes, no other record is waiting for the writer.
    if (records.length == 1 && pendingBytes.get() == 0 && queued.get() == 0) {
      notifyDurable(notified, sequences);
    } else {
      after(() -> notifyDurable(notified, sequences));
    }
  }

  /// Notifies all groups that the log has failed.
  void failed(IOException cause) {
    failure = cause;
    after(() -> groups.values().forEach(group -> group.fail(cause)));
  }

  /// Runs the task after all notifications queued so far.
  void after(Runnable task) {
    queued.incrementAndGet();
    executor.execute(() -> {
      task.run();
      queued.decrementAndGet();
    });
  }

  private static void notifyDurable(LogGroup[] groups, long[] sequences) {
    for (int i = 0; i < groups.length; i++) {
      groups[i].durable(sequences[i]);
    }
  }
}
