package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.partiql.Columns;
import dev.evenkeel.data.partiql.ReadPlan;
import dev.evenkeel.frontend.api.item.ItemKeys;
import dev.evenkeel.frontend.api.item.SearchRange;
import dev.evenkeel.frontend.api.item.WriteResponse;
import org.jspecify.annotations.Nullable;

/// A statement translated into the equivalent PutItem, UpdateItem, DeleteItem, GetItem, Query or
/// Scan request.
sealed interface PreparedStatement {
  /// Returns the table name as written in the statement.
  String tableName();

  /// Returns the error for an INSERT of a key that already exists.
  static ApiException duplicateItem() {
    return ApiException.of(
        ApiException.Kind.DUPLICATE_ITEM, "Duplicate primary key exists in table");
  }

  /// @param insert whether this is an INSERT, for which a failed condition means that the item
  ///   already exists
  /// @param returned selects the attributes that the statement returns
  record Write(String tableName, ItemWrite write, boolean insert, WriteResponse.Attributes returned)
      implements PreparedStatement {
    /// @param onFailure the request's ReturnValuesOnConditionCheckFailure
    /// @throws ApiException for any outcome other than `Applied`
    WriteOutcome.Applied applied(WriteOutcome outcome, @Nullable String onFailure) {
      if (insert && outcome instanceof WriteOutcome.ConditionFailed) {
        throw duplicateItem();
      }
      return WriteResponse.applied(outcome, onFailure);
    }

    /// Returns the attributes for the response, or null if there are none.
    @Nullable BinaryItem returned(WriteOutcome.Applied applied) {
      @Nullable BinaryItem item = returned.of(applied);
      return item == null || item.count() == 0 ? null : item;
    }
  }

  /// A read of one item by key.
  record ItemRead(String tableName, TableSchema table, ItemKeys.Key key, Columns columns)
      implements PreparedStatement {}

  /// A paginated read.
  ///
  /// @param range the table or index to read
  record Search(
      String tableName, TableSchema table, SearchRange range, ReadPlan plan, Columns columns)
      implements PreparedStatement {}
}
