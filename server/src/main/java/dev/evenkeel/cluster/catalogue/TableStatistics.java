package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;

/// Table sizes as reported by the partitions. The values are approximate and meant only for table
/// descriptions.
public interface TableStatistics {
  /// An item count and total size.
  ///
  /// @param items the number of items or index entries
  /// @param bytes their size according to AWS's accounting
  record Size(long items, long bytes) {
    public static final Size NONE = new Size(0, 0);
  }

  /// Returns the size of a table.
  Size items(Table table);

  /// Returns the size of a local index.
  ///
  /// @param index the index number
  Size entries(Table table, int index);

  /// Returns the size of a global index.
  Size entries(TableIndex index);
}
