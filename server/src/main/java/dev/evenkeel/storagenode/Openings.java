package dev.evenkeel.storagenode;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Recovered;
import dev.evenkeel.replica.MembershipMarker;
import dev.evenkeel.replica.NodeParts;
import dev.evenkeel.replica.ReplicaState;
import dev.evenkeel.replica.SnapshotPieces;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.StalledStoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Opens and drops a node's replicas, one at a time.
final class Openings {
  /// The delay between retries while the store is stalled.
  private static final Duration LOOK = Duration.ofMillis(5);

  private final NodeParts parts;
  private final ReplicaRegister replicas;
  private final Births births;
  private final Around node;
  private final ReentrantLock opening = new ReentrantLock();

  /// Dropped groups whose log records are kept until the store has durably recorded the removal.
  private final Set<Long> ended;

  /// Groups whose initial state is in the store but whose replica failed to open, and so has never
  /// voted. Guarded by `lock`.
  private final Set<Long> unborn = new HashSet<>();

  private volatile boolean closed;

  /// Callbacks to the other components of the node.
  interface Around {
    /// Registers a replica before it sends any message.
    void opened(StorageReplica replica);

    void dropped(long group);

    /// Requests a checkpoint soon.
    void checkpoint();

    /// Makes the store durable now. Blocks; returns false if that failed.
    boolean flush();
  }

  /// @param ended receives the dropped groups; each is removed once its log records are released
  Openings(NodeParts parts, ReplicaRegister replicas, Births births, Set<Long> ended, Around node) {
    this.parts = parts;
    this.replicas = replicas;
    this.births = births;
    this.ended = ended;
    this.node = node;
  }

  /// Prevents further replicas from being opened.
  void close() {
    closed = true;
  }

  /// Opens a replica of a group unless one already exists.
  ///
  /// @return an empty string on success, otherwise why it cannot be opened now
  String open(NodeMessage.Open request) {
    opening.lock();
    try {
      if (closed) {
        return "the node is shutting down";
      }
      if (ended.contains(request.group())) {
        // The log still has the former replica's records, and a mostly idle node would keep them
        // forever.
        node.checkpoint();
        return "a former replica of the group is being removed";
      }
      // Order matters: a split's children are registered before their parent is marked as split.
      boolean isKept =
          births.isDue(request.group()) || replicas.isKeptByAnother(request.partition());
      if (replicas.has(request.group())) {
        return "";
      }
      if (isKept) {
        return "the parent partition has not been split on this node yet";
      }
      create(request);
      return "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    } finally {
      opening.unlock();
    }
  }

  private void create(NodeMessage.Open request) throws IOException {
    Configuration configuration = request.configuration();
    if (!request.joins() && !configuration.contains(parts.self())) {
      throw new IOException("the request is for a different incarnation of this node");
    }
    ReplicaState former = unborn.contains(request.group()) ? null : stateOf(request.group());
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
    if (former != null && request.unled()) {
      // The node's earlier votes are gone and may be needed. Only a leader is sure to have
      // recovered them from others.
      throw new IOException("only the leader can add a former member back");
    }
    if (former != null) {
      markNewMembership(request);
    }
    // Do the fallible steps first, because a group can be opened in the log only once.
    try (Batch batch = parts.store().batch()) {
      batch.put(StoredKeys.replicaState(request.group()), state.encode());
      parts.store().write(batch);
    }
    // After a crash, a store that still recorded the removal would hide the new replica's votes.
    if (former != null && !node.flush()) {
      throw new IOException("the store cannot be flushed");
    }
    if (former == null && !request.joins()) {
      unborn.add(request.group());
    }
    StorageReplica replica = new StorageReplica(parts, state, null);
    unborn.remove(request.group());
    replica.begin();
    node.opened(replica);
    replica.start();
  }

  /// Appends the membership marker and waits for it. It must be durable before the store has the
  /// new state. Otherwise recovery could combine that state with log records of the earlier
  /// membership.
  private void markNewMembership(NodeMessage.Open request) throws IOException {
    CompletableFuture<String> marked =
        MembershipMarker.append(parts, request.group(), request.configuration());
    try {
      while (!marked.isDone() && !closed) {
        parts.environment().tasks().pause(LOOK);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    parts.log().drop(request.group());
    String problem = marked.getNow("the node is shutting down");
    if (!problem.isEmpty()) {
      throw new IOException(problem);
    }
  }

  /// Whether the group has a replica on this node, including one that is still being removed.
  boolean has(long group) {
    return replicas.has(group) || ended.contains(group);
  }

  /// Stores a chunk of a split parent's remaining data.
  ///
  /// @param pairs in the format of [SnapshotPieces]
  /// @param isLast whether this is the last chunk, which includes the replica's state; the replica
  ///     is then opened
  void take(long group, byte[] pairs, boolean isLast) throws IOException {
    opening.lock();
    try {
      if (closed || has(group)) {
        return;
      }
      try (Batch batch = parts.store().batch()) {
        SnapshotPieces.unpack(pairs, batch);
        parts.store().write(batch);
      }
      ReplicaState state = isLast ? stateOf(group) : null;
      if (state != null) {
        StorageReplica replica =
            new StorageReplica(parts, state, state.recovered(Recovered.Stage.ENDED));
        node.opened(replica);
        replica.start();
      }
    } finally {
      opening.unlock();
    }
  }

  private @Nullable ReplicaState stateOf(long group) throws IOException {
    byte[] state = parts.store().get(StoredKeys.replicaState(group));
    return state == null ? null : ReplicaState.decode(group, state);
  }

  /// Stops a replica and deletes its data. Blocks until the replica has stopped.
  ///
  /// Its records stay in the log until the next checkpoint, in case a crash reverts the store. Its
  /// promise stays in the store for any later replica of the group, so that no ballot is used
  /// twice.
  ///
  /// @return an empty string on success, otherwise the reason for the failure
  String drop(StorageReplica replica) {
    // The replica must give up its ballot before peers are told that it no longer exists.
    Ballot promised = replica.end().join();
    try {
      while (!isDropped(replica, promised)) {
        parts.environment().tasks().pause(LOOK);
      }
      return "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "the node is shutting down";
    }
  }

  /// Attempts to delete the replica's data. Its log records must stay as long as the store has its
  /// state, or it would reappear at the next start without its promises and accepted entries.
  ///
  /// @return false if the store is stalled and the caller should retry
  private boolean isDropped(StorageReplica replica, Ballot promised) throws IOException {
    long group = replica.group();
    opening.lock();
    try {
      if (replicas.remove(replica)) {
        try {
          delete(replica, promised);
        } catch (IOException e) {
          replicas.add(replica);
          throw e;
        }
        ended.add(group);
        node.dropped(group);
      }
      return true;
    } catch (StalledStoreException _) {
      return false;
    } finally {
      opening.unlock();
    }
  }

  private void delete(StorageReplica replica, Ballot promised) throws IOException {
    ReplicaState left = replica.state().withPromise(promised).removed();
    try (Batch batch = parts.store().batch()) {
      List<StoredKeys.Range> ranges =
          replica.state().hasEnded()
              ? PartitionKeys.ofGroup(replica.partition())
              : PartitionKeys.everything(replica.partition());
      for (StoredKeys.Range range : ranges) {
        batch.deleteRange(range.from(), range.to());
      }
      batch.put(StoredKeys.replicaState(replica.group()), left.encode());
      parts.store().write(batch);
    }
  }
}
