package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.ModelCases;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Sends every operation requests that each violate one rule of the service model. Covers every
/// constraint of every nested member, and every wrong JSON type.
final class ModelConstraintsTest {
  /// Lower bounds on the number of cases, to detect a generator that silently drops some.
  private static final int CONSTRAINTS_MIN = 500;

  private static final int TYPES_MIN = 1_500;
  private static final int VALUES_MIN = 35;
  private static final int PAIRS_MIN = 400;

  private static final int SHOWN_MAX = 300;

  @RegisterExtension final TestDatabase database = new TestDatabase();

  @Test
  void enforcesEveryConstraintOfEveryMember() {
    List<String> wrong = new ArrayList<>();
    int cases = 0;
    for (Operation operation : InputsTest.operations()) {
      for (ModelCases.Case each : cases(operation, ModelConstraintsTest::constraints)) {
        cases++;
        ApiException rejected = rejection(operation, each.body());
        if (rejected == null
            || rejected.kind() != ApiException.Kind.VALIDATION
            || !isViolation(String.valueOf(rejected.getMessage()), each)) {
          wrong.add(each + "\n  wants " + each.problem() + "\n  meets " + shown(rejected));
        }
      }
    }
    assertThat(wrong).as("mismatches in %s cases", cases).isEmpty();
    assertThat(cases).isGreaterThan(CONSTRAINTS_MIN);
  }

  /// Tests every pair of members in an input, using the first violation of each.
  @Test
  void reportsBothViolationsUnlessOneTakesPrecedence() {
    List<String> wrong = new ArrayList<>();
    int pairs = 0;
    for (Operation operation : InputsTest.operations()) {
      List<ModelCases.Case> firsts = new ArrayList<>();
      for (ModelCases.Case each : cases(operation, ModelConstraintsTest::constraints)) {
        if (firsts.isEmpty() || !firsts.getLast().member().equals(each.member())) {
          firsts.add(each);
        }
      }
      for (int i = 0; i < firsts.size(); i++) {
        for (int j = i + 1; j < firsts.size(); j++) {
          pairs++;
          ModelCases.Case one = firsts.get(i);
          ModelCases.Case other = firsts.get(j);
          ApiException rejected = rejection(operation, one.bodyWith(other));
          if (rejected == null
              || !isExpectedMessage(String.valueOf(rejected.getMessage()), one, other)) {
            wrong.add(one + "\n  and " + other + "\n  meets " + shown(rejected));
          }
        }
      }
    }
    assertThat(wrong).as("mismatches in %s pairs", pairs).isEmpty();
    assertThat(pairs).isGreaterThan(PAIRS_MIN);
  }

  private static boolean isExpectedMessage(
      String text, ModelCases.Case one, ModelCases.Case other) {
    if (one.isAbsence() || other.isAbsence() || !(one.alone() || other.alone())) {
      return text.startsWith(one.errors() + other.errors() + " validation errors detected: ")
          && isNamed(text, one)
          && isNamed(text, other);
    }
    return (one.alone() && isViolation(text, one)) || (other.alone() && isViolation(text, other));
  }

  /// Whether the message mentions the violation. A violation that is normally reported alone uses
  /// the regular format if a required member is also missing.
  private static boolean isNamed(String text, ModelCases.Case one) {
    String at = "' at '" + one.path().substring(0, 1).toLowerCase(Locale.ROOT);
    return one.alone() ? text.contains(at) : text.contains(one.problem());
  }

  @Test
  void everyMemberHasTheJsonTypeOfTheModel() {
    List<String> wrong = new ArrayList<>();
    int cases = 0;
    for (Operation operation : InputsTest.operations()) {
      for (ModelCases.Case each : cases(operation, ModelCases::types)) {
        cases++;
        ApiException rejected = rejection(operation, each.body());
        if (rejected == null
            || rejected.kind() != ApiException.Kind.SERIALIZATION
            || !each.problem().equals(String.valueOf(rejected.getMessage()))) {
          wrong.add(each + "\n  wants " + each.problem() + "\n  meets " + shown(rejected));
        }
      }
    }
    assertThat(wrong).as("mismatches in %s cases", cases).isEmpty();
    assertThat(cases).isGreaterThan(TYPES_MIN);
  }

  /// Value errors are deferred until an operation reads the member, so this checks that no member
  /// is left unread.
  @Test
  void validatesEveryAttributeValue() {
    List<String> wrong = new ArrayList<>();
    int cases = 0;
    for (Operation operation : InputsTest.operations()) {
      for (ModelCases.Case each : cases(operation, ModelCases::values)) {
        cases++;
        String response = database.responseBody(operation.id(), withExpressions(each.body()));
        if (!response.contains("Supplied AttributeValue is empty, must contain exactly one of")) {
          wrong.add(each + "\n  meets " + response);
        }
      }
    }
    assertThat(wrong).as("mismatches in %s cases", cases).isEmpty();
    assertThat(cases).isGreaterThan(VALUES_MIN);
  }

  private static List<ModelCases.Case> cases(
      Operation operation, Function<ModelCases, List<ModelCases.Case>> part) {
    return part.apply(ModelCases.of(InputsTest.model(operation), operation.name())).stream()
        .filter(each -> !InputsTest.isSkipped(each.path()))
        .toList();
  }

  private static List<ModelCases.Case> constraints(ModelCases of) {
    return of.constraints().stream()
        .filter(each -> !InputsTest.isIntentional(each.path() + " " + each.problem()))
        // These errors have their own messages; see ValidationMessagesTest and RecordedRulesTest.
        .filter(each -> !each.member().equals("TableClass"))
        .filter(each ->
            !(each.operation().equals("UpdateItem")
                && each.member().equals("ReturnConsumedCapacity")))
        .filter(each ->
            !(each.isAbsence()
                && each.operation().equals("CreateTable")
                && each.member().equals("TableName")))
        .toList();
  }

  private static @Nullable ApiException rejection(Operation operation, String body) {
    try {
      operation.input().read(body.getBytes(StandardCharsets.UTF_8));
      return null;
    } catch (ApiException rejected) {
      return rejected;
    }
  }

  private static boolean isViolation(String text, ModelCases.Case one) {
    if (one.toString().startsWith("SearchVectors ReturnConsumedCapacity")) {
      return text.startsWith(one.problem());
    }
    String start =
        (one.errors() == 1 ? "1 validation error" : one.errors() + " validation errors")
            + " detected: ";
    return one.problem().startsWith("'")
        ? text.startsWith(start + "Value '") && text.contains(one.problem())
        : text.startsWith(start + one.problem());
  }

  /// Formats an error, keeping the end of the message because it names the constraint.
  private static String shown(@Nullable ApiException rejected) {
    if (rejected == null) {
      return "no refusal";
    }
    String text = String.valueOf(rejected.getMessage());
    return rejected.kind() + " …" + text.substring(Math.max(0, text.length() - SHOWN_MAX));
  }

  /// Adds expressions, because expression values are validated only if an expression is present. An
  /// operation ignores the expression members that it does not have.
  private static String withExpressions(String body) {
    String values = "\"ExpressionAttributeValues\":{\":a\":{}}";
    return body.replace(
        values,
        values
            + ",\"FilterExpression\":\"a\",\"KeyConditionExpression\":\"a\""
            + (body.contains("\"ConditionExpression\"") ? "" : ",\"ConditionExpression\":\"a\""));
  }
}
