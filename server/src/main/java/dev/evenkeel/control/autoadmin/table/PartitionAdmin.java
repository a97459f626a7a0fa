package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import java.io.IOException;

/// Manages the partitions of tables and global indexes on the storage nodes. All methods block and
/// are idempotent.
public interface PartitionAdmin {
  /// Creates all partitions of a table or index and waits until they can serve requests.
  void create(Partitioning table) throws IOException, InterruptedException;

  /// Drops all partitions of a table or index and deletes their data.
  void drop(Partitioning table) throws IOException;

  /// Splits a partition, replacing it with its children.
  ///
  /// @return false if the partition rejects this split permanently
  /// @throws IOException if the split cannot be done now and should be retried
  boolean split(Split split) throws IOException;

  /// Drops a split parent whose change records are no longer needed.
  void dropSplitParent(Partitioning table, long group) throws IOException;

  /// Stops change processing on the partitions and deletes their items. Only their streams remain
  /// readable.
  void retire(Partitioning table) throws IOException;

  /// Sends the partitions the schema that determines how they process item changes from now on.
  void configure(Partitioning table, PartitionSchema schema) throws IOException;
}
