package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.partiql.BoundStatement;
import dev.evenkeel.data.partiql.ReadPlan;
import dev.evenkeel.frontend.api.item.ItemAccess;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Describes a PartiQL statement for authorization.
record StatementAccess(StatementPreparation preparation) {
  /// @param onFailure the statement's `ReturnValuesOnConditionCheckFailure`, or null
  /// @return nothing if the statement is malformed, in which case it will not run
  Optional<ItemAccess> of(
      String text, List<AttributeValue> parameters, @Nullable String onFailure) {
    BoundStatement statement;
    try {
      statement = BoundStatement.of(text, parameters);
    } catch (ApiException _) {
      return Optional.empty();
    }
    return Optional.of(describe(statement, onFailure).partitionKeys(_ -> partitionKeys(statement)));
  }

  private ItemAccess describe(BoundStatement statement, @Nullable String onFailure) {
    return switch (statement) {
      case BoundStatement.Select select -> {
        @Nullable Projection columns = select.columns().attributes();
        yield new ItemAccess("dynamodb:PartiQLSelect", select.table())
            .index(select.index())
            .read(null, columns == null ? null : () -> columns)
            .attributes(_ -> select.filtered())
            .fullScan(() -> partitionKeys(select).isEmpty());
      }
      case BoundStatement.Insert(var table, var item) ->
          new ItemAccess("dynamodb:PartiQLInsert", table)
              .attributes(_ -> item.toMap().keySet())
              .returns("NONE", onFailure);
      case BoundStatement.Modify(var table, var update, var where, var returning) ->
          new ItemAccess("dynamodb:PartiQLUpdate", table)
              .attributes(_ -> update.topLevelNames())
              .condition(() -> where)
              .returns(returnValues(returning), onFailure);
      case BoundStatement.Delete(var table, var where, var returning) ->
          new ItemAccess("dynamodb:PartiQLDelete", table)
              .condition(() -> where)
              .returns(returnValues(returning), onFailure);
      case BoundStatement.Check(var table, var where) ->
          new ItemAccess("dynamodb:ConditionCheckItem", table)
              .condition(() -> where)
              .returns(null, onFailure);
    };
  }

  private static String returnValues(BoundStatement.@Nullable Returning returning) {
    return returning == null ? "NONE" : returning.name().replace("MODIFIED", "UPDATED");
  }

  /// Takes the keys from the same plan that will run. A scan has none.
  private List<List<AttributeValue>> partitionKeys(BoundStatement statement) {
    if (statement instanceof BoundStatement.Check check) {
      return List.of(List.of(preparation.write(check).get().partition()));
    }
    return switch (preparation.prepare(statement, false)) {
      case PreparedStatement.Write write -> List.of(List.of(write.write().partition()));
      case PreparedStatement.ItemRead read -> List.of(List.of(read.key().partition()));
      case PreparedStatement.Search search ->
          search.plan() instanceof ReadPlan.Ranges plan
              ? plan.ranges().stream().map(range -> List.of(range.keys().partition())).toList()
              : List.of();
    };
  }
}
