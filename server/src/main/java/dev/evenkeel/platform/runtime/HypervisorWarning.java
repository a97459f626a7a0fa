package dev.evenkeel.platform.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Warns when a node of a multi-node cluster starts in a virtual machine. If the hypervisor pauses
/// the VM, all its clocks may stop, so the node cannot detect how long it was paused.
final class HypervisorWarning {
  private static final System.Logger LOGGER = System.getLogger(HypervisorWarning.class.getName());

  /// On Linux, the x86 CPU flags in this file reveal a hypervisor.
  private static final Path CPU_INFO = Path.of("/proc/cpuinfo");

  private static final Pattern FLAGS = Pattern.compile("flags\\s*:.*");

  private HypervisorWarning() {}

  static void logIfVirtualized() {
    if (isVirtualized(CPU_INFO)) {
      LOGGER.log(
          System.Logger.Level.INFO,
          "running in a VM: if the hypervisor pauses it for longer than the lease duration, this"
              + " node may serve stale reads until it receives a message from another node;"
              + " stop the node before pausing the VM");
    }
  }

  /// Whether the CPU flags include `hypervisor`. False if the file is missing or has no flags.
  ///
  /// @param cpuInfo a file in the format of `/proc/cpuinfo`
  static boolean isVirtualized(Path cpuInfo) {
    try (Stream<String> lines = Files.lines(cpuInfo, StandardCharsets.ISO_8859_1)) {
      return lines
          .filter(line -> FLAGS.matcher(line).matches())
          .limit(1)
          .anyMatch(flags -> Arrays.asList(flags.split("\\s+", -1)).contains("hypervisor"));
    } catch (IOException e) {
      return false;
    }
  }
}
