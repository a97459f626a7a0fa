package dev.evenkeel.data.advice;

import dev.evenkeel.data.model.ApiException;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The mistakes that recorded requests can show.
public enum Mistake {
  TTL_IN_MILLISECONDS(
      "The TTL attribute is in milliseconds or a smaller unit, so the item never expires.",
      "Store the time in seconds since the epoch."),
  TTL_AS_STRING(
      "The TTL attribute is a string, so the item never expires.",
      "Store the time as a number of seconds since the epoch."),
  LOST_UPDATE(
      "An item was read, and then overwritten without a condition. A write in between would be lost.",
      "Add a condition on a version or on the value that you read, or change the value with an update expression."),
  IGNORED_PAGE(
      "A page ended before it had the requested items, and the next page was not read.",
      "Continue until the response has no LastEvaluatedKey or NextToken."),
  FAILING_TRIGGER(
      "A trigger's function failed repeatedly. On AWS, it blocks its shard until the records expire.",
      "Fix the function, or set MaximumRetryAttempts and a failure destination."),
  INDEX_NOT_ALLOWED(
      "A role allows this action on the table, but not on its index.",
      "Add the resource TABLE_ARN/index/* to the role's policy.");

  private final String problem;
  private final String fix;

  Mistake(String problem, String fix) {
    this.problem = problem;
    this.fix = fix;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// @param name a label, or the name of a finding
  /// @throws ApiException if it names no mistake
  static Mistake of(String name) {
    return Stream.of(values())
        .filter(each -> each.label().equals(name.split(":", 2)[0]))
        .findAny()
        .orElseThrow(() ->
            ApiException.validation(
                "Unknown finding '"
                    + name
                    + "'; copy its name from the advice, or use one of "
                    + Stream.of(values()).map(Mistake::label).collect(Collectors.joining(", "))));
  }

  String problem() {
    return problem;
  }

  String fix() {
    return fix;
  }
}
