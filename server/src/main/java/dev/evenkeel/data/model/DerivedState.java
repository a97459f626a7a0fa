package dev.evenkeel.data.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The catalogue's record of what a table derives from item changes: global indexes, streams and
/// TTL. [PartitionSchema] is the subset that is sent to the partitions.
///
/// @param generation incremented by each change that affects the partitions
/// @param configured the latest generation that the partitions are known to have
/// @param globalIndexes the global secondary indexes and vector indexes, in creation order
/// @param streams the enabled stream and any disabled streams that are still readable
/// @param expiry the TTL settings, or null
/// @param global null unless the table is or has been a replica of a global table
public record DerivedState(
    long generation,
    long configured,
    List<TableIndex> globalIndexes,
    TableStreams streams,
    @Nullable Expiry expiry,
    @Nullable GlobalTable global) {
  /// No indexes, streams or TTL.
  public static final DerivedState NONE =
      new DerivedState(0, 0, List.of(), TableStreams.NONE, null, null);

  public DerivedState {
    globalIndexes = List.copyOf(globalIndexes);
  }

  /// Returns the schema to send to the table's partitions. It omits indexes that are being deleted.
  public PartitionSchema schema() {
    return new PartitionSchema(
        generation,
        maintained(),
        streams.current(),
        expiryAttribute(),
        replication(global),
        streams.capture());
  }

  private static @Nullable Replication replication(@Nullable GlobalTable global) {
    return global == null ? null : global.replication();
  }

  /// Replaces the global table state, and increments the generation if that affects the partitions.
  public DerivedState withGlobal(@Nullable GlobalTable next) {
    boolean isSame = Objects.equals(replication(global), replication(next));
    return new DerivedState(
        isSame ? generation : generation + 1, configured, globalIndexes, streams, expiry, next);
  }

  /// Returns the indexes that the API calls global secondary indexes.
  public List<TableIndex> secondaryIndexes() {
    return globalIndexes.stream().filter(index -> !index.isVector()).toList();
  }

  public List<TableIndex> vectorIndexes() {
    return globalIndexes.stream().filter(TableIndex::isVector).toList();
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
  public DerivedState configured(long known) {
    return new DerivedState(
        generation, Math.max(configured, known), globalIndexes, streams, expiry, global);
  }

  /// Increments the generation, so that the schema is sent to the partitions even if nothing
  /// changed.
  public DerivedState nextGeneration() {
    return new DerivedState(generation + 1, configured, globalIndexes, streams, expiry, global);
  }

  /// Replaces the streams and increments the generation.
  public DerivedState withStreams(TableStreams next) {
    return new DerivedState(generation + 1, configured, globalIndexes, next, expiry, global);
  }

  /// Forgets the streams that are no longer readable, which does not affect the partitions.
  public DerivedState withoutExpiredStreams(long trustedMillis) {
    return new DerivedState(
        generation,
        configured,
        globalIndexes,
        streams.withoutExpired(trustedMillis),
        expiry,
        global);
  }

  /// Adds or replaces a Kinesis destination, and increments the generation if that affects the
  /// partitions. Any other destination must have ended.
  public DerivedState withDestination(KinesisDestination destination) {
    TableStreams next = streams.withDestination(destination);
    return Objects.equals(next.capture(), streams.capture())
        ? new DerivedState(generation, configured, globalIndexes, next, expiry, global)
        : withStreams(next);
  }

  /// Replaces a stream's tags and policy, which do not affect the partitions.
  public DerivedState withStreamMetadata(String label, ResourceMetadata next) {
    return new DerivedState(
        generation, configured, globalIndexes, streams.withMetadata(label, next), expiry, global);
  }

  /// Replaces or clears the TTL settings and increments the generation.
  public DerivedState withExpiry(@Nullable Expiry next) {
    return new DerivedState(generation + 1, configured, globalIndexes, streams, next, global);
  }

  /// Marks TTL as enabled once the backfill of existing items has finished.
  public DerivedState expiryEnabled() {
    return expiry == null
        ? this
        : new DerivedState(
            generation,
            configured,
            globalIndexes,
            streams,
            expiry.with(Expiry.Status.ENABLED),
            global);
  }

  /// Returns the TTL attribute, or null if TTL is disabled or being disabled.
  public @Nullable String expiryAttribute() {
    return expiry == null || expiry.status() == Expiry.Status.DISABLING ? null : expiry.attribute();
  }

  /// Adds an index and increments the generation.
  public DerivedState plus(TableIndex index) {
    List<TableIndex> all = new ArrayList<>(globalIndexes);
    all.add(index);
    return new DerivedState(generation + 1, configured, all, streams, expiry, global);
  }

  /// Marks an index as being deleted and increments the generation.
  public DerivedState deleting(String index) {
    DerivedState marked = mapIndexes(at -> at.name().equals(index) ? at.deleting() : at);
    return new DerivedState(
        generation + 1, configured, marked.globalIndexes, streams, expiry, global);
  }

  /// Applies a change to every index without incrementing the generation. The change must not
  /// affect the partitions.
  public DerivedState mapIndexes(UnaryOperator<TableIndex> change) {
    return withIndexes(globalIndexes.stream().map(change).toList());
  }

  /// Removes an index whose data has been fully deleted.
  public DerivedState without(long index) {
    return withIndexes(globalIndexes.stream().filter(at -> at.id() != index).toList());
  }

  public @Nullable TableIndex index(String name) {
    return globalIndexes.stream().filter(at -> at.name().equals(name)).findFirst().orElse(null);
  }

  private DerivedState withIndexes(List<TableIndex> indexes) {
    return new DerivedState(generation, configured, indexes, streams, expiry, global);
  }
}
