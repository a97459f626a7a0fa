package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.model.Feature;
import java.time.Duration;

/// Decides whether a region's shards roll over when that is not configured. A consumer that lists
/// the shards only once would stop at the first rollover, so an upgrade must not turn it on.
public final class RolloverDecision {
  /// The default lifetime of a shard in a new region, which is about that on AWS.
  public static final Duration LIFETIME = Duration.ofHours(4);

  private static final Codec<Boolean> CODEC =
      new Codec<>(value -> new ItemFields().put("default", value), item -> item.bool("default"));

  private RolloverDecision() {}

  /// Returns whether the region was bootstrapped with rollover. Blocks. Must be called before the
  /// ledger's partitioning is decided, as for [CapacityDecision].
  ///
  /// @param versionMin the cluster version that every process of the region supports
  public static boolean isDefault(SystemTable items, int versionMin) {
    SystemRecord<Boolean> decision = new SystemRecord<>(items, "shard-rollover", CODEC);
    return Feature.SHARD_ROLLOVER.isIn(versionMin) && !LedgerBootstrap.isDecided(items)
        ? decision.createIfAbsent(() -> true)
        : decision.getOrElse(false);
  }
}
