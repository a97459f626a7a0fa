package dev.evenkeel.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that some make target runs every test. The tag `slow` only excludes a test from CI, so it
/// needs a second tag beside it that a target selects.
class TestTiersTest {
  private static final Pattern ADJACENT_TAGS = Pattern.compile("(?:@Tag\\(\"[a-z]+\"\\)\\s*)+");

  private static final List<String> TIERS = List.of("mutants", "long");

  @ParameterizedTest
  @ValueSource(strings = {"server", "testing", "conformance", "chaos", "fuzz", "bench"})
  void everySlowTestHasATier(String module) {
    // `make mutants` runs only two modules.
    List<String> tiers = module.matches("server|chaos") ? TIERS : List.of("long");
    SourceRules sources = new SourceRules(Path.of("..", module, "src", "test", "java"));
    assertThat(sources.matching(source -> lacksTier(source, tiers)))
        .as("files in which the tag 'slow' has none of %s beside it", tiers)
        .isEmpty();
  }

  @Test
  void theTierOfAnotherTestDoesNotCount() {
    String tagged = "@Tag(\"slow\")\n@Tag(\"long\") void a() {}";
    assertThat(lacksTier(tagged, TIERS)).isFalse();
    assertThat(lacksTier(tagged + "@Tag(\"slow\") void b() {}", TIERS)).isTrue();
  }

  private static boolean lacksTier(String source, List<String> tiers) {
    return ADJACENT_TAGS
        .matcher(source)
        .results()
        .map(MatchResult::group)
        .anyMatch(tags -> tags.contains("\"slow\"") && tiers.stream().noneMatch(tags::contains));
  }
}
