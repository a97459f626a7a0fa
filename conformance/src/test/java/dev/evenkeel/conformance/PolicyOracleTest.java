package dev.evenkeel.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares policy evaluation with `iam-simulate`, which runs as a separate process.
@Tag("slow")
@Tag("long")
class PolicyOracleTest {
  private static final int CASES = 10_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @Test
  void generatedCasesAgreeWithAnIndependentEvaluator(@TempDir Path directory) throws Exception {
    for (String file : List.of("package.json", "package-lock.json", "oracle.mjs")) {
      Files.copy(Path.of("src/test/applications/policy-oracle", file), directory.resolve(file));
    }
    Tool tool = Tool.in(directory);
    tool.require(
        "npm cannot fetch iam-simulate",
        TIMEOUT,
        List.of("npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts"));
    List<PolicyCase> cases = IntStream.range(0, CASES).mapToObj(PolicyCase::new).toList();
    Files.write(directory.resolve("cases"), cases.stream().map(PolicyCase::toJson).toList());

    List<String> expected =
        tool.run(TIMEOUT, List.of("node", "oracle.mjs", "cases"))
            .orFail()
            .output()
            .lines()
            .toList();

    List<String> differences = new ArrayList<>();
    Map<String, Integer> results = new TreeMap<>();
    for (int i = 0; i < CASES; i++) {
      String result = cases.get(i).evaluate();
      results.merge(result, 1, Integer::sum);
      if (!result.equals(expected.get(i))) {
        differences.add(result + " instead of " + expected.get(i) + ": " + cases.get(i).toJson());
      }
    }
    differences.sort(Comparator.comparingInt(String::length));
    assertThat(differences.stream().limit(10)).as("%d cases differ", differences.size()).isEmpty();
    assertThat(results)
        .hasSize(3)
        .allSatisfy((_, count) -> assertThat(count).isGreaterThan(CASES / 10));
  }
}
