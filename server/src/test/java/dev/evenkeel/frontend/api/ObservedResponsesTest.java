package dev.evenkeel.frontend.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Replays the requests in `answers.json` and compares the responses with those recorded from
/// Amazon DynamoDB.
///
/// `differences.txt` lists the cases that are known to differ, grouped by reason. Each reason must
/// match the start of a list item in `docs/reference/compatibility.md`. A listed case that matches
/// the recording fails the test, which keeps the list accurate.
final class ObservedResponsesTest {
  private static final Path COMPATIBILITY = Path.of("..", "docs", "reference", "compatibility.md");
  private static final int POLLS_MAX = 100_000;

  /// The poll limit for a case that is known to differ.
  private static final int POLLS_FEW = 100;

  @RegisterExtension final TestDatabase database = new TestDatabase("us-east-1");

  private final Map<?, ?> observed = Json.object(new String(resource("answers.json"), UTF_8));

  /// The reason for each known difference, by case name.
  private final Map<String, String> reasons = new LinkedHashMap<>();

  private static byte[] resource(String name) {
    try (InputStream in =
        Objects.requireNonNull(
            ObservedResponsesTest.class.getResourceAsStream("/observed/" + name), name)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @BeforeEach
  void readReasons() {
    String reason = "";
    for (String line : new String(resource("differences.txt"), UTF_8).lines().toList()) {
      if (line.startsWith("  ")) {
        assertThat(reasons.put(line.strip(), reason)).as("duplicate: %s", line).isNull();
      } else {
        reason = line;
      }
    }
  }

  @Test
  void responsesMatchDynamoDb() {
    List<Map<?, ?>> tables = elements("tables");
    tables.forEach(table -> ObservedTables.create(database, table));
    String arn =
        database.responseBody(
            "DescribeTable", "{'TableName':'" + tables.getFirst().get("TableName") + "'}");
    String arnPrefix = arn.substring(arn.indexOf("arn:"), arn.indexOf("table/"));
    List<String> wrong = new ArrayList<>();
    for (Map<?, ?> spec : elements("cases")) {
      String name = ObservedCase.name(spec);
      boolean known = reasons.containsKey(name);
      String differing =
          new ObservedCase(spec, database, arnPrefix).difference(known ? POLLS_FEW : POLLS_MAX);
      if (known && differing == null) {
        wrong.add(name + "\n  is answered as observed: take it from the list");
      } else if (!known && differing != null) {
        wrong.add(name + "\n  wants " + spec.get("expect") + "\n  meets " + differing);
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void everyDifferenceIsDocumented() throws IOException {
    List<String> documentation = Files.readAllLines(COMPATIBILITY);
    assertThat(
            reasons.values().stream()
                .distinct()
                .filter(reason -> !isDocumented(reason, documentation)))
        .isEmpty();
  }

  private static boolean isDocumented(String reason, List<String> documentation) {
    return !reason.isEmpty()
        && documentation.stream()
            .anyMatch(line -> line.startsWith("- " + reason) || line.startsWith("| " + reason));
  }

  @SuppressWarnings("unchecked")
  private List<Map<?, ?>> elements(String member) {
    return (List<Map<?, ?>>) Objects.requireNonNull(observed.get(member));
  }
}
