package dev.evenkeel.control.autoadmin.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SmoothedLoadTest {
  @Test
  void ignoresSmallFluctuations() {
    SmoothedLoad load = new SmoothedLoad();
    assertThat(load.update(Map.of(1L, 1_000L))).isEqualTo(Map.of(1L, 1_000L));
    assertThat(load.update(Map.of(1L, 1_400L))).isEqualTo(Map.of(1L, 1_000L));
    assertThat(load.update(Map.of(1L, 700L))).isEqualTo(Map.of(1L, 1_000L));
    assertThat(load.update(Map.of(1L, 1_600L, 2L, 300L))).isEqualTo(Map.of(1L, 1_600L, 2L, 300L));
    assertThat(load.update(Map.of())).isEmpty();
  }
}
