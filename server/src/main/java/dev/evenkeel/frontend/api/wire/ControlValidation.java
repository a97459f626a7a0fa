package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ServiceArn;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects and words the violated constraints that an operation without items reports.
///
/// AWS finds the request's resource before it validates the rest. It responds from the first stage
/// that finds a fault:
///
/// 1. the account of the table
/// 2. the name of a new table, or an oversized name of any table
/// 3. the members that the service checks itself, each with its own message
/// 4. all violations of the service model
record ControlValidation(String operation, Violations violations, Members request) {
  private static final String NAME_LENGTH =
      " must be at least 3 characters long and at most 255 characters long";

  ApiException error() {
    @Nullable String table = request.text("TableName");
    if (table != null
        && !operation.equals("ListStreams")
        && TableArn.violated(table, violations.region()) == null
        && !TableArn.account(table).equals(ServiceArn.ACCOUNT)) {
      return ApiException.otherAccount();
    }
    List<Violation> ofName = violations.all().stream().filter(this::isCheckedFirst).toList();
    List<Violation> found = ofName.isEmpty() ? violations.all() : ofName;
    return found.stream()
        .sorted(Comparator.comparing(each -> !each.isOf("ResourceArn")))
        .flatMap(each -> Stream.ofNullable(each.isAbsence() ? ofMissing(each) : ofInvalid(each)))
        .findFirst()
        .map(ApiException::validation)
        .orElseGet(() -> listing(found));
  }

  private boolean isCheckedFirst(Violation violation) {
    return violation.isOf("TableName")
        && (operation.equals("CreateTable") || (violation.isOutOfBounds() && !isOfStreams()));
  }

  private boolean isOfStreams() {
    return switch (operation) {
      case "ListStreams", "DescribeStream", "GetShardIterator", "GetRecords" -> true;
      default -> false;
    };
  }

  private ApiException listing(List<Violation> found) {
    return isOfStreams()
        ? ApiException.counted(found.stream().map(Violation::textWithoutValue).toList())
        : ValidationMessages.listing(found);
  }

  /// Returns the service's own message for a missing member, or null if it has none.
  private @Nullable String ofMissing(Violation violation) {
    return switch (operation + "." + violation.member()) {
      case "CreateTable.TableName",
          "DescribeTimeToLive.TableName",
          "DescribeKinesisStreamingDestination.TableName" ->
          "The parameter 'TableName' is required but was not present in the request";
      case "TagResource.ResourceArn", "UntagResource.ResourceArn" -> "Invalid TableArn";
      case "TagResource.Tags" -> violation.isOf("Tags") ? ValidationMessages.NO_TAGS : null;
      case "UntagResource.TagKeys" ->
          violation.isOf("TagKeys") ? ValidationMessages.NO_TAG_KEYS : null;
      case "DescribeStream.StreamArn", "GetShardIterator.StreamArn" -> "Invalid StreamArn";
      default -> null;
    };
  }

  /// Returns the service's own message for an invalid member, or null if it has none.
  private @Nullable String ofInvalid(Violation violation) {
    if (violation.path().size() > 1) {
      return null;
    }
    return switch (violation.member()) {
      case "TableClass" ->
          "Invalid table-class parameter provided. Please try again with a valid table-class value: [STANDARD, STANDARD_INFREQUENT_ACCESS].";
      case "BackupArn" -> "Invalid Backup ARN";
      case "ExportArn" -> "Invalid Export ARN";
      case "ImportArn" -> "Invalid Import ARN";
      case "BulkOperationArn" -> "Invalid Bulk operation ARN";
      case "ResourceArn" ->
          "".equals(violation.value())
              ? ValidationMessages.NOT_AN_ARN
              : ValidationMessages.NOT_A_RESOURCE + violation.value();
      case "SourceTableArn" -> "".equals(violation.value()) ? ValidationMessages.NOT_AN_ARN : null;
      case "TableName" ->
          operation.equals("ListStreams")
                  && (violation.isOutOfBounds()
                      || String.valueOf(violation.value()).startsWith(TableArn.PREFIX))
              ? "TableName" + NAME_LENGTH
              : null;
      case "IndexName" ->
          operation.endsWith("ContributorInsights") && violation.isOutOfBounds()
              ? "IndexName" + NAME_LENGTH
              : null;
      default -> null;
    };
  }
}
