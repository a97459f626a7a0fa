package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.expression.KeyAttributes;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Partition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Selects the items and attributes of an export.
public final class ExportFilter {
  private final List<Condition> conditions = new ArrayList<>();
  private final @Nullable Projection projection;
  private final @Nullable AttributeValue partitionKey;

  /// @throws ApiException a ValidationException if an expression is invalid for the table
  public ExportFilter(Transfer.Filter filter, KeySchema keys) {
    Expressions expressions = new Expressions();
    ExpressionScope scope =
        ExpressionScope.ofRequest(
            filter.names().isEmpty() ? null : filter.names(),
            filter.values().count() == 0 ? null : filter.values());
    @Nullable String keyCondition = filter.keyCondition();
    this.partitionKey =
        keyCondition == null
            ? null
            : expressions.keyCondition(keyCondition, scope).on(keys).partition();
    if (keyCondition != null) {
      conditions.add(expressions.filter(keyCondition, scope));
    }
    if (filter.condition() != null) {
      conditions.add(expressions.filter(filter.condition(), scope));
    }
    if (keyCondition != null && filter.condition() != null) {
      KeyAttributes.rejectInFilter(conditions.getLast(), keys);
    }
    this.projection =
        filter.projection() == null ? null : expressions.projection(filter.projection(), scope);
    scope.checkAllUsed();
  }

  /// Whether a partition may have items that the filter selects.
  boolean mayMatch(Partition partition) {
    return partitionKey == null
        || PartitionKeys.intersects(
            StoredKeys.collection(partition.table(), partitionKey), partition);
  }

  /// Returns the selected attributes, or null if the item is absent or not selected.
  @Nullable BinaryItem apply(@Nullable BinaryItem item) {
    for (Condition condition : conditions) {
      if (item != null && !condition.test(item)) {
        return null;
      }
    }
    return item == null || projection == null ? item : projection.apply(item);
  }
}
