package dev.evenkeel.simulation.invariant;

import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.Region;
import java.util.Map;
import java.util.TreeMap;

/// Checks that a replica's applied slot never decreases, even across a crash, since only durable
/// entries are applied.
public final class AppliedStateStays implements Invariant {
  private final Region region;
  private final long[] groups;
  private final Map<Long, Long> applied = new TreeMap<>();

  /// @param groups the groups whose replicas are checked
  public AppliedStateStays(Region region, long... groups) {
    this.region = region;
    this.groups = groups.clone();
  }

  @Override
  public void check() {
    // A corrupted last batch looks like an incomplete write, so its entries may legitimately be
    // lost.
    Database database = region.isOver() ? null : region.node().service();
    if (database == null) {
      return;
    }
    for (long group : groups) {
      StorageReplica replica = database.storage().replica(group);
      if (replica != null) {
        long slot = replica.state().appliedSlot();
        long before = applied.getOrDefault(group, 0L);
        if (slot < before) {
          throw new AssertionError(
              "group " + group + " had applied slot " + before + " and has now " + slot);
        }
        applied.put(group, slot);
      }
    }
  }
}
