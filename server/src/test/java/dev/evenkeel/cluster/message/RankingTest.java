package dev.evenkeel.cluster.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RankingTest {
  @ParameterizedTest
  @ValueSource(strings = {"123", "321", "231"})
  void tiesDoNotDependOnTheOrderOfResponses(String order) {
    Ranking ranking = new Ranking(2);
    order
        .chars()
        .map(Character::getNumericValue)
        .forEach(source -> {
          ranking.from(source);
          ranking.add(new SearchOutcome.Deferred(0.5, new Bytes(new byte[0]), source));
        });
    assertThat(ranking.deferred()).extracting(SearchOutcome.Deferred::bytes).containsExactly(1, 2);
  }
}
