package dev.evenkeel.frontend.api.wire;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A constraint that a request value violates.
///
/// @param path the steps from the input to the value; each is a [Member], or an element's one-based
///   number or key followed by the word `member`
/// @param value the value as shown in the message, or null if it is absent
/// @param constraint the constraint as worded in the message
record Violation(List<Object> path, @Nullable String value, String constraint) {
  static final String ABSENT = "Member must not be null";

  /// Stands for the rules of a table name. [#expanded] determines which of them the name violates.
  static final String NAMING_RULES = "Member must be a table name";

  /// The subject of a constraint that a map's key violates.
  static final String MAP_KEYS = "Map keys";

  Violation {
    path = List.copyOf(path);
  }

  boolean isAbsence() {
    return constraint.equals(ABSENT);
  }

  boolean isOfNamingRules() {
    return constraint.equals(NAMING_RULES);
  }

  boolean isOfMapKeys() {
    return constraint.startsWith(MAP_KEYS);
  }

  /// Returns one violation for each rule that a table name violates, or else only this one.
  ///
  /// @param countsCodePoints false to measure the name in UTF-16 units
  List<Violation> expanded(boolean countsCodePoints) {
    if (value == null || !isOfNamingRules()) {
      return List.of(this);
    }
    int length = countsCodePoints ? value.codePointCount(0, value.length()) : value.length();
    return TableNameShape.violatedRules(value, length).stream().map(this::with).toList();
  }

  Violation with(String otherConstraint) {
    return new Violation(path, value, otherConstraint);
  }

  /// Whether the value belongs to this member of the input itself.
  boolean isOf(String member) {
    return path.size() == 1 && member().equals(member);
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
    // This form counts the elements of a list from zero.
    List<Object> steps =
        path.stream().map(step -> step instanceof Integer number ? number - 1 : step).toList();
    return failed("Value", new Violation(steps, value, constraint).at(Member::name), constraint);
  }

  /// Formats the message with camelCase member names and no value, as DynamoDB Streams does.
  String textWithoutValue() {
    return failed("Value", at(member -> Json.lowerCamel(member.name())), constraint);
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
