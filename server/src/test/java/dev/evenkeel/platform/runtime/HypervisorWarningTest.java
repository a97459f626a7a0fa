package dev.evenkeel.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HypervisorWarningTest {
  @TempDir Path directory;

  private boolean isVirtualized(String cpuInfo) throws IOException {
    return HypervisorWarning.isVirtualized(
        Files.writeString(directory.resolve("cpuinfo"), cpuInfo));
  }

  @Test
  void detectsHypervisorCpuFlag() throws IOException {
    assertThat(isVirtualized("processor\t: 0\nflags\t\t: fpu vme hypervisor lahf_lm\n")).isTrue();
    assertThat(isVirtualized("processor\t: 0\nflags\t\t: fpu vme lahf_lm\n")).isFalse();
    assertThat(isVirtualized("processor\t: 0\nmodel name\t: a hypervisor \n")).isFalse();
  }

  @Test
  void missingCpuInfoMeansNotVirtualized() {
    assertThat(HypervisorWarning.isVirtualized(directory.resolve("missing"))).isFalse();
  }
}
