package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ApiException.Kind;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import java.util.Locale;

/// Read operations for resources that cannot be created: exports, imports, and global tables of
/// version 2017.11.29. They respond as AWS does when none exist, so that tools that enumerate all
/// resources can finish.
final class PlaceholderOperations {
  private static final Shape<String> ARN = Shape.string(37, 1024);
  private static final Shape<String> TABLE_NAME =
      Shape.name(Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX);

  private PlaceholderOperations() {}

  static List<Operation.Blocking> operations() {
    return List.of(
        listExports(),
        describe("DescribeExport", "Export", Kind.EXPORT_NOT_FOUND),
        listImports(),
        describe("DescribeImport", "Import", Kind.IMPORT_NOT_FOUND),
        listGlobalTables(),
        globalTable("DescribeGlobalTable", Kind.GLOBAL_TABLE_NOT_FOUND, "Global table not found: "),
        globalTable("DescribeGlobalTableSettings", Kind.GLOBAL_TABLE_NOT_FOUND, ""));
  }

  private static Operation.Blocking listExports() {
    Structure.Builder input = Structure.of("ListExportsInput");
    input.optional("TableArn", Shape.tableName());
    input.optional("MaxResults", Shape.integer(1, 25));
    input.optional("NextToken", Shape.string());
    return new EmptyListOperation("ListExports", input.build(), "ExportSummaries");
  }

  private static Operation.Blocking listImports() {
    Structure.Builder input = Structure.of("ListImportsInput");
    input.optional("TableArn", Shape.tableName());
    input.optional("PageSize", Shape.integer(1, 25));
    input.optional("NextToken", Shape.string(112, 1024));
    return new EmptyListOperation("ListImports", input.build(), "ImportSummaryList");
  }

  private static Operation.Blocking listGlobalTables() {
    Structure.Builder input = Structure.of("ListGlobalTablesInput");
    input.optional("ExclusiveStartGlobalTableName", TABLE_NAME);
    input.optional("Limit", Shape.integer(1, Integer.MAX_VALUE));
    input.optional("RegionName", Shape.string());
    return new EmptyListOperation("ListGlobalTables", input.build(), "GlobalTables");
  }

  /// @param resourceType the resource type, as it appears in messages and ARNs
  private static Operation.Blocking describe(String operation, String resourceType, Kind notFound) {
    Structure.Builder input = Structure.of(operation + "Input");
    Member<String> arn = input.required(resourceType + "Arn", ARN);
    String part = "/" + resourceType.toLowerCase(Locale.ROOT) + "/";
    return new NotFoundOperation(
        operation,
        input.build(),
        request ->
            request.need(arn).contains(part)
                ? ApiException.of(notFound, resourceType + " not found: " + request.need(arn))
                : ApiException.validation("Invalid " + resourceType + " ARN"));
  }

  private static Operation.Blocking globalTable(String operation, Kind kind, String start) {
    Structure.Builder input = Structure.of(operation + "Input");
    Member<String> name = input.required("GlobalTableName", TABLE_NAME);
    return new NotFoundOperation(
        operation,
        input.build(),
        request -> ApiException.of(kind, start + noGlobalTable(request.need(name))));
  }

  private static String noGlobalTable(String name) {
    return "Global table with name: '" + name + "' does not exist.";
  }
}
