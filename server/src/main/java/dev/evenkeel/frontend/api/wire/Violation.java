package dev.evenkeel.frontend.api.wire;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A constraint that a request value violates.
///
/// @param path the steps from the input to the value; each is a [Member], or an element's index or
///   key followed by the word `member`
/// @param value the value as shown in the message, or null if it is absent
/// @param constraint the constraint as worded in the message
record Violation(List<Object> path, @Nullable String value, String constraint) {
  static final String ABSENT = "Member must not be null";

  Violation {
    path = List.copyOf(path);
  }

  boolean isAbsence() {
    return constraint.equals(ABSENT);
  }

  /// Whether the value violates a length or range constraint.
  boolean isOutOfBounds() {
    return constraint.startsWith("Member must have ");
  }

  /// Returns the name of the innermost member that contains the value.
  String member() {
    for (Object step : path.reversed()) {
      if (step instanceof Member<?> member) {
        return member.name();
      }
    }
    throw new IllegalStateException("an input has no constraints of its own");
  }

  /// Formats the message with the value and camelCase member names: `Value 'ab' at 'tableName'
  /// failed to satisfy …`.
  String text() {
    return text(value, at(member -> Json.lowerCamel(member.name())), constraint);
  }

  static String text(@Nullable String value, String at, String constraint) {
    return failed(value == null ? "Value null" : "Value '" + value + "'", at, constraint);
  }

  /// Formats the message with wire member names and no value: `Value at 'TableName' failed to
  /// satisfy …`.
  String bareText() {
    return failed("Value", at(Member::name), constraint);
  }

  private static String failed(String value, String at, String constraint) {
    return value + " at '" + at + "' failed to satisfy constraint: " + constraint;
  }

  private String at(Function<Member<?>, String> name) {
    return path.stream()
        .map(step -> step instanceof Member<?> member ? name.apply(member) : step.toString())
        .collect(Collectors.joining("."));
  }
}
