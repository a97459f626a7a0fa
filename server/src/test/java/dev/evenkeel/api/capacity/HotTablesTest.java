package dev.evenkeel.api.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.environment.ManualEnvironment;
import dev.evenkeel.message.KeyUse;
import dev.evenkeel.model.AttributeValue.S;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class HotTablesTest {
  private final ManualEnvironment environment = new ManualEnvironment();
  private final HotTables hot = new HotTables(environment.clock());

  @Test
  void keysThatAreUsedInTurnAreCountedAlike() {
    for (int i = 0; i < 40_000; i++) {
      hot.met(1, new S("key " + i % 4), false);
    }

    assertThat(hot.of(1))
        .hasSize(4)
        .allSatisfy(use -> assertThat(use.requests()).isBetween(8_500L, 11_500L));
  }

  @Test
  void theMostThrottledKeyIsToldThoughOthersAreUsedMore() {
    for (int i = 0; i < 30_000; i++) {
      hot.met(1, new S("key " + i % 30), false);
    }
    hot.met(1, new S("large"), true);

    List<KeyUse> most = KeyUse.most(hot.of(1));

    assertThat(most).hasSize(21).endsWith(new KeyUse("large", 1, 1));
  }

  @Test
  void tablesThatNobodyUsesAreForgotten() {
    long hit = environment.wallMillis;
    hot.met(1, new S("a"), true);
    environment.wallMillis = hit + Duration.ofMinutes(2).toMillis();

    hot.met(2, new S("a"), true);

    assertThat(hot.size()).isOne();
  }
}
