package dev.evenkeel.data.partiql;

import dev.evenkeel.data.expression.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The syntax tree of a statement; see also [Term].
sealed interface Statement {
  /// @param columns the select list; empty for `*`
  /// @param where null if there is no WHERE clause
  record Select(
      List<Column> columns,
      String table,
      @Nullable String index,
      @Nullable Term where,
      List<Ordering> orderBy)
      implements Statement {
    public Select {
      columns = List.copyOf(columns);
      orderBy = List.copyOf(orderBy);
    }
  }

  /// @param value the item
  record Insert(String table, Term value) implements Statement {}

  record Update(
      String table, List<Action> actions, @Nullable Term where, @Nullable Returning returning)
      implements Statement {
    public Update {
      actions = List.copyOf(actions);
    }
  }

  record Delete(String table, @Nullable Term where, @Nullable Returning returning)
      implements Statement {}

  /// An EXISTS check in a transaction.
  record Exists(Select select) implements Statement {}

  /// @param path null for a function or a value, which cannot be selected
  record Column(@Nullable Path path, Token at) {}

  record Ordering(Path path, boolean descending, Token at) {}

  sealed interface Action {
    Path path();

    record Set(Path path, Term value) implements Action {}

    record Remove(Path path) implements Action {}
  }

  /// The RETURNING clause of an update or delete.
  ///
  /// @param all whether to return the whole item instead of only the modified attributes
  /// @param old whether to return the values from before the write
  record Returning(boolean all, boolean old) {
    @Override
    public String toString() {
      return (all ? "ALL" : "MODIFIED") + (old ? " OLD *" : " NEW *");
    }
  }
}
