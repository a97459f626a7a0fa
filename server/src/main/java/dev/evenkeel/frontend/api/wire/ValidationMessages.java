package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Formats validation errors as AWS does for each operation. It decides which errors get the prefix
/// `1 validation error detected: `, and selects the stages that report violated constraints:
/// [ItemValidation] or [ControlValidation].
///
/// ```
/// kind of error                            operations that add the prefix
/// a member violates a constraint           nearly all
/// other errors in the request itself       PutItem, UpdateItem, DeleteItem
/// errors that depend on a table or item    none
/// ```
public final class ValidationMessages {
  public static final String NO_TAGS = "Atleast one Tag needs to be provided as Input.";
  public static final String NO_TAG_KEYS = "Atleast one Tag Key needs to be provided as Input.";

  /// The value follows this text.
  public static final String NOT_AN_ARN =
      "One or more parameter values were invalid: ARNs must start with 'arn:': ";

  /// The ARN follows this text.
  public static final String NOT_A_RESOURCE =
      "One or more parameter values were invalid: Provided Arn is not a DynamoDB resource arn: ";

  private final String operation;

  private ValidationMessages(String operation) {
    this.operation = operation;
  }

  /// @param operation the part of `X-Amz-Target` after the dot
  public static ValidationMessages of(String operation) {
    return new ValidationMessages(operation);
  }

  /// Formats an error that was detected from the request alone.
  public ApiException ofRequest(ApiException error) {
    return ItemValidation.isWrite(operation) ? error.counted() : error;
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

  /// Returns the error for a request with one or more violations.
  ApiException ofConstraints(Violations violations, Members request) {
    return ItemValidation.covers(operation)
        ? ofRequest(new ItemValidation(operation, violations, request).error())
        : new ControlValidation(operation, violations, request).error();
  }

  /// Lists violations as the service model's validation does.
  static ApiException listing(List<Violation> violations) {
    return ApiException.counted(
        violations.stream()
            .flatMap(each -> each.expanded(false).stream())
            .map(Violation::text)
            .toList());
  }
}
