package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdleCpuTest {
  @TempDir private Path directory;

  @Test
  void unusedQuotaIsNotIdleTimeOnABusyHost() throws IOException {
    Path statistics = directory.resolve("stat");
    IdleCpu cpu = new IdleCpu(statistics, () -> 0.25);
    assertThat(cpu.share()).as("without the file").isEqualTo(0.75);

    Files.writeString(statistics, "cpu  100 0 0 9900 0 0 0 0 0 0\ncpu0 1 2 3\n");
    assertThat(cpu.share()).as("on an idle host").isEqualTo(0.75);

    Files.writeString(statistics, "cpu  150 0 20 9904 1 0 0 25 50 0\n");
    assertThat(cpu.share()).as("on a busy host").isEqualTo(0.05);
  }
}
