package dev.evenkeel.platform.runtime;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Measures the share of the CPU time that this process could still use. Thread-safe.
///
/// In a container with a quota, the JDK reports the use of that quota. Other containers may keep
/// the host busy although most of the quota is unused, so the host's idle time counts too.
final class IdleCpu {
  private static final int IDLE = 3;
  private static final int IO_WAIT = 4;

  /// Later columns count time that the earlier ones already include.
  private static final int COLUMNS = 8;

  private final Path statistics;
  private final DoubleSupplier load;
  private final AtomicReference<Ticks> last = new AtomicReference<>(new Ticks(0, 0));

  private record Ticks(long idle, long total) {}

  /// @param statistics a file in the format of `/proc/stat`
  /// @param load returns the used share of the container or machine, or a negative number
  IdleCpu(Path statistics, DoubleSupplier load) {
    this.statistics = statistics;
    this.load = load;
  }

  static IdleCpu ofThisMachine() {
    return new IdleCpu(
        Path.of("/proc/stat"),
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)::getCpuLoad);
  }

  /// Returns the idle share since the last call, or 0 if it is unknown.
  double share() {
    double used = load.getAsDouble();
    return used >= 0 ? Math.min(1 - used, shareOfHost()) : 0;
  }

  private double shareOfHost() {
    try (Stream<String> lines = Files.lines(statistics)) {
      long[] ticks =
          Stream.of(lines.findFirst().orElse("").split(" +", -1))
              .skip(1)
              .limit(COLUMNS)
              .mapToLong(Long::parseLong)
              .toArray();
      if (ticks.length < COLUMNS) {
        return 1;
      }
      Ticks now = new Ticks(ticks[IDLE] + ticks[IO_WAIT], LongStream.of(ticks).sum());
      Ticks before = last.getAndSet(now);
      return now.total > before.total
          ? (double) (now.idle - before.idle) / (now.total - before.total)
          : 1;
    } catch (IOException | NumberFormatException _) {
      // Only Linux has the file.
      return 1;
    }
  }
}
