package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.AttributeValue;
import java.util.List;

/// The key values that a query on a global index selects. Their types match the index's key schema.
///
/// @param partition one value for each partition key attribute
/// @param sort ranges for the leading sort key attributes; all but the last must be equalities
public record IndexCondition(List<AttributeValue> partition, List<SortRange> sort) {
  public IndexCondition {
    partition = List.copyOf(partition);
    sort = List.copyOf(sort);
  }
}
