package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;
import java.util.List;
import java.util.stream.Collectors;

/// Describes which expression parameters a request contains, and validates the combination.
///
/// @param possible the kinds of expression that the operation accepts, in the order AWS lists them
/// @param present the kinds that the request contains
/// @param legacy the names of the legacy parameters in the request, in the order AWS lists them
/// @param names whether the request has ExpressionAttributeNames
/// @param values whether the request has ExpressionAttributeValues
public record ExpressionParameters(
    List<ExpressionKind> possible,
    List<ExpressionKind> present,
    List<String> legacy,
    boolean names,
    boolean values) {
  public ExpressionParameters {
    possible = List.copyOf(possible);
    present = List.copyOf(present);
    legacy = List.copyOf(legacy);
  }

  /// Validates the combination of parameters. Call this before parsing any expression.
  ///
  /// @throws ApiException a ValidationException if expressions are mixed with legacy parameters, or
  ///   if names or values are given without an expression that could use them
  public void check() {
    if (!legacy.isEmpty() && !present.isEmpty()) {
      rejectMixedParameters();
    }
    if (names && present.isEmpty()) {
      throw ApiException.validation(
          "ExpressionAttributeNames can only be specified when using expressions");
    }
    if (values) {
      rejectValuesWithoutExpression();
    }
  }

  private void rejectMixedParameters() {
    // KeyConditions may be combined with any expression except KeyConditionExpression.
    List<String> mixed =
        present.contains(ExpressionKind.KEY_CONDITION)
            ? legacy
            : legacy.stream().filter(name -> !name.equals("KeyConditions")).toList();
    if (!mixed.isEmpty()) {
      throw ApiException.validation(
          "Can not use both expression and non-expression parameters in the same request:"
              + " Non-expression parameters: {"
              + String.join(", ", mixed)
              + "} Expression parameters: {"
              + possible.stream()
                  .filter(present::contains)
                  .map(ExpressionKind::parameter)
                  .collect(Collectors.joining(", "))
              + "}");
    }
  }

  private void rejectValuesWithoutExpression() {
    if (present.stream().allMatch(kind -> kind == ExpressionKind.PROJECTION)) {
      throw ApiException.validation(
          "ExpressionAttributeValues can only be specified when using expressions");
    }
  }
}
