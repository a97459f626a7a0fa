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

/// Opens replicas on a node when others ask for them, and drops them; one at a time.
final class Openings {
  /// How often a store is asked again that is behind.
  private static final Duration LOOK = Duration.ofMillis(5);

  private final NodeParts parts;
  private final ReplicaRegister replicas;
  private final Births births;
  private final Around node;
  private final ReentrantLock opening = new ReentrantLock();

  /// Groups that are no more here, whose records the log keeps until the store has that for good.
  private final Set<Long> ended;

  /// Groups of which the store has a first state, and of which no replica came: it has voted for
  /// nothing. Guarded by `opening`.
  private final Set<Long> unborn = new HashSet<>();

  private volatile boolean closed;

  /// What others of the node make of it.
  interface Around {
    /// Takes a replica in before it speaks.
    void opened(StorageReplica replica);

    void dropped(long group);

    /// Wants the store to be durable soon.
    void checkpoint();

    /// Makes the store durable now. Blocks; returns false if that failed.
    boolean flush();
  }

  /// @param ended takes groups that are dropped; they are taken out when the log has let go of them
  Openings(NodeParts parts, ReplicaRegister replicas, Births births, Set<Long> ended, Around node) {
    this.parts = parts;
    this.replicas = replicas;
    this.births = births;
    this.ended = ended;
    this.node = node;
  }

  /// No group begins here any more.
  void close() {
    closed = true;
  }

  /// Opens a replica of a group, once.
  ///
  /// @return empty, or why it cannot be opened now
  String open(NodeMessage.Open request) {
    opening.lock();
    try {
      if (closed) {
        return "the node is about to stop";
      }
      if (ended.contains(request.group())) {
        // The log still knows the former one. A node that writes little would keep it for ever.
        node.checkpoint();
        return "a former replica of the group is being removed";
      }
      // In this order: what a split makes is here before the partition ends of which it comes.
      boolean isKept =
          births.isDue(request.group()) || replicas.isKeptByAnother(request.partition());
      if (replicas.has(request.group())) {
        return "";
      }
      if (isKept) {
        return "the partition of which it comes has not ended here";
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
      throw new IOException("this node is another incarnation than the member that is meant");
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
      throw new IOException("the group is no more");
    }
    if (former != null && request.unled()) {
      // What it had voted for there is gone, and may be needed: a leader has it from others.
      throw new IOException("only a leader has a former member join again");
    }
    if (former != null) {
      markNewMembership(request);
    }
    // What may fail comes first: a log that knows the group is not asked for it again.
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

  /// The marker must be durable before the store has the new state. Otherwise recovery could
  /// combine that state with log records of the earlier membership.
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
    String problem = marked.getNow("the node is about to stop");
    if (!problem.isEmpty()) {
      throw new IOException(problem);
    }
  }

  /// Whether the group has a replica here, or one that is not quite gone.
  boolean has(long group) {
    return replicas.has(group) || ended.contains(group);
  }

  /// Takes in a piece of what is left of a group that has ended.
  ///
  /// @param pairs as [SnapshotPieces] has them
  /// @param isLast whether the state of a replica is among them, which is opened then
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

  /// Ends a replica here and deletes what it holds. Its records stay in the log until the next
  /// checkpoint: should the store fall back in a crash, they are still there. What it promised
  /// stays in the store, for one that is opened later: no ballot is used twice. Blocks until the
  /// replica has ended.
  ///
  /// @return empty, or why it could not be done
  String drop(StorageReplica replica) {
    // It holds no ballot any more when others are told that it is not here.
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
      return "the node is about to stop";
    }
  }

  /// While the store still has what the replica was, its records must stay in the log: it would
  /// come back at the next start without what it promised and accepted.
  ///
  /// @return false where the store is behind, and is to be asked again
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
