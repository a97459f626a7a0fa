package dev.evenkeel.data.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A table's catalogue entry, which is used to serve requests and describe the table.
///
/// ```
///          partition created          capacity changed
/// CREATING ─────────────────▶ ACTIVE ◀──────────────────▶ UPDATING
///                               │
///                               ▼  deletion requested
///                            DELETING ──▶ deleted
/// ```
///
/// @param identity the properties that never change
/// @param definitions the attributes of all keys, in the order the client defined them
/// @param settings the properties that UpdateTable changes
/// @param derivedState the global indexes, streams and TTL settings
/// @param tags the tags by key
/// @param policy the resource policy, or null
/// @param status the lifecycle state
/// @param restoreState the state of the restore in progress, or null
public record Table(
    Identity identity,
    List<KeySchema.KeyAttribute> definitions,
    TableSettings settings,
    DerivedState derivedState,
    SortedMap<String, String> tags,
    @Nullable ResourcePolicy policy,
    Status status,
    @Nullable RestoreState restoreState) {
  /// The lifecycle states of a table. `name()` is the value used in the API.
  public enum Status {
    CREATING,
    ACTIVE,
    UPDATING,
    DELETING
  }

  /// The properties that are fixed when a table is created.
  ///
  /// @param schema the ID, name, keys and local indexes
  /// @param uuid the TableId in the API
  /// @param arn the ARN, which is unique across regions and accounts
  /// @param createdMillis the creation time in epoch milliseconds
  public record Identity(TableSchema schema, String uuid, String arn, long createdMillis) {}

  /// Creates a table that is not being restored.
  public Table(
      Identity identity,
      List<KeySchema.KeyAttribute> definitions,
      TableSettings settings,
      DerivedState derivedState,
      SortedMap<String, String> tags,
      @Nullable ResourcePolicy policy,
      Status status) {
    this(identity, definitions, settings, derivedState, tags, policy, status, null);
  }

  public Table {
    definitions = List.copyOf(definitions);
    tags = Collections.unmodifiableSortedMap(new TreeMap<>(tags));
  }

  public TableSchema schema() {
    return identity.schema();
  }

  /// Returns the table ID, which is never reused, even after the table is deleted.
  public long id() {
    return identity.schema().id();
  }

  public String name() {
    return identity.schema().name();
  }

  public String arn() {
    return identity.arn();
  }

  /// Whether this is an [InternalTable].
  public boolean isInternal() {
    return identity.uuid.startsWith(InternalTable.UUID_PREFIX) && InternalTable.isName(name());
  }

  /// Returns the ARN of one of this table's indexes.
  public String indexArn(String index) {
    return arn() + "/index/" + index;
  }

  /// Whether items can be read and written.
  public boolean servesItems() {
    return status == Status.ACTIVE || status == Status.UPDATING;
  }

  /// Whether clients can use the items. A replica that is being filled or deleted serves them only
  /// internally.
  public boolean servesClients() {
    return visibleStatus() == Status.ACTIVE || visibleStatus() == Status.UPDATING;
  }

  /// Returns the status that clients see, which includes changes of a global table.
  public Status visibleStatus() {
    @Nullable GlobalTable global = derivedState.global();
    Status ofReplica =
        global == null || !servesItems() ? Status.ACTIVE : global.status(global.self());
    return ofReplica == Status.ACTIVE ? status : ofReplica;
  }

  /// Returns the table's state as a replica, or null if the table is regional.
  public @Nullable GlobalTable global() {
    @Nullable GlobalTable global = derivedState.global();
    return global == null || global.isRegional() ? null : global;
  }

  public Table withGlobal(@Nullable GlobalTable next) {
    return withDerivedState(before -> before.withGlobal(next));
  }

  /// Returns a copy in which the partitioning of the table or of one global index is changed.
  ///
  /// @param number the ID of the table or index to change
  public Table withPartitioning(long number, UnaryOperator<Partitioning> change) {
    if (number != id()) {
      return withDerivedState(derivedState ->
          derivedState.mapIndexes(
              index -> index.id() == number ? index.withPartitioning(change) : index));
    }
    TableSchema schema = schema().with(change.apply(schema().partitioning()));
    Identity next = new Identity(schema, identity.uuid, identity.arn, identity.createdMillis);
    return new Table(next, definitions, settings, derivedState, tags, policy, status, restoreState);
  }

  /// Returns the partitionings of the table and its global indexes.
  public List<Partitioning> partitionings() {
    List<Partitioning> all = new ArrayList<>();
    all.add(schema().partitioning());
    derivedState.globalIndexes().forEach(index -> all.add(index.definition().partitioning()));
    return all;
  }

  public Table with(Status next) {
    return new Table(
        identity, definitions, settings, derivedState, tags, policy, next, restoreState);
  }

  public Table withSettings(UnaryOperator<TableSettings> change) {
    return new Table(
        identity,
        definitions,
        change.apply(settings),
        derivedState,
        tags,
        policy,
        status,
        restoreState);
  }

  public Table withDerivedState(UnaryOperator<DerivedState> change) {
    return new Table(
        identity,
        definitions,
        settings,
        change.apply(derivedState),
        tags,
        policy,
        status,
        restoreState);
  }

  public Table withDefinitions(List<KeySchema.KeyAttribute> next) {
    return new Table(identity, next, settings, derivedState, tags, policy, status, restoreState);
  }

  /// Returns a copy without the definitions of attributes that are no longer part of any key.
  public Table withOnlyUsedDefinitions() {
    Set<String> used = new HashSet<>();
    schema().keys().attributes().forEach(key -> used.add(key.name()));
    schema().indexKeys().forEach(keys -> keys.attributes().forEach(key -> used.add(key.name())));
    for (TableIndex index : derivedState.globalIndexes()) {
      index.definition().definitions().forEach(key -> used.add(key.name()));
    }
    return withDefinitions(definitions.stream().filter(key -> used.contains(key.name())).toList());
  }

  public Table withRestoreState(@Nullable RestoreState next) {
    return new Table(identity, definitions, settings, derivedState, tags, policy, status, next);
  }

  /// Returns the index, stream and TTL settings to send to the table's partitions.
  public PartitionSchema partitionSchema() {
    return derivedState.schema();
  }

  public Table withTags(SortedMap<String, String> next) {
    return new Table(
        identity, definitions, settings, derivedState, next, policy, status, restoreState);
  }

  public Table withPolicy(@Nullable ResourcePolicy next) {
    return new Table(
        identity, definitions, settings, derivedState, tags, next, status, restoreState);
  }

  /// Returns this table with its restore canceled and its deletion started.
  public Table withRestoreAbandoned() {
    return withRestoreState(null)
        .withSettings(current -> current.withRecovery(null))
        .with(Status.DELETING);
  }

  /// Whether a restore is still loading items. If so, the table's groups may not have leaders yet.
  public boolean isLoading() {
    return restoreState != null && restoreState.phase() == RestoreState.Phase.LOADING;
  }
}
