package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.ApiException.Kind;
import dev.evenkeel.model.Limits;
import java.util.List;
import java.util.Locale;

/// Read operations for resources that cannot be created yet, such as exports, imports and global
/// tables. They respond as AWS does when none exist, so that tools that enumerate all resources can
/// finish.
final class UnusedFeatures {
  private static final Shape<String> ARN = Shape.string(37, 1024);
  private static final Shape<String> TABLE_NAME =
      Shape.name(Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX);

  private UnusedFeatures() {}

  static List<Operation.Blocking> operations(Tables tables) {
    return List.of(
        listExports(),
        ofOne("DescribeExport", "Export", Kind.EXPORT_NOT_FOUND),
        listImports(),
        ofOne("DescribeImport", "Import", Kind.IMPORT_NOT_FOUND),
        listGlobalTables(),
        globalTable("DescribeGlobalTable", Kind.GLOBAL_TABLE_NOT_FOUND, "Global table not found: "),
        globalTable("DescribeGlobalTableSettings", Kind.GLOBAL_TABLE_NOT_FOUND, ""),
        describeTableReplicaAutoScaling(tables));
  }

  private static Operation.Blocking listExports() {
    Structure.Builder input = Structure.of("ListExportsInput");
    input.optional("TableArn", Shape.tableName());
    input.optional("MaxResults", Shape.integer(1, 25));
    input.optional("NextToken", Shape.string());
    return new NothingListed("ListExports", input.build(), "ExportSummaries");
  }

  private static Operation.Blocking listImports() {
    Structure.Builder input = Structure.of("ListImportsInput");
    input.optional("TableArn", Shape.tableName());
    input.optional("PageSize", Shape.integer(1, 25));
    input.optional("NextToken", Shape.string(112, 1024));
    return new NothingListed("ListImports", input.build(), "ImportSummaryList");
  }

  private static Operation.Blocking listGlobalTables() {
    Structure.Builder input = Structure.of("ListGlobalTablesInput");
    input.optional("ExclusiveStartGlobalTableName", TABLE_NAME);
    input.optional("Limit", Shape.integer(1, Integer.MAX_VALUE));
    input.optional("RegionName", Shape.string());
    return new NothingListed("ListGlobalTables", input.build(), "GlobalTables");
  }

  /// @param what the resource type, as it appears in messages and ARNs
  private static Operation.Blocking ofOne(String operation, String what, Kind notFound) {
    Structure.Builder input = Structure.of(operation + "Input");
    Member<String> arn = input.required(what + "Arn", ARN);
    String part = "/" + what.toLowerCase(Locale.ROOT) + "/";
    return new NothingFound(
        operation,
        input.build(),
        request ->
            request.need(arn).contains(part)
                ? ApiException.of(notFound, what + " not found: " + request.need(arn))
                : ApiException.validation("Invalid " + what + " ARN"));
  }

  private static Operation.Blocking globalTable(String operation, Kind kind, String start) {
    Structure.Builder input = Structure.of(operation + "Input");
    Member<String> name = input.required("GlobalTableName", TABLE_NAME);
    return new NothingFound(
        operation,
        input.build(),
        request -> ApiException.of(kind, start + noGlobalTable(request.need(name))));
  }

  private static Operation.Blocking describeTableReplicaAutoScaling(Tables tables) {
    TableShapes.Named input = new TableShapes.Named("DescribeTableReplicaAutoScalingInput");
    return new NothingFound(
        "DescribeTableReplicaAutoScaling",
        input.shape,
        request ->
            ApiException.of(
                Kind.RESOURCE_NOT_FOUND,
                noGlobalTable(tables.arns().tableName(request.need(input.tableName)))));
  }

  private static String noGlobalTable(String name) {
    return "Global table with name: '" + name + "' does not exist.";
  }
}
