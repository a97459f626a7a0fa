package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.IndexKeys;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Update;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.TableSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A conditional write to one item. It is plain data, so it can be sent to a leader on another
/// node.
///
/// @param table the item's table
/// @param partition the item's partition key
/// @param sort the item's sort key, or null if the table has none
/// @param condition the bound condition that the existing item must satisfy, or null if
///   unconditional
/// @param change the change to apply
public record ItemWrite(
    TableSchema table,
    AttributeValue partition,
    @Nullable AttributeValue sort,
    @Nullable Condition condition,
    Change change) {
  /// How an item changes.
  public sealed interface Change {
    /// @param item replaces any existing item
    record Put(BinaryItem item) implements Change {}

    record Delete() implements Change {
      public static final Delete INSTANCE = new Delete();
    }

    /// Deletes the item if it has expired according to the partition's TTL settings.
    ///
    /// @param now the current time in epoch seconds
    record Expire(long now) implements Change {}

    /// Only checks the condition and leaves the item unchanged.
    record Check() implements Change {
      public static final Check INSTANCE = new Check();
    }

    /// @param update the bound update expression; a missing item is created from its key
    record Modify(Update update) implements Change {}

    /// A write from another region of a global table. It has no effect if the item has a higher
    /// version.
    ///
    /// @param id see `GlobalDefinition`
    /// @param sender the number of the replica that sent it
    record Replicate(long id, int sender, VersionedItem item) implements Change {}

    /// Gives the current item or its absence a new version, which overwrites the item in all
    /// regions.
    record Rewrite() implements Change {}
  }

  /// Returns an unconditional write to the item that has these key attributes.
  public static ItemWrite of(TableSchema table, BinaryItem key, Change change) {
    KeyAttribute sort = table.keys().sort();
    return new ItemWrite(
        table,
        Objects.requireNonNull(
            key.get(table.keys().partition().name()), "an item has its partition key"),
        sort == null ? null : key.get(sort.name()),
        null,
        change);
  }

  /// Returns the values that identify the item within its table.
  public List<AttributeValue> keyValues() {
    return sort == null ? List.of(partition) : List.of(partition, sort);
  }

  public byte[] storedKey() {
    return StoredKeys.item(table.id(), partition, sort);
  }

  /// Returns the replication group that stores the item.
  public long group() {
    return table.partitioning().count() == 1
        ? table.partitioning().partition(0).group()
        : PartitionKeys.group(table.partitioning(), storedKey());
  }

  /// Returns the encoded size of the item for a put, otherwise 0.
  public int bytes() {
    return switch (change) {
      case Change.Put(var item) -> item.bytes().length;
      case Change.Replicate(_, _, var item) -> item.attributes().bytes().length;
      default -> 0;
    };
  }

  /// Whether the replication of a global table makes this write, not a client.
  public boolean isOfReplication() {
    return change instanceof Change.Replicate || change instanceof Change.Rewrite;
  }

  /// Whether the condition is so expensive to evaluate that it should not block other requests.
  public boolean isCostly(BinaryItem before) {
    return condition != null && condition.isExpensive(before.size());
  }

  /// Returns this write without its condition, for use after the condition has been evaluated.
  public ItemWrite unconditional() {
    return new ItemWrite(table, partition, sort, null, change);
  }

  /// Whether the condition holds for the item, which is null if it does not exist.
  public boolean mayChange(@Nullable BinaryItem before) {
    return condition == null || condition.test(before);
  }

  /// Computes the new item. Has no side effects, so it may be called repeatedly.
  ///
  /// @param before the existing item, or null if there is none
  /// @return the new item, or null for a deletion
  /// @throws dev.evenkeel.data.model.ApiException if the change cannot be applied to the item
  public @Nullable BinaryItem applyTo(@Nullable BinaryItem before) {
    return switch (change) {
      case Change.Put(var item) -> item;
      case Change.Delete _, Change.Expire _ -> null;
      case Change.Check _, Change.Rewrite _ -> before;
      case Change.Replicate(_, _, var item) -> item.isDeleted() ? null : item.attributes();
      case Change.Modify(var update) ->
          before == null ? update.create(keyAttributes()) : update.apply(before);
    };
  }

  /// Validates the new item against the key schemas of all indexes.
  ///
  /// @throws dev.evenkeel.data.model.ApiException a ValidationException with AWS's message
  public void check(BinaryItem after, List<GlobalIndex> globalIndexes) {
    try {
      IndexKeys.check(
          table,
          globalIndexes,
          after,
          change instanceof Change.Modify ? IndexKeys.Origin.UPDATE_RESULT : IndexKeys.Origin.PUT);
    } catch (ApiException ofResult) {
      throw Objects.requireNonNullElse(literalError(globalIndexes), ofResult);
    }
  }

  /// Returns the error for a value in an update that does not fit an index's key, or null.
  ///
  /// AWS reports it before it evaluates the condition. Such an update always fails, so it is enough
  /// to call this after a failure, and a valid write does not pay for the check.
  public @Nullable ApiException literalError(List<GlobalIndex> globalIndexes) {
    if (change instanceof Change.Modify(var update)
        && !(globalIndexes.isEmpty() && table.localIndexes().isEmpty())) {
      try {
        IndexKeys.check(
            table, globalIndexes, BinaryItem.of(update.literals()), IndexKeys.Origin.UPDATE);
      } catch (ApiException error) {
        return error;
      }
    }
    return null;
  }

  public Map<String, AttributeValue> keyAttributes() {
    Map<String, AttributeValue> key = new LinkedHashMap<>();
    key.put(table.keys().partition().name(), partition);
    KeyAttribute sortAttribute = table.keys().sort();
    if (sortAttribute != null && sort != null) {
      key.put(sortAttribute.name(), sort);
    }
    return key;
  }
}
