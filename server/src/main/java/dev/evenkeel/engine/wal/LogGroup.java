package dev.evenkeel.engine.wal;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// One replication group's handle to the shared log.
public final class LogGroup {
  private final Log log;
  private final long number;
  private final LogListener listener;
  private final AtomicBoolean failed = new AtomicBoolean();
  private volatile boolean retired;

  /// The locations of the group's readable records (null if there are none), and the highest
  /// released slot. Guarded by [RecordLocator].
  @Nullable SlotOffsets offsets;

  long released = -1;

  /// The number of accepted appends. Accessed only by the appending thread.
  private long appended;

  /// The last batch that contained this group's records, with the group's highest slot and latest
  /// append number in that batch. Accessed only by the writer.
  private long batch;

  private long batchSlot;
  private long batchSequence;

  /// Opens a group's handle to a log.
  @FunctionalInterface
  public interface Opener {
    LogGroup open(long group, LogListener listener);
  }

  LogGroup(Log log, long number, LogListener listener) {
    this.log = log;
    this.number = number;
    this.listener = listener;
  }

  /// Returns the group number.
  public long number() {
    return number;
  }

  /// Queues a record and assigns it the next append number. Never blocks on the disk. May be called
  /// from any thread, but not concurrently for one group. A group's records are written in append
  /// order.
  ///
  /// @param kind defined by the caller; a negative kind marks a note, which is replayed but cannot
  ///   be read by slot
  /// @param slot non-negative; the record is kept until this slot is released
  /// @param payload must not be modified afterwards; at most [LogOptions#payloadBytesMax] bytes
  public AppendOutcome append(byte kind, long ballot, long slot, byte[] payload) {
    return append(new PendingRecord(this, kind, ballot, slot, payload), false);
  }

  /// Like [#append], for a record that nobody is likely to wait for. It starts no sync for up to
  /// [Log#DEFERRAL], so that it can share one with later records.
  public AppendOutcome appendDeferred(byte kind, long ballot, long slot, byte[] payload) {
    return append(new PendingRecord(this, kind, ballot, slot, payload), true);
  }

  private AppendOutcome append(PendingRecord record, boolean isDeferred) {
    record.sequence = appended + 1;
    AppendOutcome outcome = log.append(record, isDeferred);
    if (outcome == AppendOutcome.ACCEPTED) {
      appended++;
    }
    return outcome;
  }

  /// Returns the number of the latest accepted append. Each group counts from 1 whenever the log is
  /// opened. Must be called by the appending thread.
  public long appended() {
    return appended;
  }

  /// Whether there is enough disk space to accept an append now.
  public boolean hasSpace() {
    return log.hasSpace();
  }

  /// Allows the log to discard this group's records up to and including `slot`, because their
  /// contents are durable elsewhere. Thread-safe.
  public void release(long slot) {
    log.release(this, slot);
  }

  /// Allows the log to discard this group's records in all segments before `segment`, regardless of
  /// their slots. Since calling [Log#pins], the group must have durably re-appended the records it
  /// still needs. Thread-safe.
  ///
  /// @param segment the segment number from [LogPins]
  public void releaseBefore(long segment) {
    log.releaseBefore(this, segment);
  }

  /// Reads the latest durable record of each slot, in slot order and excluding notes. Records
  /// recovered at startup count as durable. Thread-safe, but blocks on the disk and must not be
  /// called once the log is closing.
  ///
  /// @param fromSlot the first slot, inclusive
  /// @param toSlot the last slot, exclusive
  /// @param bytesMax the maximum total payload size; the first record is always returned
  /// @return the records, or `Gone` if `fromSlot` has been released since the log was opened
  /// @throws CorruptLogException if a record is damaged
  public LogRead read(long fromSlot, long toSlot, int bytesMax) throws IOException {
    return log.read(this, fromSlot, toSlot, bytesMax);
  }

  /// Marks all of the group's records as no longer needed, including pending ones.
  void retire() {
    retired = true;
  }

  boolean isRetired() {
    return retired;
  }

  /// Accounts for a record in a batch. Returns true if it is the group's first record in that
  /// batch.
  boolean join(long toBatch, PendingRecord record) {
    boolean first = batch != toBatch;
    batch = toBatch;
    batchSlot = first ? record.slot : Math.max(batchSlot, record.slot);
    batchSequence = record.sequence;
    return first;
  }

  long batchSlot() {
    return batchSlot;
  }

  long batchSequence() {
    return batchSequence;
  }

  void durable(long sequence) {
    listener.durable(sequence);
  }

  void fail(IOException cause) {
    if (failed.compareAndSet(false, true)) {
      listener.failed(cause);
    }
  }
}
