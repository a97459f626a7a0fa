package dev.evenkeel.service.index;

import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// Delays global index reads until the index reflects all earlier commits. Works only in a
/// single-process region, where the latest commit is known locally.
///
/// Thread-safe and non-blocking.
public final class IndexReadBarrier {
  private final LocalNodes localNodes;
  private final Propagator propagator;
  private final Tasks tasks;
  private final Duration maxWait;
  private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

  /// A read that waits for the index to apply a table partition's changes up to `slot`.
  private record Waiting(Propagator.Pair pair, long slot, CompletableFuture<Void> awaitSlot) {}

  /// Creates the barrier.
  ///
  /// @param localNodes a live view of all storage nodes in the region
  /// @param maxWait the maximum time a read waits; zero disables waiting
  public IndexReadBarrier(
      LocalNodes localNodes, Propagator propagator, Tasks tasks, Duration maxWait) {
    this.localNodes = localNodes;
    this.propagator = propagator;
    this.tasks = tasks;
    this.maxWait = maxWait;
    propagator.onProgress(this::onProgress);
  }

  /// Returns the barrier for a read that arrives now.
  ///
  /// @return null if the index is caught up; otherwise a future that completes when it catches up
  ///   or the wait times out
  public @Nullable CompletableFuture<Void> barrier(Partitioning table, Partitioning index) {
    if (maxWait.isZero()) {
      return null;
    }
    List<CompletableFuture<Void>> late = new ArrayList<>(0);
    for (int base = 0; base < table.count(); base++) {
      long committed = committed(table.group(base));
      Propagator.Pair pair = new Propagator.Pair(index.table(), table.group(base));
      if (propagator.caughtUpSlot(pair) < committed) {
        late.add(awaitSlot(pair, committed));
      }
    }
    return late.isEmpty() ? null : CompletableFuture.allOf(late.toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<Void> awaitSlot(Propagator.Pair pair, long committed) {
    Waiting read = new Waiting(pair, committed, new CompletableFuture<>());
    waiting.add(read);
    Tasks.Timer timer = tasks.after(maxWait, () -> read.awaitSlot.complete(null));
    CompletableFuture<Void> caughtUp =
        read.awaitSlot.thenRun(() -> {
          timer.cancel();
          waiting.remove(read);
        });
    // Poll explicitly: entries that change no item trigger no notification, and the index may have
    // advanced before this read was queued.
    propagator.hurry(pair);
    wakePropagator(pair.base());
    onProgress(pair, propagator.caughtUpSlot(pair));
    return caughtUp;
  }

  /// Returns the highest applied slot among the group's replicas, which covers every acknowledged
  /// write. While the leader's node is being reopened, a read may miss the latest writes until
  /// another replica leads.
  private long committed(long base) {
    long slot = 0;
    for (StorageNode node : localNodes) {
      StorageReplica replica = node.replica(base);
      slot = replica == null ? slot : Math.max(slot, replica.state().appliedSlot());
    }
    return slot;
  }

  private void wakePropagator(long base) {
    for (StorageNode node : localNodes) {
      StorageReplica replica = node.replica(base);
      if (replica != null && replica.serves()) {
        propagator.schedule(replica);
      }
    }
  }

  private void onProgress(Propagator.Pair pair, long slot) {
    for (Waiting read : waiting) {
      if (read.pair.equals(pair) && read.slot <= slot) {
        read.awaitSlot.complete(null);
      }
    }
  }
}
