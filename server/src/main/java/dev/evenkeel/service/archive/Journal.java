package dev.evenkeel.service.archive;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Writes the small batches of all groups, and the watermarks, as one object per interval. No
/// object is ever overwritten. [JournalCompactor] later moves the batches to their groups'
/// directories. Thread-safe. Methods block.
final class Journal {
  /// A batch of this size goes directly to its group's directory.
  private static final int DIRECT_BYTES = 256 << 10;

  /// Compaction is due early if it would write objects of this average size.
  private static final long COMPACTED_BYTES = 1 << 20;

  private static final long COMPACTION_BYTES_MIN = 32L << 20;

  private final ArchiveContext context;
  private final RegionArchive archive;

  /// Held while a journal object is written. Guards the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  private final List<JournalObject.Part> pending = new ArrayList<>();
  private final List<Runnable> callbacks = new ArrayList<>();
  private long pendingBytes;
  private long lastMicros;
  private boolean isAbandoned;

  /// The objects that await compaction, and the groups that have batches in them.
  private final List<JournalObject> written;

  private final Set<Long> groups = new HashSet<>();
  private long writtenBytes;

  /// When the journal was last compacted or continued, on the monotonic clock.
  private long compactedAt;

  /// Continues the node's journal.
  ///
  /// @param existing the objects of all nodes' journals
  Journal(ArchiveContext context, RegionArchive archive, List<JournalObject> existing) {
    this.context = context;
    this.archive = archive;
    this.written =
        new ArrayList<>(existing.stream().filter(each -> each.node() == context.node()).toList());
    this.compactedAt = context.time().monotonicNanos();
    this.lastMicros = written.isEmpty() ? 0 : written.getLast().micros();
  }

  /// Writes a batch, now or with the next [#flush].
  ///
  /// @param onDurable runs once this batch and all earlier ones are in the archive; must not block
  void write(long group, EncodedBatch batch, Runnable onDurable) throws IOException {
    boolean isDirect = batch.header().bytes() >= DIRECT_BYTES;
    if (isDirect) {
      batch.write(archive.objects(), archive.layout().log(group));
    }
    lock.lock();
    try {
      if (pendingBytes >= EncodedBatch.BYTES_TARGET) {
        put(null);
      }
      if (!isDirect) {
        pending.add(new JournalObject.Part(group, batch));
        pendingBytes += batch.header().bytes();
      }
      callbacks.add(onDurable);
    } finally {
      lock.unlock();
    }
  }

  /// Makes all batches durable.
  void flush() throws IOException {
    put(null);
  }

  /// Makes all batches durable, together with watermarks that rely on them.
  void publish(ArchiveWatermarks watermarks) throws IOException {
    put(watermarks.encode());
  }

  /// After a failure, the batches stay pending for the next object.
  private void put(byte @Nullable [] watermarks) throws IOException {
    lock.lock();
    try {
      if (isAbandoned) {
        throw new IOException("timeline " + archive.region() + " has ended");
      }
      if (watermarks != null || !pending.isEmpty()) {
        lastMicros = Math.max(lastMicros + 1, context.time().wallMicros());
        JournalObject object =
            new JournalObject(context.node(), lastMicros, pendingBytes, watermarks != null);
        object.write(archive, watermarks == null ? new byte[0] : watermarks, pending);
        written.add(object);
        writtenBytes += pendingBytes;
        pending.forEach(part -> groups.add(part.group()));
      }
      callbacks.forEach(Runnable::run);
      callbacks.clear();
      pending.clear();
      pendingBytes = 0;
    } finally {
      lock.unlock();
    }
  }

  /// Writes nothing more, because the timeline holds another history.
  void abandon() {
    lock.lock();
    try {
      isAbandoned = true;
    } finally {
      lock.unlock();
    }
  }

  /// Compacts the journal if that is due. Must not be called concurrently.
  void compactIfDue() throws IOException {
    List<JournalObject> expected = dueObjects();
    if (expected.isEmpty()) {
      return;
    }
    List<JournalObject> listed =
        JournalObject.list(archive, archive.layout().journal(context.node()));
    List<JournalObject> compacted =
        listed.stream().filter(each -> each.micros() <= expected.getLast().micros()).toList();
    boolean isIntact = new JournalCompactor(context, archive).compact(compacted);
    if (!isIntact || !new HashSet<>(compacted).containsAll(expected)) {
      context.records().requestAudit();
    }
    lock.lock();
    try {
      written.subList(0, expected.size()).clear();
      writtenBytes = 0;
      compactedAt = context.time().monotonicNanos();
      groups.clear();
    } finally {
      lock.unlock();
    }
  }

  private List<JournalObject> dueObjects() {
    lock.lock();
    try {
      Duration interval = context.options().timing().compactionInterval();
      // After a clock was ahead, the objects' times hardly advance until it has caught up.
      boolean isDue =
          !isAbandoned
              && !written.isEmpty()
              && (lastMicros - written.getFirst().micros()
                      >= TimeUnit.MICROSECONDS.convert(interval)
                  || context.time().monotonicNanos() - compactedAt >= 2 * interval.toNanos()
                  || writtenBytes
                      >= Math.max(COMPACTION_BYTES_MIN, COMPACTED_BYTES * groups.size()));
      return isDue ? JournalCompactor.withoutLatest(written) : List.of();
    } finally {
      lock.unlock();
    }
  }
}
