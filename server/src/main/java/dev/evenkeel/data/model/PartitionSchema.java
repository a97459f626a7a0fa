package dev.evenkeel.data.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The indexes, stream and TTL settings that a partition's replicas maintain on each item change.
/// The partition stores the schema and changes it through its log, so the leader always knows about
/// a new index or stream even if the sender of a request does not.
///
/// @param generation incremented on each change; a partition ignores lower generations
/// @param globalIndexes all maintained indexes, including those still being backfilled
/// @param stream the enabled stream, or null
/// @param expiryAttribute the name of the TTL attribute, or null
/// @param replication null unless the table is global
/// @param capture the hidden stream that feeds a Kinesis destination, or null
public record PartitionSchema(
    long generation,
    List<GlobalIndex> globalIndexes,
    @Nullable StreamSettings stream,
    @Nullable String expiryAttribute,
    @Nullable Replication replication,
    @Nullable StreamSettings capture) {
  /// No indexes, stream or TTL.
  public static final PartitionSchema NONE = new PartitionSchema(0, List.of(), null, null);

  /// The final schema of a deleted table, of which only the ended streams remain.
  public static final PartitionSchema RETIRED =
      new PartitionSchema(Long.MAX_VALUE, List.of(), null, null);

  public PartitionSchema {
    globalIndexes = List.copyOf(globalIndexes);
  }

  /// Creates the schema of a regional table without a Kinesis destination.
  public PartitionSchema(
      long generation,
      List<GlobalIndex> globalIndexes,
      @Nullable StreamSettings stream,
      @Nullable String expiryAttribute) {
    this(generation, globalIndexes, stream, expiryAttribute, null, null);
  }

  /// Whether the partition no longer serves item reads or writes. A router may still have the
  /// deleted table cached after a new table has taken its name.
  public boolean isRetired() {
    return generation == RETIRED.generation;
  }

  /// Whether each item change produces a change record.
  public boolean recordsChanges() {
    return stream != null || capture != null || !globalIndexes.isEmpty();
  }
}
