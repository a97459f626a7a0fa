package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.ModelCases;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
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

  /// The messages that replace a violation's usual text. [RuleTablesTest] shows where they apply.
  private static final Pattern OWN_MESSAGE =
      Pattern.compile(
          "^(Invalid (table-class|TableArn|StreamArn|\\w+ ARN)|Atleast one Tag|The parameter 'TableName'|\\w+Name must be at least 3)"
              + "|ARNs must start|not a DynamoDB resource arn|Attribute name is too large");

  @RegisterExtension final TestDatabase database = new TestDatabase();

  @Test
  void enforcesEveryConstraintOfEveryMember() {
    List<String> wrong = new ArrayList<>();
    int cases = 0;
    for (Operation operation : InputsTest.operations()) {
      for (ModelCases.Case each : cases(operation, ModelConstraintsTest::constraints)) {
        cases++;
        ApiException rejected = rejection(operation, each.body());
        if (rejected == null || !isViolation(rejected, each)) {
          wrong.add(each + "\n  wants " + each.problem() + "\n  meets " + shown(rejected));
        }
      }
    }
    assertThat(wrong).as("mismatches in %s cases", cases).isEmpty();
    assertThat(cases).isGreaterThan(CONSTRAINTS_MIN);
  }

  /// Tests every pair of members in an input, using the first violation of each. [RuleTablesTest]
  /// shows which one takes precedence.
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
              || !isExpectedMessage(String.valueOf(rejected.getMessage()), operation, one, other)) {
            wrong.add(one + "\n  and " + other + "\n  meets " + shown(rejected));
          }
        }
      }
    }
    assertThat(wrong).as("mismatches in %s pairs", pairs).isEmpty();
    assertThat(pairs).isGreaterThan(PAIRS_MIN);
  }

  private static boolean isExpectedMessage(
      String text, Operation operation, ModelCases.Case one, ModelCases.Case other) {
    boolean listsBoth =
        text.matches("(?s)[0-9]+ validation errors detected: .*")
            && isNamed(text, one)
            && isNamed(text, other);
    return listsBoth
        || isSameAsAlone(text, operation, one)
        || isSameAsAlone(text, operation, other);
  }

  /// The position of an error depends on the rest of the body.
  private static boolean isSameAsAlone(String text, Operation operation, ModelCases.Case one) {
    String alone =
        String.valueOf(Objects.requireNonNull(rejection(operation, one.body())).getMessage());
    return alone.replaceFirst("column [0-9]+$", "").equals(text.replaceFirst("column [0-9]+$", ""));
  }

  /// Whether the message mentions the member. The short message for `ReturnValues` does not.
  private static boolean isNamed(String text, ModelCases.Case one) {
    return text.toLowerCase(Locale.ROOT)
            .contains(" at '" + one.member().split(" ", -1)[0].toLowerCase(Locale.ROOT))
        || (one.member().equals("ReturnValues") && text.contains("Failed to satisfy constraint"));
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

  /// Whether the error names the member and its constraint, or is one of AWS's own messages.
  private static boolean isViolation(ApiException error, ModelCases.Case one) {
    String text = String.valueOf(error.getMessage());
    if (one.operation().equals("SearchVectors")
        && one.isAbsence()
        && one.path().equals(one.member())) {
      return error.kind() == ApiException.Kind.SERIALIZATION
          && text.startsWith("invalid type: null");
    }
    // The stages list the values of an enum in different orders.
    String constraint = one.problem().replaceFirst("(enum value set: ).*", "$1");
    return error.kind() == ApiException.Kind.VALIDATION
        && (OWN_MESSAGE.matcher(text).find() || (isNamed(text, one) && text.contains(constraint)));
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
    return body.replace("\"ConditionExpression\":\"a\"", "\"ConditionExpression\":\"a = b\"")
        .replace(
            values,
            values
                + ",\"FilterExpression\":\"a\",\"KeyConditionExpression\":\"a\""
                + (body.contains("\"ConditionExpression\"")
                    ? ""
                    : ",\"ConditionExpression\":\"a\""));
  }
}
