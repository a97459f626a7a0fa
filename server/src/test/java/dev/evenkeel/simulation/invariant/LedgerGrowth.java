package dev.evenkeel.simulation.invariant;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks that the transaction ledger gets a partition for each storage node that is not being
/// drained, and that its split parents are dropped.
public final class LedgerGrowth {
  private static final int REPLICAS = 3;
  private static final long POLL_NANOS = 100_000_000;

  private final ZonedRegion region;
  private long nextPollNanos;

  public LedgerGrowth(ZonedRegion region) {
    this.region = region;
  }

  /// Returns a node's replicas of the ledger, including split parents.
  public static Stream<StorageReplica> replicas(ZonedNode node) {
    @Nullable StorageNode storage = node.storage();
    return storage == null
        ? Stream.empty()
        : storage.replicas().stream()
            .filter(replica -> replica.partition().table() == ReservedGroups.LEDGER);
  }

  public List<StorageReplica> leaders() {
    return region.nodes().stream()
        .flatMap(LedgerGrowth::replicas)
        .filter(StorageReplica::serves)
        .toList();
  }

  /// Whether the growth is complete. Checks ten times per second and returns false in between.
  public boolean isComplete() {
    if (region.simulator().nowNanos() < nextPollNanos) {
      return false;
    }
    nextPollNanos = region.simulator().nowNanos() + POLL_NANOS;
    long nodes =
        region.nodes().stream()
            .filter(it -> !it.zone().isEmpty())
            .filter(it -> !region.zones().published().leaving().contains(it.number()))
            .count();
    return (nodes <= REPLICAS || leaders().size() >= nodes)
        && region.nodes().stream()
            .flatMap(LedgerGrowth::replicas)
            .noneMatch(replica -> replica.state().isSplit());
  }
}
