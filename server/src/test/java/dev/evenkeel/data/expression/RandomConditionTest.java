package dev.evenkeel.data.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.simulation.TestSeed;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests parsing and evaluation on random conditions. Reproduce a failure with `-Dseed=…`.
@Tag("seeded")
class RandomConditionTest {
  private static final int ROUNDS = 5_000;

  private final long seed = TestSeed.VALUE;

  @Test
  void formattedConditionParsesToSameTree() {
    for (int round = 0; round < ROUNDS; round++) {
      Random random = new Random(seed + round);
      Condition condition = new RandomConditions(random).condition(4);
      String text = new ConditionText(random).of(condition);
      if (text.length() <= 4000) {
        assertThat(ConditionParser.parse(ExpressionKind.CONDITION, text))
            .as("-Dseed=%d: %s", seed + round, text)
            .isEqualTo(condition);
      }
    }
  }

  @Test
  void evaluationMatchesReferenceImplementation() {
    int evaluated = 0;
    int held = 0;
    for (int round = 0; round < ROUNDS; round++) {
      Random random = new Random(seed + round);
      RandomConditions source = new RandomConditions(random);
      Condition condition = source.condition(2);
      Map<String, AttributeValue> values = source.values();
      ExpressionScope scope =
          ExpressionScope.of(RandomConditions.NAMES, values.isEmpty() ? null : values);
      Condition bound;
      try {
        bound = new ConditionBinder(ExpressionKind.CONDITION, scope).bind(condition);
      } catch (ApiException _) {
        // Skip conditions in which an operand has the wrong type for its operator.
        continue;
      }
      Map<String, AttributeValue> item = source.item();
      boolean expected = new NaiveConditions(RandomConditions.NAMES, values, item).test(condition);
      assertThat(bound.test(BinaryItem.of(item)))
          .as("-Dseed=%d: %s on %s", seed + round, bound, item)
          .isEqualTo(expected);
      evaluated++;
      held += expected ? 1 : 0;
    }
    assertThat(evaluated).as("evaluated").isGreaterThan(ROUNDS / 5);
    assertThat(held).as("conditions that were true").isBetween(evaluated / 10, evaluated * 9 / 10);
  }
}
