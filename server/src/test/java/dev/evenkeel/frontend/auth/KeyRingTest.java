package dev.evenkeel.frontend.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyRingTest {
  private static AccessKey key(String id, String secret) {
    return new AccessKey(id, secret, Instant.ofEpochSecond(7));
  }

  @Test
  void staleNodeDoesNotResurrectRemovedKey() {
    KeyRing all = KeyRing.NONE.with(key("AAAA", "secret"), 10).with(key("BBBB", "secret"), 11);
    KeyRing removed = all.without("AAAA", 5);
    assertThat(removed.merge(all).keys()).containsOnlyKeys("BBBB");
    assertThat(all.merge(removed).keys()).containsOnlyKeys("BBBB");
    KeyRing again = removed.with(key("AAAA", "another"), 3);
    assertThat(all.merge(again).merge(removed).keys().get("AAAA"))
        .isEqualTo(key("AAAA", "another"));
  }

  /// All nodes converge, regardless of the order and number of merges.
  @Test
  void mergesConverge() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<KeyRing> nodes = new ArrayList<>(List.of(KeyRing.NONE, KeyRing.NONE, KeyRing.NONE));
      for (int step = 0; step < 30; step++) {
        int node = random.nextInt(nodes.size());
        String id = "KEY" + random.nextInt(3);
        KeyRing known = nodes.get(node);
        nodes.set(
            node,
            switch (random.nextInt(3)) {
              case 0 -> known.with(key(id, "s" + random.nextInt(2)), random.nextInt(5));
              case 1 -> known.without(id, random.nextInt(5));
              default -> known.merge(KeyRing.parse(nodes.get(random.nextInt(3)).toString()));
            });
      }
      String first = nodes.get(0).merge(nodes.get(1)).merge(nodes.get(2)).toString();
      assertThat(nodes.get(2).merge(nodes.get(0)).merge(nodes.get(1)).merge(nodes.get(0)))
          .as("seed %d", seed)
          .hasToString(first);
    }
  }

  @Test
  void rejectsMalformedText() {
    assertThat(KeyRing.parse("")).isEqualTo(KeyRing.NONE);
    assertThatThrownBy(() -> KeyRing.parse("AAAA")).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> KeyRing.parse("AAAA x")).isInstanceOf(IllegalArgumentException.class);
  }
}
