package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Declined;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Recovered;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.StalledStoreException;
import dev.evenkeel.replication.replica.MembershipMarker;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.SnapshotChunks;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Opens and drops a node's replicas, one at a time.
final class ReplicaLifecycle {
  /// The delay between retries while the store is stalled.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final ReplicaContext context;
  private final ReplicaRegistry replicas;
  private final SplitChildOpener splitChildOpener;
  private final Callbacks callbacks;
  private final ReentrantLock lock = new ReentrantLock();

  /// Dropped groups whose log records are kept until the store has durably recorded the removal.
  private final Set<Long> dropped;

  /// Groups whose initial state is in the store but whose replica failed to open, and so has never
  /// voted. Guarded by `lock`.
  private final Set<Long> neverOpened = new HashSet<>();

  /// Guarded by `lock`.
  private final DeletedGroups deleted = new DeletedGroups();

  private volatile boolean closed;

  /// Callbacks to the other components of the node.
  interface Callbacks {
    /// Registers a replica before it sends any message.
    void onOpened(StorageReplica replica);

    void onDropped(long group);

    /// Requests a checkpoint soon.
    void checkpoint();

    /// Makes the store durable now. Blocks; returns false if that failed.
    boolean flush();
  }

  /// @param dropped receives the dropped groups; each is removed once its log records are released
  ReplicaLifecycle(
      ReplicaContext context,
      ReplicaRegistry replicas,
      SplitChildOpener splitChildOpener,
      Set<Long> dropped,
      Callbacks callbacks) {
    this.context = context;
    this.replicas = replicas;
    this.splitChildOpener = splitChildOpener;
    this.dropped = dropped;
    this.callbacks = callbacks;
  }

  /// Prevents further replicas from being opened.
  void close() {
    closed = true;
  }

  /// Rejects further requests to open a replica of the group; see [DeletedGroups].
  void onGroupDeleted(long group) {
    lock.lock();
    try {
      deleted.add(group);
    } finally {
      lock.unlock();
    }
  }

  /// Opens a replica of a group unless one already exists.
  Result open(PlacementMessage.Open request) {
    lock.lock();
    try {
      if (closed) {
        return new Declined("the node is shutting down");
      }
      if (deleted.contains(request.group())) {
        return new Declined("the group has been deleted");
      }
      if (dropped.contains(request.group())) {
        // The log still has the former replica's records, and a mostly idle node would keep them
        // forever.
        callbacks.checkpoint();
        return new Declined("a former replica of the group is being removed");
      }
      // Order matters: a split's children are registered before their parent is marked as split.
      boolean overlapsParent = awaitsSplit(request.partition());
      if (replicas.has(request.group())) {
        return Result.CONFIRMED;
      }
      if (overlapsParent) {
        return new Declined("the parent partition has not been split on this node yet");
      }
      if (replicas.hasDescendant(request.partition())) {
        return new Declined("the partition has been split");
      }
      ReplicaMemory.requireRoomForAnother(context.environment().memory().heap());
      create(request);
      return Result.CONFIRMED;
    } catch (IOException e) {
      return new Declined(String.valueOf(e.getMessage()));
    } finally {
      lock.unlock();
    }
  }

  /// Whether a split on this node is still to open the partition's replica.
  private boolean awaitsSplit(Partition partition) {
    return replicas.hasUnsplitAncestor(partition) || splitChildOpener.isPending(partition.group());
  }

  private void create(PlacementMessage.Open request) throws IOException {
    Configuration configuration = request.configuration();
    if (!request.joins() && !configuration.contains(context.self())) {
      throw new IOException("the request is for a different incarnation of this node");
    }
    boolean isRetry = neverOpened.contains(request.group());
    ReplicaState former = isRetry ? null : stateOf(request.group());
    Ballot promised = former == null ? Ballot.NONE : former.promised();
    ReplicaState state =
        request.joins()
            ? ReplicaState.based(
                request.partition(),
                request.slot(),
                configuration,
                promised.compareTo(request.promised()) < 0 ? request.promised() : promised)
            : ReplicaState.first(request.partition(), configuration);
    if (former != null && !request.joins()) {
      throw new IOException("the group has been deleted");
    }
    if (former != null && request.leaderless()) {
      // The node's earlier votes are gone and may be needed. Only a leader is sure to have
      // recovered them from others.
      throw new IOException("only the leader can add a former member back");
    }
    if (former != null) {
      markNewMembership(request);
    }
    // Do the fallible steps first, because a group can be opened in the log only once.
    try (Batch batch = context.store().batch()) {
      batch.put(StoredKeys.replicaState(request.group()), state.encode());
      context.store().write(batch);
    }
    // After a crash, a store that still recorded the removal would hide the new replica's votes.
    // The state of a failed attempt may not match the new log either.
    if ((isRetry || former != null) && !callbacks.flush()) {
      throw new IOException("the store cannot be flushed");
    }
    if (former == null) {
      neverOpened.add(request.group());
    }
    StorageReplica replica = new StorageReplica(context, state, null);
    neverOpened.remove(request.group());
    replica.begin();
    callbacks.onOpened(replica);
    replica.start();
  }

  /// Appends the membership marker and waits for it. It must be durable before the store has the
  /// new state. Otherwise recovery could combine that state with log records of the earlier
  /// membership.
  private void markNewMembership(PlacementMessage.Open request) throws IOException {
    CompletableFuture<String> marked =
        MembershipMarker.append(context, request.group(), request.configuration());
    try {
      while (!marked.isDone() && !closed) {
        context.environment().tasks().pause(POLL_INTERVAL);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    context.log().drop(request.group());
    String problem = marked.getNow("the node is shutting down");
    if (!problem.isEmpty()) {
      throw new IOException(problem);
    }
  }

  /// Whether the group has a replica on this node, including one that is still being removed.
  boolean has(long group) {
    return replicas.has(group) || dropped.contains(group);
  }

  /// Stores a chunk of a split parent's remaining data.
  ///
  /// @param pairs in the format of [SnapshotChunks]
  /// @param isLast whether this is the last chunk, which includes the replica's state; the replica
  ///   is then opened
  void installCopyChunk(long group, byte[] pairs, boolean isLast) throws IOException {
    lock.lock();
    try {
      byte @Nullable [] copied =
          isLast ? SnapshotChunks.find(pairs, StoredKeys.replicaState(group)) : null;
      @Nullable ReplicaState state = copied == null ? null : ReplicaState.decode(group, copied);
      // The source offers the copy again.
      boolean isEarly = state != null && awaitsSplit(state.partition());
      if (closed || isEarly || has(group) || deleted.contains(group)) {
        return;
      }
      try (Batch batch = context.store().batch()) {
        SnapshotChunks.unpack(pairs, batch);
        context.store().write(batch);
      }
      if (state != null) {
        StorageReplica replica =
            new StorageReplica(context, state, state.recovered(Recovered.Stage.ENDED));
        callbacks.onOpened(replica);
        replica.start();
      }
    } finally {
      lock.unlock();
    }
  }

  private @Nullable ReplicaState stateOf(long group) throws IOException {
    byte[] state = context.store().get(StoredKeys.replicaState(group));
    return state == null ? null : ReplicaState.decode(group, state);
  }

  /// Stops a replica and deletes its data. Blocks until the replica has stopped.
  ///
  /// Its records stay in the log until the next checkpoint, in case a crash reverts the store. Its
  /// promise stays in the store for any later replica of the group, so that no ballot is used
  /// twice.
  Result drop(StorageReplica replica) {
    // The replica must give up its ballot before peers are told that it no longer exists.
    Ballot promised = replica.end().join();
    try {
      while (!tryDrop(replica, promised)) {
        context.environment().tasks().pause(POLL_INTERVAL);
      }
      return Result.CONFIRMED;
    } catch (IOException e) {
      return new Declined(String.valueOf(e.getMessage()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Declined("the node is shutting down");
    }
  }

  /// Attempts to delete the replica's data. Its log records must stay as long as the store has its
  /// state, or it would reappear at the next start without its promises and accepted entries.
  ///
  /// @return false if the store is stalled and the caller should retry
  private boolean tryDrop(StorageReplica replica, Ballot promised) throws IOException {
    long group = replica.group();
    lock.lock();
    try {
      if (replicas.remove(replica)) {
        try {
          delete(replica, promised);
        } catch (IOException e) {
          replicas.add(replica);
          throw e;
        }
        neverOpened.remove(group);
        dropped.add(group);
        callbacks.onDropped(group);
      }
      return true;
    } catch (StalledStoreException _) {
      return false;
    } finally {
      lock.unlock();
    }
  }

  private void delete(StorageReplica replica, Ballot promised) throws IOException {
    ReplicaState removed = replica.state().withPromise(promised).removed();
    try (Batch batch = context.store().batch()) {
      List<StoredKeys.Range> ranges =
          replica.state().isSplit()
              ? PartitionKeys.ofGroup(replica.partition())
              : PartitionKeys.everything(replica.partition());
      for (StoredKeys.Range range : ranges) {
        batch.deleteRange(range.from(), range.to());
      }
      batch.put(StoredKeys.replicaState(replica.group()), removed.encode());
      context.store().write(batch);
    }
  }
}
