package dev.evenkeel.frontend.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The test of one key in a statement's `Condition` element.
///
/// @param operator the operator as written
/// @param values the values as written
/// @param needsAll whether every value in the request must pass, rather than at least one
/// @param ifAbsent the result for a request without the key
record Condition(
    String operator,
    ConditionKey key,
    List<String> values,
    List<Operand> operands,
    boolean isNegated,
    boolean needsAll,
    boolean ifAbsent) {
  private static final String NULL = "Null";
  private static final Pattern OPERATOR =
      Pattern.compile(
          "(?<set>ForAllValues:|ForAnyValue:)?"
              + "(?:(?<type>String|Numeric|Date|Arn)(?<not>Not(?=Equals|Like))?|(?<notIp>Not(?=Ip)))?"
              + "(?<test>\\w+?)(?<ifExists>IfExists)?");

  /// @param isDeny whether the statement denies. An operator without a set prefix may get several
  ///   values, and then errs on the side of denying.
  static Condition parse(
      String operator, String name, List<String> values, boolean hasVariables, boolean isDeny)
      throws InvalidPolicyException {
    Matcher parts = OPERATOR.matcher(operator);
    if (!parts.matches() || (operator.contains(NULL) && !operator.equals(NULL))) {
      throw new InvalidPolicyException("Unsupported condition operator: " + operator);
    }
    @Nullable ConditionKey key = ConditionKey.parse(name);
    if (key == null) {
      throw new InvalidPolicyException("Unsupported condition key: " + name);
    }
    String positive = Objects.requireNonNullElse(parts.group("type"), "") + parts.group("test");
    boolean isNegated = parts.group("not") != null || parts.group("notIp") != null;
    List<Operand> operands = new ArrayList<>();
    for (String value : values) {
      operands.add(Operand.parse(positive, value, hasVariables));
      if (isNegated && !isDeny && value.contains("${")) {
        // A variable without a value must not widen an Allow.
        Template template = Template.parse(value, hasVariables);
        operands.add((_, context) -> template.text(context) == null);
      }
    }
    @Nullable String set = parts.group("set");
    boolean needsAll = set == null ? !isDeny : set.equals("ForAllValues:");
    boolean ifAbsent = parts.group("ifExists") != null || (set == null ? isNegated : needsAll);
    return new Condition(operator, key, values, operands, isNegated, needsAll, ifAbsent);
  }

  boolean holds(Context context) {
    Collection<String> given = context.values(key);
    if (operator.equals(NULL)) {
      return passes(Boolean.toString(given.isEmpty()), context);
    }
    if (given.isEmpty()) {
      return ifAbsent;
    }
    for (String value : given) {
      if (passes(value, context) != needsAll) {
        return !needsAll;
      }
    }
    return needsAll;
  }

  private boolean passes(String value, Context context) {
    for (Operand operand : operands) {
      if (operand.matches(value, context)) {
        return !isNegated;
      }
    }
    return isNegated;
  }

  @Override
  public String toString() {
    return operator + " " + key + " " + values;
  }
}
