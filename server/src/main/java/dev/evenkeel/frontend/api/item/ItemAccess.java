package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.policy.ConditionKey;
import dev.evenkeel.frontend.policy.Context;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Describes a request for items in terms of DynamoDB's condition keys. Partition keys and
/// attribute names are derived only if a policy refers to them. Not thread-safe.
///
/// Source: [Condition
/// keys](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/specifying-conditions.html)
public final class ItemAccess {
  private final String action;
  private final String tableName;
  private @Nullable String index;
  private Function<Table, List<List<AttributeValue>>> partitionKeys = _ -> List.of();
  private final List<Function<Table, Collection<String>>> attributes = new ArrayList<>(2);
  private @Nullable String select;
  private @Nullable String returnValues;
  private boolean returnsItemOnFailure;
  private String consumedCapacity = "NONE";
  private @Nullable String enclosingOperation;
  private @Nullable BooleanSupplier isFullScan;

  public ItemAccess(String action, String tableName) {
    this.action = action;
    this.tableName = tableName;
  }

  public ItemAccess index(@Nullable String name) {
    index = name;
    return this;
  }

  /// @param source returns the partition keys that the request uses, each as a list with one value
  ///   for each of its attributes
  public ItemAccess partitionKeys(Function<Table, List<List<AttributeValue>>> source) {
    partitionKeys = source;
    return this;
  }

  /// Takes the partition keys and attribute names from whole items or from their keys.
  public ItemAccess items(Supplier<List<BinaryItem>> items) {
    partitionKeys =
        table -> {
          List<List<AttributeValue>> keys = new ArrayList<>(1);
          for (BinaryItem item : items.get()) {
            @Nullable AttributeValue key = item.get(table.schema().keys().partition().name());
            if (key != null) {
              keys.add(List.of(key));
            }
          }
          return keys;
        };
    return attributes(
        _ -> items.get().stream().flatMap(item -> item.toMap().keySet().stream()).toList());
  }

  /// Adds top-level attribute names. The table's key attributes are always included.
  public ItemAccess attributes(Function<Table, Collection<String>> source) {
    attributes.add(source);
    return this;
  }

  public ItemAccess condition(Supplier<@Nullable Condition> source) {
    return attributes(
        _ -> Optional.ofNullable(source.get()).map(Condition::attributes).orElse(Set.of()));
  }

  /// Describes a read. Call after [#index].
  ///
  /// @param given the request's `Select`, or null
  /// @param projection null if the request has none
  public ItemAccess read(
      @Nullable String given, @Nullable Supplier<@Nullable Projection> projection) {
    if (projection == null) {
      select =
          given != null ? given : index == null ? "ALL_ATTRIBUTES" : "ALL_PROJECTED_ATTRIBUTES";
      return this;
    }
    select = given != null ? given : "SPECIFIC_ATTRIBUTES";
    return attributes(_ -> Objects.requireNonNull(projection.get()).topLevelNames());
  }

  /// @param given the request's `ReturnValues`, or null if its action has none
  /// @param onFailure the request's `ReturnValuesOnConditionCheckFailure`, or null
  public ItemAccess returns(@Nullable String given, @Nullable String onFailure) {
    returnValues = given;
    returnsItemOnFailure = "ALL_OLD".equals(onFailure);
    return this;
  }

  public ItemAccess consumedCapacity(@Nullable String given) {
    consumedCapacity = Objects.requireNonNullElse(given, "NONE");
    return this;
  }

  public ItemAccess within(@Nullable String transaction) {
    enclosingOperation = transaction;
    return this;
  }

  public ItemAccess fullScan(BooleanSupplier source) {
    isFullScan = source;
    return this;
  }

  public void declare(Needs needs) {
    needs.table(action, tableName, index, Keys::new);
    if (returnsItemOnFailure) {
      // Otherwise a failing condition would get around a policy that restricts ReturnValues.
      returnValues = "ALL_OLD";
      needs.table(action, tableName, index, Keys::new);
    }
  }

  /// Returns a key value as policies spell it. Any other value makes the request invalid.
  private static String text(AttributeValue value) {
    return switch (value) {
      case AttributeValue.S(var text) -> text;
      case AttributeValue.N(var number) -> number.stripTrailingZeros().toPlainString();
      case AttributeValue.B(var bytes) -> Base64.getEncoder().encodeToString(bytes.array());
      default -> "";
    };
  }

  private final class Keys implements Context {
    private final Context rest;
    private final @Nullable Table table;
    private @Nullable List<List<AttributeValue>> keys;
    private @Nullable Set<String> names;

    Keys(Context rest, @Nullable Table table) {
      this.rest = rest;
      this.table = table;
    }

    @Override
    public Collection<String> values(ConditionKey key) {
      return switch (key.kind()) {
        case LEADING_KEYS, FIRST_PARTITION_KEYS -> keyValues(0);
        case SECOND_PARTITION_KEYS -> keyValues(1);
        case THIRD_PARTITION_KEYS -> keyValues(2);
        case FOURTH_PARTITION_KEYS -> keyValues(3);
        case ATTRIBUTES -> names();
        case SELECT -> optional(select);
        case RETURN_VALUES -> optional(returnValues);
        case RETURN_CONSUMED_CAPACITY -> List.of(consumedCapacity);
        case ENCLOSING_OPERATION -> optional(enclosingOperation);
        case FULL_TABLE_SCAN ->
            isFullScan == null ? List.of() : List.of(Boolean.toString(isFullScan.getAsBoolean()));
        default -> rest.values(key);
      };
    }

    private List<String> keyValues(int position) {
      if (keys == null) {
        keys = partitionKeys.apply(table());
      }
      List<String> values = new ArrayList<>(keys.size());
      for (List<AttributeValue> key : keys) {
        if (position < key.size()) {
          values.add(text(key.get(position)));
        }
      }
      return values;
    }

    private Set<String> names() {
      if (names == null) {
        Set<String> all = new LinkedHashSet<>();
        table().schema().keys().attributes().forEach(each -> all.add(each.name()));
        attributes.forEach(source -> all.addAll(source.apply(table())));
        names = all;
      }
      return names;
    }

    /// Without the table, the keys are unknown rather than absent. The request must not run,
    /// because the table could appear in the catalogue's view before it does.
    private Table table() {
      if (table == null) {
        throw ApiException.resourceNotFound();
      }
      return table;
    }

    private static List<String> optional(@Nullable String value) {
      return value == null ? List.of() : List.of(value);
    }
  }
}
