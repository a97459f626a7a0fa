package dev.evenkeel.frontend.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the tables in `rules/`, which have one entry for each rule that a recording of AWS showed.
///
/// An entry is a paragraph: the rule, then requests as `Operation members`, each followed by an
/// indented line with a part of its response. `SQL` stands for ExecuteStatement and its statement.
/// The entries of a file share one database.
class RuleTablesTest {
  private static final String ARN = "arn:aws:dynamodb:local:000000000000:table/Tab";

  @RegisterExtension final TestDatabase database = new TestDatabase();

  @ParameterizedTest
  @ValueSource(strings = {"stages", "items", "statements", "resources"})
  void followsEachRule(String name) throws IOException {
    database.ok(
        "CreateTable",
        NewTable.of("Tab", "p:S s:S")
            .local("local", "l:S", "KEYS_ONLY")
            .global("global", "g:S r:S", "KEYS_ONLY")
            .stream("KEYS_ONLY")
            .json());
    database.awaitActive("Tab");
    for (int i = 1; i <= 3; i++) {
      database.ok(
          "PutItem",
          "'Item':{'p':{'S':'a'},'s':{'S':'%d'},'l':{'S':'l%d'},'g':{'S':'g%d'},'r':{'S':'r'},'n':{'N':'%d'}}"
              .formatted(i, i, i, i));
    }
    SoftAssertions softly = new SoftAssertions();
    for (String entry : read(name).split("\n\n", -1)) {
      List<String> lines = entry.lines().toList();
      assertThat(lines.size() % 2 == 1 && lines.size() > 1).as("form of " + entry).isTrue();
      for (int i = 1; i < lines.size(); i += 2) {
        softly
            .assertThat(send(lines.get(i)))
            .as("%s: %s", lines.getFirst(), lines.get(i))
            .contains(expanded(lines.get(i + 1).strip()));
      }
    }
    softly.assertAll();
  }

  private String send(String line) {
    String[] parts = expanded(line).split(" ", 2);
    return parts[0].equals("SQL")
        ? database.responseBody(
            "ExecuteStatement",
            Statements.of(parts[1], "'ConsistentRead':true", "'ReturnConsumedCapacity':'TOTAL'"))
        : database.responseBody(parts[0], parts[1].replace("`", "\\u0027"));
  }

  /// `[TEXT]` is the start of an error's message, so that an entry can rule out a prefix.
  private static String expanded(String text) {
    return text.replace("[KEY]", "{'p':{'S':'a'},'s':{'S':'1'}}")
        .replace("[DEEP]", "{'L':[".repeat(70) + "]}".repeat(70))
        .replace("[LONG]", "x".repeat(65_536))
        .replace("[HUGE]", "x".repeat(409_600))
        .replace("[400 TERMS]", "n = :v AND ".repeat(399).replace(" = ", "=") + "n=:v")
        .replace("[ARN]", ARN)
        .replace("[FOREIGN ARN]", ARN.replace("000000000000", "111111111111"))
        .replace("[ONE]", "[TEXT]1 validation error detected: ")
        .replace("[BAD]", "[TEXT]One or more parameter values were invalid: ")
        .replace("[TEXT]", "essage':'")
        .replace("[FAILED]", "failed to satisfy constraint:");
  }

  private static String read(String name) throws IOException {
    try (InputStream in = RuleTablesTest.class.getResourceAsStream("/rules/" + name + ".txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    }
  }
}
