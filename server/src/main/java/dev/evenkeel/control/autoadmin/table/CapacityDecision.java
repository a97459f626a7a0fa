package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.model.CapacityMode;

/// Decides whether a region enforces table throughput limits when its nodes are not configured
/// explicitly. The decision is made once and stored, so that an upgrade never starts throttling a
/// workload that worked before.
public final class CapacityDecision {
  private static final Codec<Boolean> CODEC =
      new Codec<>(value -> new ItemFields().put("enforced", value), item -> item.bool("enforced"));

  private CapacityDecision() {}

  /// Returns whether limits are enforced. Blocks. Must be called before the ledger's partitioning
  /// is decided, which is otherwise a new region's first action.
  ///
  /// @param isMultiProcess whether the region consists of several processes
  public static boolean isEnforced(SystemTable items, CapacityMode mode, boolean isMultiProcess) {
    boolean decided =
        new SystemRecord<>(items, "capacity", CODEC)
            .createIfAbsent(() -> isMultiProcess && !LedgerBootstrap.isDecided(items));
    return switch (mode) {
      case ENFORCE -> true;
      case COUNT -> false;
      case AS_FOUNDED -> decided;
    };
  }
}
