package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.schema.TableShapes.KeyElement;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Validates global index definitions, using AWS's error messages.
///
/// @param keys the attribute definitions
/// @param table the table's key schema
/// @param mode the table's billing mode
public record GlobalIndexRules(KeyRules keys, KeySchema table, TableCapacity.BillingMode mode) {
  private static final String INVALID = "One or more parameter values were invalid: ";

  /// Placeholder until the index is assigned an ID; see [#numbered].
  private static final long NO_ID = 0;

  /// Validates and returns the global indexes of a new table.
  ///
  /// @param requested null if the request specifies none
  /// @param local the table's local indexes
  public List<TableIndex> ofNewTable(
      @Nullable List<GlobalIndexShape.IndexSpec> requested, List<LocalIndex> local) {
    if (requested == null) {
      return List.of();
    }
    if (requested.isEmpty()) {
      throw ApiException.validation(INVALID + "List of GlobalSecondaryIndexes is empty");
    }
    List<TableIndex> indexes = new ArrayList<>();
    for (GlobalIndexShape.IndexSpec given : requested) {
      boolean known =
          local.stream().anyMatch(index -> index.name().equals(given.name()))
              || indexes.stream().anyMatch(index -> index.name().equals(given.name()));
      GlobalIndex definition = definition(given);
      TableCapacity capacity = capacityOfNew(given, mode);
      if (known) {
        throw ApiException.validation(INVALID + "Duplicate index name: " + given.name());
      }
      indexes.add(TableIndex.creating(definition, capacity));
    }
    if (indexes.size() > Limits.GLOBAL_INDEXES_MAX) {
      throw ApiException.validation(
          INVALID
              + "GlobalSecondaryIndex count exceeds the per-table limit of "
              + Limits.GLOBAL_INDEXES_MAX);
    }
    return indexes;
  }

  /// Validates and returns an index to add to an existing table.
  TableIndex added(GlobalIndexShape.IndexSpec given) {
    return TableIndex.creating(definition(given), capacityOfAdded(given));
  }

  /// Returns the index with its ID and partition count assigned.
  public static TableIndex numbered(TableIndex index, long id, int partitions) {
    return TableIndex.creating(index.definition().numbered(id, partitions), index.capacity());
  }

  private GlobalIndex definition(GlobalIndexShape.IndexSpec given) {
    List<Members> elements = given.keys();
    keys.checkDefined(elements);
    List<KeyAttribute> partition = new ArrayList<>();
    List<KeyAttribute> sort = new ArrayList<>();
    if (!elements.getFirst().need(KeyElement.TYPE).equals("HASH")) {
      throw ApiException.validation(
          "Invalid KeySchema: The first KeySchemaElement is not a HASH key type");
    }
    for (Members element : elements) {
      boolean hash = element.need(KeyElement.TYPE).equals("HASH");
      if (hash && !sort.isEmpty()) {
        throw ApiException.validation(
            INVALID + "All HASH key attributes must precede RANGE key attributes in the KeySchema");
      }
      (hash ? partition : sort).add(keys.definition(element));
    }
    KeyRules.checkDistinct(elements);
    checkCount(partition, "HASH");
    checkCount(sort, "RANGE");
    Members projection =
        Objects.requireNonNull(given.projection(), "a new index must have a projection");
    return new GlobalIndex(
        given.name(),
        NO_ID,
        new GlobalIndex.Keys(partition, sort, table),
        ProjectionRules.type(projection),
        ProjectionRules.attributes(projection));
  }

  private static void checkCount(List<KeyAttribute> attributes, String type) {
    if (attributes.size() > Limits.GLOBAL_INDEX_KEY_ATTRIBUTES_MAX) {
      throw ApiException.validation(
          INVALID
              + "The KeySchema exceeds the maximum allowed number of "
              + type
              + " key attributes");
    }
  }

  /// Returns the capacity of an index that is created together with its table.
  static TableCapacity capacityOfNew(
      GlobalIndexShape.IndexSpec given, TableCapacity.BillingMode mode) {
    boolean onDemand = mode == TableCapacity.BillingMode.PAY_PER_REQUEST;
    if (onDemand && given.provisioned() != null) {
      throw ApiException.validation(
          INVALID
              + "ProvisionedThroughput should not be specified for index: "
              + given.name()
              + " when BillingMode is PAY_PER_REQUEST");
    }
    if (!onDemand && given.provisioned() == null) {
      throw ApiException.validation(
          INVALID + "ProvisionedThroughput is not specified for index: " + given.name());
    }
    return given.capacity(mode.name()).created();
  }

  private TableCapacity capacityOfAdded(GlobalIndexShape.IndexSpec given) {
    checkAgainstMode(given);
    if (!onDemand() && given.provisioned() == null) {
      throw ApiException.validation(
          INVALID
              + "Both ReadCapacityUnits and WriteCapacityUnits must be specified for index: "
              + given.name());
    }
    return given.capacity(mode.name()).created();
  }

  /// Returns an index's capacity after an update, given the table's resulting billing mode.
  ///
  /// @param given null if the request does not mention the index
  TableCapacity changed(TableIndex index, GlobalIndexShape.@Nullable IndexSpec given) {
    boolean switched = index.capacity().mode() != mode;
    if (given == null) {
      if (switched && !onDemand()) {
        throw missing(index.name());
      }
      return new CapacityRules("index " + index.name(), mode.name(), null, null, null)
          .changed(index.capacity());
    }
    if (switched && !onDemand() && given.provisioned() == null) {
      throw missing(index.name());
    }
    CapacityRules capacity = given.capacity(mode.name());
    if (onDemand()
        && !switched
        && (given.provisioned() != null
            || (capacity.maximum() == null && capacity.warm() == null))) {
      throw ApiException.validation(
          INVALID
              + "The only Updates for index: "
              + index.name()
              + " when TableThroughputMode is PAY_PER_REQUEST can be to OnDemandThroughput,"
              + " WarmThroughput");
    }
    checkAgainstMode(given);
    return capacity.changed(index.capacity());
  }

  private void checkAgainstMode(GlobalIndexShape.IndexSpec given) {
    if (onDemand() && given.provisioned() != null) {
      throw ApiException.validation(
          INVALID
              + "Neither ReadCapacityUnits nor WriteCapacityUnits can be specified for index: "
              + given.name()
              + " when BillingMode is PAY_PER_REQUEST");
    }
  }

  private static ApiException missing(String index) {
    return ApiException.validation(
        INVALID + "ProvisionedThroughput must be specified for index: " + index);
  }

  private boolean onDemand() {
    return mode == TableCapacity.BillingMode.PAY_PER_REQUEST;
  }

  /// Returns the names of the indexes' own key attributes.
  static List<String> used(List<TableIndex> indexes) {
    return indexes.stream()
        .flatMap(index -> index.definition().definitions().stream())
        .map(KeyAttribute::name)
        .toList();
  }
}
