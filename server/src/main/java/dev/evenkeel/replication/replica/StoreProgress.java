package dev.evenkeel.replication.replica;

import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Participant;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// Tracks how far a replica's store has caught up with its log. This determines what a checkpoint
/// saves and how far the log can be truncated.
public final class StoreProgress {
  private final StorageReplica replica;
  private final ReplicaContext node;
  private final AcceptorLog records;
  private final ArchivedLog archived;

  /// Whether anything was appended since the last checkpoint. May be read on any thread.
  private volatile boolean unsaved = true;

  /// The number of promise, accept and base records appended since the replica was opened. Accessed
  /// only on the serial executor.
  private long appends;

  /// Accessed only on the serial executor.
  private int discards;

  /// The slot up to which the store is known to be durable; −1 until the first checkpoint. May be
  /// read on any thread.
  private volatile long durableSlot = -1;

  /// The slot at which a snapshot was last installed, or −1. May be read on any thread.
  private volatile long rebuiltSlot = -1;

  public StoreProgress(StorageReplica replica, ReplicaContext node, AcceptorLog records) {
    this.replica = replica;
    this.node = node;
    this.records = records;
    this.archived = new ArchivedLog(replica, node);
  }

  /// Returns the archiver's view of the replica.
  public ArchivedLog archived() {
    return archived;
  }

  /// The state that becomes durable once the store is flushed.
  ///
  /// @param slot the log can be truncated up to this slot; negative if nothing could be saved
  /// @param serves whether the store holds all data up to that slot
  /// @param isComplete whether the store reflects all of the replica's log records
  /// @param base the log's base at the time; if it has changed by the end of the flush, the flushed
  ///   data is invalid
  /// @param discards the number of times that the replica's data had been discarded
  public record Saved(long slot, boolean serves, boolean isComplete, long base, int discards) {
    private static final Saved NOTHING = new Saved(-1, false, false, 0, 0);
  }

  /// Invalidates what checkpoints have saved so far, including one that is in progress.
  void onDiscarded() {
    discards++;
    durableSlot = -1;
    unsaved = true;
  }

  void onAppended() {
    unsaved = true;
    appends++;
  }

  /// Returns the number of records appended since the replica was opened. Call only on the serial
  /// executor.
  public long appends() {
    return appends;
  }

  /// Includes the replica in the next checkpoint, even if it has appended nothing.
  public void markUnsaved() {
    unsaved = true;
  }

  public boolean isUnsaved() {
    return unsaved;
  }

  /// Returns the slot up to which the store is known to be durable, or −1 before the first
  /// checkpoint. Thread-safe.
  public long durableSlot() {
    return durableSlot;
  }

  /// Whether the replica has its data but is still configured as a log replica. Thread-safe.
  public boolean awaitsPromotion() {
    return replica.state().isServing() && isLogMember();
  }

  /// Whether the store should be flushed soon: the leader is waiting for that before promoting the
  /// replica, or a crash would undo its rebuild. Thread-safe.
  public boolean awaitsFlush() {
    return (awaitsPromotion() && durableSlot < replica.state().appliedSlot())
        || (replica.state().isServing() && durableSlot < rebuiltSlot);
  }

  /// Called when a snapshot has been installed.
  void onRebuilt() {
    rebuiltSlot = replica.state().appliedSlot();
  }

  private boolean isLogMember() {
    Configuration configuration = replica.configuration();
    return configuration.contains(node.self()) && !configuration.isStorage(node.self());
  }

  /// Writes the replica's Paxos state to the store, so that its log records can be truncated.
  public CompletableFuture<Saved> save() {
    CompletableFuture<Saved> saved = new CompletableFuture<>();
    replica
        .serial()
        .execute(() -> {
          ReplicaState state = replica.state();
          try {
            unsaved = false;
            saved.complete(state.isServing() ? saveServing(state) : saveLogOnly(state));
          } catch (IOException e) {
            unsaved = true;
            saved.complete(Saved.NOTHING);
          }
        });
    return saved;
  }

  private Saved saveServing(ReplicaState state) throws IOException {
    Participant participant = replica.participant();
    if (!state.promised().equals(participant.ballot())) {
      replica.applier().replace(state.withPromise(participant.ballot()), null);
    }
    boolean isComplete = participant.open() == 0 && replica.delivered() == state.appliedSlot();
    if (!isComplete) {
      // The entries in flight will be applied without another append.
      unsaved = true;
    }
    long base = state.membership().base();
    return new Saved(state.appliedSlot(), true, isComplete && records.isDrained(), base, discards);
  }

  /// Saves a replica that has only its log. Entries can be truncated once every storage replica has
  /// stored them.
  private Saved saveLogOnly(ReplicaState state) throws IOException {
    Participant participant = replica.participant();
    long base = state.membership().base();
    long slot = Math.min(participant.storedEverywhere(), replica.delivered());
    if (state.cursor().length > 0) {
      slot = Math.min(slot, state.appliedSlot());
    }
    ReplicaState next = state.withPromise(participant.ballot());
    if (slot > base && participant.configurationSlot() <= slot) {
      next = next.withBase(slot, participant.configurationSlot(), participant.configuration());
    } else {
      slot = base;
    }
    replica.applier().replace(next, null);
    return new Saved(slot, false, false, base, discards);
  }

  /// Truncates the log after the store has been flushed. The log normally keeps the entries that
  /// any current or future storage replica may still need. If it is too long, it is truncated up to
  /// what a quorum has stored, and lagging replicas then need a snapshot.
  ///
  /// @param oldSegments the segments before this one may be released if the store reflects all
  ///   records
  /// @param mustShrink whether the log is too long
  /// @param isArchived whether the log must retain entries that are not archived yet
  public void onFlushed(Saved saved, long oldSegments, boolean mustShrink, boolean isArchived) {
    if (saved.slot < 0) {
      return;
    }
    if (saved.serves) {
      durableSlot = saved.slot;
    }
    replica.step(now -> {
      if (saved.discards != discards) {
        durableSlot = -1;
        return;
      }
      Participant participant = replica.participant();
      if (saved.serves && saved.base == replica.state().membership().base()) {
        participant.stored(saved.slot, now);
      }
      // The slot that all storage replicas have stored ignores an absent member. It also ignores a
      // log replica that has the items, because it has returned or is being rebuilt. Truncating
      // their next entries would cost a copy, and any storage replica may lead when they need them.
      long everywhere =
          participant.configuration().hasOnlyStorageReplicas() ? participant.storedEverywhere() : 0;
      long others = mustShrink ? participant.storedByQuorum() : everywhere;
      long needed = saved.serves ? Math.min(saved.slot, others) : saved.slot;
      long slot = isArchived ? Math.min(needed, archived.released()) : needed;
      participant.truncate(slot);
      replica.log().release(slot);
      if (saved.isComplete && slot == saved.slot) {
        replica.log().releaseBefore(oldSegments);
      }
    });
  }
}
