package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.CapacityMode;
import java.util.LinkedHashMap;
import java.util.Map;

/// Decides whether a region enforces table throughput limits when its nodes are not configured
/// explicitly. The decision is made once and stored, so that an upgrade never starts throttling a
/// workload that worked before.
public final class CapacityDecision {
  /// Key of the system item that stores the decision.
  private static final String KEY = "capacity";

  private static final String ENFORCED = "enforced";

  private CapacityDecision() {}

  /// Returns whether limits are enforced. Blocks. Must be called before the ledger's partitioning
  /// is decided, which is otherwise a new region's first action.
  ///
  /// @param isMultiProcess whether the region consists of several processes
  public static boolean isEnforced(SystemTable items, CapacityMode mode, boolean isMultiProcess) {
    BinaryItem decided = items.get(KEY);
    if (decided == null) {
      Map<String, AttributeValue> item = new LinkedHashMap<>();
      item.put(SystemTable.KEY, new AttributeValue.S(KEY));
      item.put(SystemTable.VERSION, AttributeValue.N.of(1));
      item.put(
          ENFORCED, new AttributeValue.Bool(isMultiProcess && !LedgerBootstrap.isDecided(items)));
      items.putIf(BinaryItem.of(item), null);
      decided = items.get(KEY);
    }
    return switch (mode) {
      case ENFORCE -> true;
      case COUNT -> false;
      case AS_FOUNDED ->
          decided != null && new AttributeValue.Bool(true).equals(decided.get(ENFORCED));
    };
  }
}
