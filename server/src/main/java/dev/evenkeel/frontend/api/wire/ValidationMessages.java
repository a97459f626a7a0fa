package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Formats validation errors as AWS does for each operation. This class alone decides which errors
/// get the prefix `1 validation error detected: `, which violated constraints are reported, and how
/// member names are spelled.
///
/// ```
/// kind of error                            operations that add the prefix
/// a member violates a constraint           all
/// other errors in the request itself       PutItem, UpdateItem, DeleteItem
/// errors that depend on a table or item    none
/// ```
public final class ValidationMessages {
  /// The values that UpdateItem lists when `ReturnValues` is invalid.
  private static final List<String> UPDATE_RETURN_VALUES =
      List.of("ALL_OLD", "UPDATED_OLD", "ALL_NEW", "UPDATED_NEW", "NONE");

  // The values that other writes list. The misspellings are AWS's.
  private static final List<String> RETURN_VALUES =
      List.of("ALL_OLD", "UPDATED_OLD", "ALL_NEW", "UPDATE_NEW", "NONE");
  private static final List<String> CONDITIONAL_OPERATORS = List.of("ALL", "OR");

  private final String operation;
  private final boolean isItemOperation;

  private ValidationMessages(String operation) {
    this.operation = operation;
    this.isItemOperation =
        switch (operation) {
          case "GetItem", "PutItem", "UpdateItem", "DeleteItem", "Query", "Scan" -> true;
          case "SearchVectors",
              "BatchGetItem",
              "BatchWriteItem",
              "TransactGetItems",
              "TransactWriteItems" ->
              true;
          case "ExecuteStatement", "BatchExecuteStatement", "ExecuteTransaction" -> true;
          default -> false;
        };
  }

  /// @param operation the part of `X-Amz-Target` after the dot
  public static ValidationMessages of(String operation) {
    return new ValidationMessages(operation);
  }

  /// Formats an error that was detected from the request alone.
  public ApiException ofRequest(ApiException error) {
    return switch (operation) {
      case "PutItem", "UpdateItem", "DeleteItem" -> error.counted();
      default -> error;
    };
  }

  /// Returns the error for a constraint that AWS enforces but the service model does not declare.
  ///
  /// @param value the value as shown in the message, or null if it is absent
  /// @param path the member's path, using wire names
  public static ApiException ofConstraint(@Nullable String value, String path, String constraint) {
    String at =
        Arrays.stream(path.split("\\.")).map(Json::lowerCamel).collect(Collectors.joining("."));
    return ApiException.counted(List.of(Violation.text(value, at, constraint)));
  }

  /// Whether all constraints that a value violates are reported, instead of only the first.
  boolean reportsAllConstraints() {
    return !isItemOperation;
  }

  /// Returns the error for one or more violations.
  ///
  /// Item operations check some members before the service model's constraints, and report such an
  /// error on its own. Only a missing required member takes precedence over it.
  ApiException ofConstraints(List<Violation> violations) {
    if (operation.equals("CreateTable")
        && violations.stream()
            .anyMatch(each -> each.isAbsence() && each.member().equals("TableName"))) {
      return ApiException.validation(
          "The parameter 'TableName' is required but was not present in the request");
    }
    if (violations.size() == 1 && violations.getFirst().member().equals("TableClass")) {
      return ApiException.validation(
          "Invalid table-class parameter provided. Please try again with a valid table-class value: [STANDARD, STANDARD_INFREQUENT_ACCESS].");
    }
    if ((operation.equals("SearchVectors") || operation.equals("UpdateItem"))
        && violations.size() == 1
        && violations.getFirst().member().equals("ReturnConsumedCapacity")) {
      return ApiException.complete(violations.getFirst().text());
    }
    if (isItemOperation && violations.stream().noneMatch(Violation::isAbsence)) {
      Optional<String> seenFirst =
          Stream.concat(
                  violations.stream().filter(this::isCheckedEarly).map(Violation::bareText),
                  violations.stream().flatMap(each -> Stream.ofNullable(shortEnumMessage(each))))
              .findFirst();
      if (seenFirst.isPresent()) {
        return ApiException.counted(List.of(seenFirst.get()));
      }
    }
    return ApiException.counted(violations.stream().map(Violation::text).toList());
  }

  /// Whether AWS checks this constraint before those of the service model.
  private boolean isCheckedEarly(Violation violation) {
    return switch (violation.member()) {
      case "TableName" -> "".equals(violation.value());
      case "Limit", "Segment", "TotalSegments", "AttributesToGet" ->
          violation.isOutOfBounds() && (operation.equals("Query") || operation.equals("Scan"));
      case "RequestItems", "Keys", "TransactItems", "ClientRequestToken" ->
          violation.isOutOfBounds();
      default -> false;
    };
  }

  /// Returns the message for an invalid enum value that a write checks next, or null for any other
  /// violation.
  private @Nullable String shortEnumMessage(Violation violation) {
    @Nullable List<String> values =
        switch (operation + "." + violation.member()) {
          case "UpdateItem.ReturnValues" -> UPDATE_RETURN_VALUES;
          case "PutItem.ReturnValues", "DeleteItem.ReturnValues" -> RETURN_VALUES;
          case "PutItem.ConditionalOperator",
              "UpdateItem.ConditionalOperator",
              "DeleteItem.ConditionalOperator" ->
              CONDITIONAL_OPERATORS;
          default -> null;
        };
    return values != null
        ? "Failed to satisfy constraint: " + ApiException.enumConstraint(values)
        : null;
  }
}
