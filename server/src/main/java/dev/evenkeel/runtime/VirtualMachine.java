package dev.evenkeel.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Warns when a node of a multi-node cluster starts in a virtual machine. If the hypervisor pauses
/// the VM, all its clocks may stop, so the node cannot detect how long it was paused.
final class VirtualMachine {
  private static final System.Logger LOGGER = System.getLogger(VirtualMachine.class.getName());

  /// On Linux, the x86 CPU flags in this file reveal a hypervisor.
  private static final Path PROCESSORS = Path.of("/proc/cpuinfo");

  private static final Pattern FLAGS = Pattern.compile("flags\\s*:.*");

  private VirtualMachine() {}

  static void announce() {
    if (isHosted(PROCESSORS)) {
      LOGGER.log(
          System.Logger.Level.INFO,
          "running in a VM: if the hypervisor pauses it for longer than the lease duration, this" + " node may serve stale reads until it receives a message from another node;" + " stop the node before pausing the VM");
    }
  }

  /// Whether the CPU flags include `hypervisor`. False if the file is missing or has no flags.
  ///
  /// @param processors a file in the format of `/proc/cpuinfo`
  static boolean isHosted(Path processors) {
    try (Stream<String> lines = Files.lines(processors, StandardCharsets.ISO_8859_1)) {
      return lines
          .filter(line -> FLAGS.matcher(line).matches())
          .limit(1)
          .anyMatch(flags -> Arrays.asList(flags.split("\\s+", -1)).contains("hypervisor"));
    } catch (IOException e) {
      return false;
    }
  }
}
