package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Matches attribute ranges against a key schema. The partition key requires an equality, the sort
/// key accepts any range, and no other attribute is allowed.
final class KeyRanges {
  private static final String NOT_SUPPORTED = "Query key condition not supported";
  private static final String INVALID = "One or more parameter values were invalid: ";

  private KeyRanges() {}

  static KeyCondition match(SequencedMap<String, SortRange> ranges, KeySchema keys) {
    if (ranges.size() > keys.size()) {
      throw tooManyConditions(ranges.size(), keys.size());
    }
    SortRange partition = range(ranges, keys.partition());
    checkTypes(partition, keys.partition());
    @Nullable SortRange sort = null;
    KeySchema.@Nullable KeyAttribute sortKey = keys.sort();
    if (sortKey != null && ranges.size() == 2) {
      sort = range(ranges, sortKey);
      checkTypes(sort, sortKey);
    }
    if (partition.operator() != SortRange.Operator.EQ) {
      throw ApiException.validation(NOT_SUPPORTED);
    }
    checkPartitionSize(partition.operand());
    if (sort != null) {
      checkSortSize(List.of(sort));
    }
    return new KeyCondition(partition.operand(), sort);
  }

  static IndexCondition match(SequencedMap<String, SortRange> ranges, GlobalIndex.Keys keys) {
    if (keys.partition().size() == 1 && keys.sort().size() <= 1) {
      KeySchema.@Nullable KeyAttribute sort = keys.sort().isEmpty() ? null : keys.sort().getFirst();
      KeyCondition one = match(ranges, new KeySchema(keys.partition().getFirst(), sort));
      SortRange sorted = one.sort();
      return new IndexCondition(
          List.of(one.partition()), sorted == null ? List.of() : List.of(sorted));
    }
    int attributes = keys.partition().size() + keys.sort().size();
    if (ranges.size() > attributes) {
      throw tooManyConditions(ranges.size(), attributes);
    }
    List<AttributeValue> partition = new ArrayList<>();
    for (SortRange range : equalities(ranges, keys.partition())) {
      partition.add(range.operand());
    }
    partition.forEach(KeyRanges::checkPartitionSize);
    if (bytes(partition) > Limits.PARTITION_KEY_BYTES_MAX) {
      throw ApiException.validation(
          INVALID
              + "Aggregated size of all hash keys has exceeded the size limit of "
              + Limits.PARTITION_KEY_BYTES_MAX
              + " bytes");
    }
    return new IndexCondition(partition, sort(ranges, keys));
  }

  private static ApiException tooManyConditions(int conditions, int attributes) {
    return ApiException.validation(
        "The number of query conditions ("
            + conditions
            + ") exceeds the number of key attributes defined in the schema ("
            + attributes
            + ")");
  }

  private static List<SortRange> equalities(
      SequencedMap<String, SortRange> ranges, List<KeyAttribute> attributes) {
    List<String> missing = withoutEquality(ranges, attributes);
    if (!missing.isEmpty()) {
      throw ApiException.validation(
          "HASH key attributes "
              + String.join(", ", missing)
              + " must have equality conditions specified in the query");
    }
    return attributes.stream().map(attribute -> typed(ranges, attribute)).toList();
  }

  /// Sort key attributes must be used from left to right without gaps. Only the last condition may
  /// be an inequality.
  private static List<SortRange> sort(
      SequencedMap<String, SortRange> ranges, GlobalIndex.Keys keys) {
    int count = ranges.size() - keys.partition().size();
    List<KeyAttribute> named =
        keys.sort().stream().filter(attribute -> ranges.containsKey(attribute.name())).toList();
    if (named.isEmpty() && count == 0) {
      return List.of();
    }
    if (named.size() < count) {
      throw ApiException.validation(NOT_SUPPORTED);
    }
    KeyAttribute last = named.getLast();
    List<KeyAttribute> before = keys.sort().subList(0, keys.sort().indexOf(last));
    List<String> missing = withoutEquality(ranges, before);
    if (!missing.isEmpty()) {
      throw ApiException.validation(
          "RANGE key attributes "
              + String.join(", ", missing)
              + " must have equality conditions specified in the query because a condition is"
              + " present on key attribute "
              + last.name());
    }
    List<SortRange> sort = named.stream().map(attribute -> typed(ranges, attribute)).toList();
    checkSortSize(sort);
    return sort;
  }

  private static List<String> withoutEquality(
      SequencedMap<String, SortRange> ranges, List<KeyAttribute> attributes) {
    return attributes.stream()
        .map(KeyAttribute::name)
        .filter(name -> {
          @Nullable SortRange range = ranges.get(name);
          return range == null || range.operator() != SortRange.Operator.EQ;
        })
        .toList();
  }

  private static SortRange typed(SequencedMap<String, SortRange> ranges, KeyAttribute attribute) {
    SortRange range = range(ranges, attribute);
    checkTypes(range, attribute);
    return range;
  }

  private static void checkPartitionSize(AttributeValue value) {
    if (KeyAttribute.bytes(value) > Limits.PARTITION_KEY_BYTES_MAX) {
      throw ApiException.validation(
          INVALID
              + "Size of hashkey has exceeded the maximum size limit of"
              + Limits.PARTITION_KEY_BYTES_MAX
              + " bytes");
    }
  }

  /// Rejects values whose combined size exceeds the sort key limit.
  private static void checkSortSize(List<SortRange> sort) {
    List<AttributeValue> lower = sort.stream().map(SortRange::operand).toList();
    @Nullable AttributeValue upper = sort.getLast().upper();
    if (bytes(lower) > Limits.SORT_KEY_BYTES_MAX
        || (upper != null && KeyAttribute.bytes(upper) > Limits.SORT_KEY_BYTES_MAX)) {
      throw ApiException.validation(
          INVALID
              + "Aggregated size of all range keys has exceeded the size limit of "
              + Limits.SORT_KEY_BYTES_MAX
              + " bytes");
    }
  }

  private static int bytes(List<AttributeValue> values) {
    return values.stream().mapToInt(KeyAttribute::bytes).sum();
  }

  private static SortRange range(SequencedMap<String, SortRange> ranges, KeyAttribute attribute) {
    @Nullable SortRange range = ranges.get(attribute.name());
    if (range == null) {
      throw ApiException.validation(
          "Query condition missed key schema element: " + attribute.name());
    }
    return range;
  }

  private static void checkTypes(SortRange range, KeyAttribute attribute) {
    checkType(range.operand(), attribute);
    if (range.upper() != null) {
      checkType(range.upper(), attribute);
    }
  }

  private static void checkType(AttributeValue value, KeyAttribute attribute) {
    if (value.type() != attribute.type()) {
      throw ApiException.validation(
          INVALID + "Condition parameter type does not match schema type");
    }
    boolean empty =
        switch (value) {
          case AttributeValue.S(String text) -> text.isEmpty();
          case AttributeValue.B bytes -> bytes.value().length() == 0;
          default -> false;
        };
    if (empty) {
      throw ApiException.validation(
          "One or more parameter values are not valid. The AttributeValue for a key attribute"
              + " cannot contain an empty "
              + (value.type() == AttributeValue.Type.S ? "string" : "binary")
              + " value. Key: "
              + attribute.name());
    }
  }
}
