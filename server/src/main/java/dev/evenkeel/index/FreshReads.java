package dev.evenkeel.index;

import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.storagenode.StorageNode;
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
public final class FreshReads {
  private final List<StorageNode> here;
  private final Propagator propagator;
  private final Tasks tasks;
  private final Duration atMost;
  private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

  /// A read that waits for the index to apply a table partition's changes up to `slot`.
  private record Waiting(Propagator.Pair pair, long slot, CompletableFuture<Void> level) {}

  /// Creates the barrier.
  ///
  /// @param here a live view of all storage nodes in the region
  /// @param atMost the maximum time a read waits; zero disables waiting
  public FreshReads(List<StorageNode> here, Propagator propagator, Tasks tasks, Duration atMost) {
    this.here = here;
    this.propagator = propagator;
    this.tasks = tasks;
    this.atMost = atMost;
    propagator.onLevel(this::reached);
  }

  /// Returns the barrier for a read that arrives now.
  ///
  /// @return null if the index is caught up; otherwise a future that completes when it catches up
  ///     or the wait times out
  public @Nullable CompletableFuture<Void> behind(Partitioning table, Partitioning index) {
    if (atMost.isZero()) {
      return null;
    }
    List<CompletableFuture<Void>> late = new ArrayList<>(0);
    for (int base = 0; base < table.count(); base++) {
      long committed = committed(table.group(base));
      for (int into = 0; into < index.count(); into++) {
        Propagator.Pair pair = new Propagator.Pair(index.group(into), table.group(base));
        if (propagator.level(pair) < committed) {
          late.add(level(pair, committed));
        }
      }
    }
    return late.isEmpty() ? null : CompletableFuture.allOf(late.toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<Void> level(Propagator.Pair pair, long committed) {
    Waiting read = new Waiting(pair, committed, new CompletableFuture<>());
    waiting.add(read);
    Tasks.Timer timer = tasks.after(atMost, () -> read.level.complete(null));
    CompletableFuture<Void> level =
        read.level.thenRun(() -> {
          timer.cancel();
          waiting.remove(read);
        });
    // Poll explicitly: entries that change no item trigger no notification, and the index may have
    // advanced before this read was queued.
    look(pair.base());
    reached(pair, propagator.level(pair));
    return level;
  }

  /// Returns the highest applied slot among the group's replicas, which covers every acknowledged
  /// write. While the leader's node is being reopened, a read may miss the latest writes until
  /// another replica leads.
  private long committed(long base) {
    long slot = 0;
    for (StorageNode node : here) {
      StorageReplica replica = node.replica(base);
      slot = replica == null ? slot : Math.max(slot, replica.state().appliedSlot());
    }
    return slot;
  }

  private void look(long base) {
    for (StorageNode node : here) {
      StorageReplica replica = node.replica(base);
      if (replica != null && replica.serves()) {
        propagator.look(replica);
      }
    }
  }

  private void reached(Propagator.Pair pair, long slot) {
    for (Waiting read : waiting) {
      if (read.pair.equals(pair) && read.slot <= slot) {
        read.level.complete(null);
      }
    }
  }
}
