package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.MissingOperations;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;

/// Read operations for global tables of version 2017.11.29, which cannot be created. They respond
/// as AWS does when none exist, so that tools that enumerate all resources can finish.
final class PlaceholderOperations {
  private static final Shape<String> TABLE_NAME =
      Shape.name(Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX);

  private PlaceholderOperations() {}

  static List<Operation.Blocking> operations() {
    return List.of(
        listGlobalTables(),
        globalTable("DescribeGlobalTable", "Global table not found: "),
        globalTable("DescribeGlobalTableSettings", ""));
  }

  private static Operation.Blocking listGlobalTables() {
    Structure.Builder input = Structure.of("ListGlobalTablesInput");
    input.optional("ExclusiveStartGlobalTableName", TABLE_NAME);
    input.optional("Limit", Shape.integer(1, Integer.MAX_VALUE));
    input.optional("RegionName", Shape.string());
    return new EmptyListOperation("ListGlobalTables", input.build(), "GlobalTables");
  }

  private static Operation.Blocking globalTable(String operation, String start) {
    Structure.Builder input = Structure.of(operation + "Input");
    Member<String> name = input.required("GlobalTableName", TABLE_NAME);
    return new NotFoundOperation(
        operation,
        input.build(),
        request -> MissingOperations.noGlobalTable(start, request.need(name)));
  }
}
