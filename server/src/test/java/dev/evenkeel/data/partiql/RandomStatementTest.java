package dev.evenkeel.data.partiql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionDecoder;
import dev.evenkeel.data.expression.ExpressionEncoder;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.simulation.TestSeed;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that any input is quickly either parsed or rejected with a ValidationException. Reproduce
/// a failure with `-Dseed=…`.
@Tag("seeded")
class RandomStatementTest {
  private static final int ROUNDS = 5_000;
  private static final int CHARS_MAX = 8192;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /// Far more CPU time than any statement needs. Unlike elapsed time, it does not depend on load.
  private static final Duration TIME_MAX = Duration.ofSeconds(2);

  private static final KeySchema KEYS =
      new KeySchema(new KeySchema.KeyAttribute("a", AttributeValue.Type.S), null);

  private final long seed = TestSeed.VALUE;

  @Test
  void randomCharactersAreParsedOrRejected() {
    for (int round = 0; round < ROUNDS; round++) {
      Random random = new Random(seed + round);
      String text = RandomStatements.characters(random, random.nextInt(200));
      assertParsedOrRejected(text, seed + round);
    }
  }

  @Test
  void randomWordsAreParsedOrRejected() {
    int parsed = 0;
    for (int round = 0; round < ROUNDS; round++) {
      Random random = new Random(seed + round);
      parsed += assertParsedOrRejected(RandomStatements.words(random), seed + round);
    }
    assertThat(parsed).as("statements that were parsed").isLessThan(ROUNDS);
  }

  @Test
  void mutatedStatementsAreParsedOrRejected() {
    int parsed = 0;
    for (int round = 0; round < ROUNDS; round++) {
      Random random = new Random(seed + round);
      String text = RandomStatements.mutated(random, RandomStatements.statement(random));
      parsed += assertParsedOrRejected(text, seed + round);
    }
    assertThat(parsed).as("statements that were parsed").isBetween(ROUNDS / 100, ROUNDS - 1);
  }

  @Test
  void generatedStatementsAreParsed() {
    for (int round = 0; round < ROUNDS; round++) {
      String text = RandomStatements.statement(new Random(seed + round));
      assertThat(assertParsedOrRejected(text, seed + round))
          .as("-Dseed=%d: %s", seed + round, text)
          .isEqualTo(1);
    }
  }

  @Test
  void generatedStatementsAreBoundOrRejected() throws IOException {
    int bound = 0;
    for (int round = 0; round < ROUNDS; round++) {
      Random random = new Random(seed + round);
      String text = RandomStatements.statement(random);
      List<AttributeValue> parameters = new ArrayList<>();
      for (int left = StatementParser.parse(text).parameters(); left > 0; left--) {
        parameters.add(RandomStatements.parameter(random));
      }
      try {
        planAndEncode(BoundStatement.of(text, parameters));
        bound++;
      } catch (ApiException rejected) {
        assertThat(rejected.kind()).isEqualTo(ApiException.Kind.VALIDATION);
      } catch (RuntimeException | StackOverflowError broken) {
        throw new AssertionError("-Dseed=" + (seed + round) + ": " + text, broken);
      }
    }
    assertThat(bound).as("statements that were bound").isGreaterThan(ROUNDS / 20);
  }

  /// Plans the statement and checks that its conditions survive wire encoding.
  private static void planAndEncode(BoundStatement statement) throws IOException {
    switch (statement) {
      case BoundStatement.Select select -> {
        switch (select.plan(KEYS)) {
          case ReadPlan.Whole(Condition filter) -> assertRoundTrips(filter);
          case ReadPlan.Ranges ranges -> {
            for (ReadPlan.KeyRange range : ranges.ranges()) {
              assertRoundTrips(range.filter());
            }
          }
          case ReadPlan.Item _ -> {}
        }
      }
      case BoundStatement.Modify modify -> assertRoundTrips(modify.on(KEYS).condition());
      case BoundStatement.Delete delete -> assertRoundTrips(delete.on(KEYS).condition());
      case BoundStatement.Check check -> assertRoundTrips(check.on(KEYS).condition());
      case BoundStatement.Insert insert -> assertRoundTrips(insert.condition(KEYS));
    }
  }

  private static void assertRoundTrips(@Nullable Condition condition) throws IOException {
    if (condition != null) {
      WireWriter out = new WireWriter(256);
      ExpressionEncoder.write(condition, out);
      assertThat(ExpressionDecoder.condition(new WireReader(out.finish()))).isEqualTo(condition);
    }
  }

  @Test
  void deepestConditionsRoundTrip() throws IOException {
    String deep = "NOT ".repeat(297) + "b = 1";
    planAndEncode(BoundStatement.of("DELETE FROM T WHERE a = 'x' AND " + deep, List.of()));
    planAndEncode(BoundStatement.of("UPDATE T REMOVE c WHERE a = 'x' AND " + deep, List.of()));
    planAndEncode(BoundStatement.of("SELECT * FROM T WHERE NOT NOT " + deep, List.of()));
    String nested = "(b = 1 AND ".repeat(99) + "c = 1" + ")".repeat(99);
    planAndEncode(BoundStatement.of("DELETE FROM T WHERE a = 'x' AND " + nested, List.of()));
  }

  @Test
  void longestStatementsTakeLittleTime() {
    for (String part :
        new String[] {
          "(",
          "[",
          "<<",
          "{'a':",
          "NOT ",
          "- ",
          "a.",
          "a[0]",
          "''",
          "\"\"",
          "--",
          "/*",
          "1",
          ".",
          "1e9 ",
          "a OR ",
          "a IN [",
          "f(",
          "?",
          "a,",
          "\n",
          "SET a = 1 "
        }) {
      for (String start : new String[] {"", "SELECT * FROM T WHERE ", "UPDATE T SET a = "}) {
        String text = start + part.repeat((CHARS_MAX - start.length()) / part.length());
        long before = THREADS.getCurrentThreadCpuTime();
        assertParsedOrRejected(text, seed);
        assertThat(Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - before))
            .as("CPU time for %s%s…", start, part)
            .isLessThan(TIME_MAX);
      }
    }
  }

  /// Returns 1 if the statement was parsed, or 0 if it was rejected.
  private static int assertParsedOrRejected(String text, long seed) {
    try {
      StatementParser.parse(text);
      return 1;
    } catch (ApiException rejected) {
      assertThat(rejected.kind()).isEqualTo(ApiException.Kind.VALIDATION);
      return 0;
    } catch (RuntimeException | StackOverflowError broken) {
      String shown = text.substring(0, Math.min(text.length(), 500));
      throw new AssertionError("-Dseed=" + seed + ": " + shown, broken);
    }
  }
}
