package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the verification of the records that consumers received.
class VersionsTest {
  private static final int KEYS = 2;
  private static final int ROUNDS = 3;

  private final List<StreamConsumer.Line> all = new ArrayList<>();

  VersionsTest() {
    for (int round = 1; round <= ROUNDS; round++) {
      for (int key = 0; key < KEYS; key++) {
        all.add(new StreamConsumer.Line("key-" + key, Integer.toString(round)));
      }
    }
  }

  private static void assertRejected(List<StreamConsumer.Line> lines) {
    assertThatThrownBy(() -> Versions.verify(lines, KEYS, ROUNDS))
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void acceptsEachVersionOnce() {
    assertThat(Versions.verify(all, KEYS, ROUNDS)).isZero();
    assertThat(Versions.hasAll(all, all.size())).isTrue();
    assertThat(Versions.hasAll(all, all.size() + 1)).isFalse();
  }

  @Test
  void detectsMissingVersion() {
    for (int i = 0; i < all.size(); i++) {
      List<StreamConsumer.Line> lines = new ArrayList<>(all);
      lines.remove(i);
      assertRejected(lines);
    }
  }

  @Test
  void detectsVersionsOutOfOrder() {
    List<StreamConsumer.Line> lines = new ArrayList<>(all);
    lines.add(lines.remove(2));
    assertRejected(lines);
  }

  @Test
  void countsReplayedVersionsAndRejectsGaps() {
    List<StreamConsumer.Line> lines = new ArrayList<>(all.subList(0, 4));
    lines.addAll(all);
    assertThat(Versions.verify(lines, KEYS, ROUNDS)).isEqualTo(4);
    lines.remove(6);
    assertRejected(lines);
  }
}
