package dev.evenkeel.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReleaseTest {
  @Test
  void separatesTheNumberFromTheCommit() {
    assertThat(Release.parse("1.2.3+abc1234-dirty"))
        .isEqualTo(new Release("1.2.3", "abc1234-dirty"));
  }

  @Test
  void theCommitIsOptional() {
    assertThat(Release.parse("development")).isEqualTo(new Release("development", "unknown"));
  }
}
