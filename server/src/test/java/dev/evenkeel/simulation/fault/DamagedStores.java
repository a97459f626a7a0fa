package dev.evenkeel.simulation.fault;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.KeyRange;
import dev.evenkeel.replication.replica.LostRanges;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/// Costs a replica its data, but not its log or its votes. Either it is discarded as by scrub, or
/// its node restarts with a salvaged store that lacks some keys. This happens only while every
/// group is fully and durably replicated.
public final class DamagedStores implements RegionFault {
  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("damaged stores");
    ReplicasAgree agreement = new ReplicasAgree(region);
    region.injectRepeatedly(
        "store damaged",
        meanNanos,
        () -> {
          if (agreement.isFullyReplicated() && flushAll(region)) {
            damage(region, region.any(random), random);
          }
        });
  }

  private static boolean flushAll(ZonedRegion region) {
    try {
      for (ZonedNode node : region.nodes()) {
        node.machine().store().flush();
      }
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static void damage(ZonedRegion region, ZonedNode node, RandomGenerator random) {
    List<StorageReplica> replicas = List.copyOf(Objects.requireNonNull(node.storage()).replicas());
    if (replicas.isEmpty()) {
      return;
    }
    StorageReplica replica = replicas.get(random.nextInt(replicas.size()));
    if (random.nextBoolean()) {
      node.machine().fork("discard", () -> discard(replica));
      region.hit("simulation.replica-discarded");
      return;
    }
    List<StoredKeys.Range> ranges = PartitionKeys.everything(replica.partition());
    node.stop();
    if (lose(node, ranges.get(random.nextInt(ranges.size())))) {
      region.hit("simulation.store-salvaged");
    }
    node.resume(false);
  }

  /// Discards a replica as scrub would. Blocks.
  public static void discard(StorageReplica replica) {
    long slot = replica.state().appliedSlot();
    if (replica.scrub().beginCheck(slot)) {
      replica.scrub().discard(slot);
    }
  }

  /// Removes keys from a stopped node's store as a salvage would, unless the store rejects writes.
  public static boolean lose(ZonedNode node, StoredKeys.Range keys) {
    ItemStore store = node.machine().store();
    try (Batch batch = store.batch()) {
      batch.deleteRange(keys.from(), keys.to());
      LostRanges.LOSS.record(new KeyRange(keys.from(), keys.to()), batch);
      store.writeBlocking(batch);
      store.flush();
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
