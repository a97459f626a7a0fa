package dev.evenkeel.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// All that is known of a table: the catalogue's entry, of which requests and descriptions are
/// served.
///
/// ```
///           partition made            capacity changed
/// CREATING ───────────────▶ ACTIVE ◀──────────────────▶ UPDATING
///                             │
///                             ▼  asked to delete
///                          DELETING ──▶ gone
/// ```
///
/// @param identity what never changes
/// @param definitions the attributes of all keys, in the order in which the caller defined them
/// @param settings what UpdateTable changes
/// @param derivation global indexes, stream, expiry
/// @param tags by key
/// @param policy its resource policy, or null
/// @param status where it is in its life
/// @param restoration where its items come from while it is being restored, else null
public record Table(
    Identity identity,
    List<KeySchema.KeyAttribute> definitions,
    TableSettings settings,
    Derivation derivation,
    SortedMap<String, String> tags,
    @Nullable ResourcePolicy policy,
    Status status,
    @Nullable Restoration restoration) {
  /// The life of a table; `name()` is the wire's word.
  public enum Status {
    CREATING,
    ACTIVE,
    UPDATING,
    DELETING
  }

  /// What a table is born with.
  ///
  /// @param schema its number, name, keys and local indexes
  /// @param uuid the TableId of the API
  /// @param arn the name that is unique over regions and accounts
  /// @param createdMillis wall-clock milliseconds since 1970
  public record Identity(TableSchema schema, String uuid, String arn, long createdMillis) {}

  /// One that begins empty, or is there.
  public Table(
      Identity identity,
      List<KeySchema.KeyAttribute> definitions,
      TableSettings settings,
      Derivation derivation,
      SortedMap<String, String> tags,
      @Nullable ResourcePolicy policy,
      Status status) {
    this(identity, definitions, settings, derivation, tags, policy, status, null);
  }

  public Table {
    definitions = List.copyOf(definitions);
    tags = Collections.unmodifiableSortedMap(new TreeMap<>(tags));
  }

  public TableSchema schema() {
    return identity.schema();
  }

  /// Unique for ever, also after the table is gone.
  public long id() {
    return identity.schema().id();
  }

  public String name() {
    return identity.schema().name();
  }

  public String arn() {
    return identity.arn();
  }

  /// The ARN of an index of this table.
  public String indexArn(String index) {
    return arn() + "/index/" + index;
  }

  /// Whether items can be read and written.
  public boolean servesItems() {
    return status == Status.ACTIVE || status == Status.UPDATING;
  }

  /// With the table, or one of its global indexes, divided otherwise.
  ///
  /// @param number of the one that is changed
  public Table divided(long number, UnaryOperator<Partitioning> change) {
    if (number != id()) {
      return withDerivation(derivation ->
          derivation.each(index -> index.id() == number ? index.divided(change) : index));
    }
    TableSchema schema = schema().with(change.apply(schema().partitioning()));
    Identity next = new Identity(schema, identity.uuid, identity.arn, identity.createdMillis);
    return new Table(next, definitions, settings, derivation, tags, policy, status, restoration);
  }

  /// How the table and its global indexes are divided.
  public List<Partitioning> partitionings() {
    List<Partitioning> all = new ArrayList<>();
    all.add(schema().partitioning());
    derivation.globalIndexes().forEach(index -> all.add(index.definition().partitioning()));
    return all;
  }

  public Table with(Status next) {
    return new Table(identity, definitions, settings, derivation, tags, policy, next, restoration);
  }

  public Table withSettings(UnaryOperator<TableSettings> change) {
    return new Table(
        identity,
        definitions,
        change.apply(settings),
        derivation,
        tags,
        policy,
        status,
        restoration);
  }

  public Table withDerivation(UnaryOperator<Derivation> change) {
    return new Table(
        identity,
        definitions,
        settings,
        change.apply(derivation),
        tags,
        policy,
        status,
        restoration);
  }

  public Table withDefinitions(List<KeySchema.KeyAttribute> next) {
    return new Table(identity, next, settings, derivation, tags, policy, status, restoration);
  }

  /// Without definitions of attributes that are part of no key any more.
  public Table withOnlyUsedDefinitions() {
    Set<String> used = new HashSet<>();
    schema().keys().attributes().forEach(key -> used.add(key.name()));
    schema().indexKeys().forEach(keys -> keys.attributes().forEach(key -> used.add(key.name())));
    for (TableIndex index : derivation.globalIndexes()) {
      index.definition().keys().own().forEach(key -> used.add(key.name()));
    }
    return withDefinitions(definitions.stream().filter(key -> used.contains(key.name())).toList());
  }

  public Table withRestoration(@Nullable Restoration next) {
    return new Table(identity, definitions, settings, derivation, tags, policy, status, next);
  }

  /// What its partitions are told of indexes, stream and expiry.
  public PartitionSchema partitionSchema() {
    return derivation.schema();
  }

  public Table withTags(SortedMap<String, String> next) {
    return new Table(
        identity, definitions, settings, derivation, next, policy, status, restoration);
  }

  public Table withPolicy(@Nullable ResourcePolicy next) {
    return new Table(identity, definitions, settings, derivation, tags, next, status, restoration);
  }

  /// Whether it is being restored and lacks items: its groups may have no leaders yet.
  public boolean isLoading() {
    return restoration != null && restoration.phase() == Restoration.Phase.LOADING;
  }
}
