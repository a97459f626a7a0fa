package dev.evenkeel.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.http.HttpLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

class FileDescriptorLimitTest {
  private static final HttpLimits LIMITS = HttpLimits.defaults();

  @Test
  void connectionsLeaveHalfToLogAndStore() {
    assertThat(FileDescriptorLimit.fit(LIMITS, 1_024).connectionsMax()).isEqualTo(512);
    assertThat(FileDescriptorLimit.fit(LIMITS, 1).connectionsMax()).isEqualTo(1);
  }

  @Test
  void keepsLimitsThatFit() {
    assertThat(FileDescriptorLimit.fit(LIMITS, 20_000)).isSameAs(LIMITS);
    assertThat(FileDescriptorLimit.fit(LIMITS, Long.MAX_VALUE)).isSameAs(LIMITS);
  }

  @Test
  void parsesSoftLimit() {
    assertThat(
            FileDescriptorLimit.limit(
                List.of(
                    "Limit                     Soft Limit           Hard Limit           Units     ",
                    "Max processes             96286                96286                processes ",
                    "Max open files            1024                 524288               files     ")))
        .isEqualTo(1_024);
    assertThat(
            FileDescriptorLimit.limit(
                List.of(
                    "Max open files            unlimited            unlimited            files")))
        .isEqualTo(Long.MAX_VALUE);
    assertThat(FileDescriptorLimit.limit(List.of())).isEqualTo(Long.MAX_VALUE);
  }
}
