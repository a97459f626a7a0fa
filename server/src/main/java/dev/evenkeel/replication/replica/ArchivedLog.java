package dev.evenkeel.replication.replica;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.RecordFormat;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.replication.partition.ParentRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// The archiver's view of a replica: its chosen entries and snapshots of its state. The log retains
/// entries until they are archived.
public final class ArchivedLog {
  /// An archive outage must not prevent moves, so they wait no longer than this.
  private static final Duration MOVE_WAIT_MAX = Duration.ofSeconds(30);

  private final StorageReplica replica;
  private final ReplicaContext node;

  private final ChosenChecksums checksums = new ChosenChecksums();

  /// The archive does not need the log up to this slot.
  private volatile long upTo;

  /// The slot that a move has waited for, and since when on the monotonic clock.
  private volatile long awaited;

  private long awaitedSince;

  ArchivedLog(StorageReplica replica, ReplicaContext node) {
    this.replica = replica;
    this.node = node;
    this.upTo = node.isArchived() ? 0 : Long.MAX_VALUE;
  }

  /// Records that the archive has, or does not need, all entries up to the slot.
  public void release(long slot) {
    upTo = slot;
  }

  /// Starts retaining the log for the archive, if it was not already retained.
  public void retain() {
    if (upTo == Long.MAX_VALUE) {
      upTo = 0;
    }
  }

  /// Whether some applied entries are not archived yet. Thread-safe.
  public boolean isBehind() {
    return released() < replica.state().appliedSlot();
  }

  /// A new member's log starts after some slot. If all members moved before that slot was archived,
  /// the archive would have a gap. Returns whether a move can begin. Call only on the serial
  /// executor.
  public boolean allowsMoveAfter(long slot, long now) {
    if (slot > upTo && !isAwaited()) {
      awaited = slot;
      awaitedSince = now;
    }
    return slot <= upTo || now - awaitedSince >= MOVE_WAIT_MAX.toNanos();
  }

  /// Whether a move has waited for entries that are still not archived. Thread-safe.
  public boolean isAwaited() {
    return awaited > upTo;
  }

  /// Returns the slot up to which the archive no longer needs the log. A replica that does not
  /// serve cannot be archived, so it keeps nothing. It keeps its log from the moment that it
  /// serves, because the other replicas may be copied before the archiver's next pass.
  public long released() {
    return replica.state().isServing() ? upTo : Long.MAX_VALUE;
  }

  /// The result of reading chosen entries.
  ///
  /// @param isGone whether the requested entries have been truncated from the log
  /// @param entries consecutive entries starting at the requested slot
  public record Part(boolean isGone, List<Entry> entries) {}

  /// Reads the entries in a range of slots. Blocks on disk I/O.
  ///
  /// @param bytesMax the entry that exceeds this size is the last one returned
  /// @param to the last slot; at most the applied slot
  public Part read(long from, int bytesMax, long to) throws IOException {
    if (from <= begin()) {
      return new Part(true, List.of());
    }
    LogFetch.Found found = LogFetch.read(replica.log(), from, to + 1, bytesMax);
    return new Part(found.gone(), found.entries());
  }

  /// Encodes an entry as the archive stores it: without its ballot, which may differ between
  /// replicas.
  public static byte[] encode(Entry entry) {
    return RecordFormat.encode(
        new AcceptorRecord.Accepted(new Entry(entry.slot(), Ballot.NONE, entry.value()), 0));
  }

  /// Returns a [HashChain#checksum] for each of the first entries in a range of slots, or none if
  /// the caller must read the log. Each checksum is returned only once. Blocks.
  public long[] takeChecksums(long from, long to) {
    return onSerial(() -> checksums.take(from, to));
  }

  /// A leader reads its entries from the log to upload them, so it needs no checksums.
  void onChosen(Entry entry, boolean isLeader) {
    if (isLeader) {
      checksums.stop();
    } else {
      checksums.add(entry);
    }
  }

  /// Returns the slot after which the group's log starts: that of the split that created it, or 0.
  public long startSlot() {
    @Nullable ParentRecord parentRecord = replica.applier().parentRecord();
    return parentRecord == null ? 0 : parentRecord.slot();
  }

  /// Returns the last slot that the replica knows to be chosen.
  public long chosen() {
    return onSerial(() -> replica.participant().chosen());
  }

  /// Returns the slot after which the readable log begins.
  public long begin() {
    return onSerial(() -> replica.participant().truncated());
  }

  /// All stored data of the partition, as of the applied slot of `state`.
  ///
  /// @param parts cursors in key order, which the caller must read and close
  /// @param items a further cursor, over only the items
  /// @param locks a further cursor, over only the locks of transactions
  public record Snapshot(ReplicaState state, List<Cursor> parts, Cursor items, Cursor locks)
      implements AutoCloseable {
    /// Closes the other cursors and returns that of the items, which the caller must close.
    public Cursor onlyItems() {
      parts.forEach(Cursor::close);
      locks.close();
      return items;
    }

    @Override
    public void close() {
      onlyItems().close();
    }
  }

  /// Takes a snapshot, which costs the replica only a few open cursors. Blocks.
  ///
  /// @throws IOException if the replica is being rebuilt or the store cannot be read
  public Snapshot snapshot() throws IOException {
    try {
      return onSerial(this::openSnapshot);
    } catch (CompletionException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Runs on the serial executor, so no entry can be applied while the cursors are being opened.
  Snapshot openSnapshot() throws IOException {
    ReplicaState state = replica.state();
    if (!state.hasItems()) {
      throw new IOException("this replica does not hold all items");
    }
    List<Cursor> parts = new ArrayList<>();
    boolean succeeded = false;
    try {
      for (StoredKeys.Range range : PartitionKeys.everything(replica.partition())) {
        parts.add(node.store().scanOnce(range.from(), range.to()));
      }
      StoredKeys.Range locked = PartitionKeys.locks(replica.partition());
      parts.add(node.store().scanOnce(locked.from(), locked.to()));
      StoredKeys.Range range = PartitionKeys.items(replica.partition());
      Cursor items = node.store().scanOnce(range.from(), range.to());
      succeeded = true;
      Cursor locks = parts.removeLast();
      return new Snapshot(state, parts, items, locks);
    } finally {
      if (!succeeded) {
        parts.forEach(Cursor::close);
      }
    }
  }

  private <T> T onSerial(SerialWork<T> work) {
    return SerialWork.await(replica.serial(), work);
  }
}
