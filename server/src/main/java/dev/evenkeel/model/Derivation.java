package dev.evenkeel.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The catalogue's record of what a table derives from item changes: global indexes, streams and
/// TTL. [PartitionSchema] is the subset that is sent to the partitions.
///
/// @param generation incremented by each change that affects the partitions
/// @param configured the latest generation that the partitions are known to have
/// @param globalIndexes the global indexes in creation order
/// @param streams the enabled stream and any disabled streams that are still readable
/// @param expiry the TTL settings, or null
public record Derivation(
    long generation,
    long configured,
    List<TableIndex> globalIndexes,
    TableStreams streams,
    @Nullable Expiry expiry) {
  /// No indexes, streams or TTL.
  public static final Derivation NONE = new Derivation(0, 0, List.of(), TableStreams.NONE, null);

  public Derivation {
    globalIndexes = List.copyOf(globalIndexes);
  }

  /// Returns the schema to send to the table's partitions. It omits indexes that are being deleted.
  public PartitionSchema schema() {
    return new PartitionSchema(generation, maintained(), streams.current(), expiryAttribute());
  }

  /// Returns the indexes that are kept up to date with the table.
  public List<GlobalIndex> maintained() {
    return globalIndexes.isEmpty()
        ? List.of()
        : globalIndexes.stream()
            .filter(index -> index.status() != TableIndex.Status.DELETING)
            .map(TableIndex::definition)
            .toList();
  }

  /// Whether the partitions have the latest generation.
  public boolean isConfigured() {
    return configured >= generation;
  }

  /// Records that the partitions have reached generation `known`.
  public Derivation configured(long known) {
    return new Derivation(generation, Math.max(configured, known), globalIndexes, streams, expiry);
  }

  /// Increments the generation, so that the schema is sent to the partitions even if nothing
  /// changed.
  public Derivation raised() {
    return new Derivation(generation + 1, configured, globalIndexes, streams, expiry);
  }

  /// Replaces the streams and increments the generation.
  public Derivation withStreams(TableStreams next) {
    return new Derivation(generation + 1, configured, globalIndexes, next, expiry);
  }

  /// Replaces or clears the TTL settings and increments the generation.
  public Derivation withExpiry(@Nullable Expiry next) {
    return new Derivation(generation + 1, configured, globalIndexes, streams, next);
  }

  /// Marks TTL as enabled once the backfill of existing items has finished.
  public Derivation expiryEnabled() {
    return expiry == null
        ? this
        : new Derivation(
            generation, configured, globalIndexes, streams, expiry.with(Expiry.Status.ENABLED));
  }

  /// Returns the TTL attribute, or null if TTL is disabled or being disabled.
  public @Nullable String expiryAttribute() {
    return expiry == null || expiry.status() == Expiry.Status.DISABLING ? null : expiry.attribute();
  }

  /// Adds an index and increments the generation.
  public Derivation plus(TableIndex index) {
    List<TableIndex> all = new ArrayList<>(globalIndexes);
    all.add(index);
    return new Derivation(generation + 1, configured, all, streams, expiry);
  }

  /// Marks an index as being deleted and increments the generation.
  public Derivation deleting(String index) {
    Derivation marked = each(at -> at.name().equals(index) ? at.deleting() : at);
    return new Derivation(generation + 1, configured, marked.globalIndexes, streams, expiry);
  }

  /// Applies a change to every index without incrementing the generation. The change must not
  /// affect the partitions.
  public Derivation each(UnaryOperator<TableIndex> change) {
    return withIndexes(globalIndexes.stream().map(change).toList());
  }

  /// Removes an index whose data has been fully deleted.
  public Derivation without(long index) {
    return withIndexes(globalIndexes.stream().filter(at -> at.id() != index).toList());
  }

  public @Nullable TableIndex index(String name) {
    return globalIndexes.stream().filter(at -> at.name().equals(name)).findFirst().orElse(null);
  }

  private Derivation withIndexes(List<TableIndex> indexes) {
    return new Derivation(generation, configured, indexes, streams, expiry);
  }
}
