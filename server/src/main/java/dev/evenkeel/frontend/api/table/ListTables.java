package dev.evenkeel.frontend.api.table;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lists table names in order, with pagination.
final class ListTables implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("ListTablesInput");
  private static final Member<String> START =
      INPUT.optional(
          "ExclusiveStartTableName",
          Shape.name(Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX));
  private static final Member<Integer> LIMIT =
      INPUT.optional("Limit", Shape.integer(1, Limits.LIST_TABLES_MAX));
  private static final Structure SHAPE = INPUT.buildValidatingFirst(LIMIT);

  private final Catalogue catalogue;

  ListTables(Catalogue catalogue) {
    this.catalogue = catalogue;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.listing(null, "");
  }

  @Override
  public Response run(Members request) {
    @Nullable String start = request.get(START);
    int limit = request.get(LIMIT, Limits.LIST_TABLES_MAX);
    List<String> after =
        catalogue
            .tablesAfter(start == null ? "" : start)
            .filter(table -> !table.isInternal())
            .map(Table::name)
            .limit(limit + 1L)
            .toList();
    boolean more = after.size() > limit;
    List<String> page = more ? after.subList(0, limit) : after;
    JsonOut out = JsonOut.start().strings("TableNames", page);
    if (more) {
      out.string("LastEvaluatedTableName", page.getLast());
    }
    return Response.ok(out);
  }
}
