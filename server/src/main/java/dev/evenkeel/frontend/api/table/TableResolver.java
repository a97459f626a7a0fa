package dev.evenkeel.frontend.api.table;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Arns;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Resolves the tables named in control-plane requests, by name or ARN. Tag and policy requests
/// accept only ARNs. Invalid names and ARNs are rejected as on AWS.
///
/// @param tablesMax the table quota
public record TableResolver(Catalogue catalogue, Arns arns, Supplier<Integer> tablesMax) {
  /// @throws ApiException a ResourceNotFoundException if the table does not exist
  public Table named(String nameOrArn) {
    return catalogue.named(arns.tableName(nameOrArn));
  }

  public @Nullable Table find(String nameOrArn) {
    return catalogue.find(arns.tableName(nameOrArn));
  }

  /// @throws ApiException a LimitExceededException if the table quota has been reached
  public void checkTableQuota() {
    int limit = tablesMax.get();
    if (catalogue.tableCount() >= limit) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "Subscriber limit exceeded: There is a limit of " + limit + " tables per subscriber");
    }
  }

  /// See [Catalogue#change]. A table that is being deleted counts as not found, because its
  /// deletion has already decided from its settings what to keep.
  public Table change(String nameOrArn, UnaryOperator<Table> change) {
    return catalogue.change(
        arns.tableName(nameOrArn),
        table -> {
          Table next = change.apply(table);
          if (table.status() == Table.Status.DELETING) {
            throw Catalogue.notFound(table.name());
          }
          return next;
        });
  }
}
