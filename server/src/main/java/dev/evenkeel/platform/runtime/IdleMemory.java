package dev.evenkeel.platform.runtime;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Returns free heap and memory cached by `malloc` to the operating system when the process is
/// idle.
///
/// It does nothing under load, because freed memory is soon reused and faulting in a new page costs
/// as much as a small request. A trim also stalls requests, for about 150 ms in a process of 2 GB.
/// Not thread-safe.
public final class IdleMemory {
  /// How often to poll.
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  /// The process is idle if it uses less CPU time than this between two polls.
  private static final Duration IDLE_CPU_TIME = Duration.ofMillis(500);

  /// Trims several times, because memory keeps being freed as stores flush and the JVM collects
  /// garbage.
  private static final int TRIM_COUNT = 6;

  private final Supplier<Duration> cpuTime;
  private final Consumer<Boolean> onBusy;
  private final Runnable releaseCaches;
  private final Runnable trimmer;
  private Duration lastCpuTime = Duration.ZERO;

  /// The number of trims still due since the process was last busy.
  private int trimsDue;

  /// @param cpuTime supplies the CPU time that the process has used since it started
  /// @param onBusy receives at every poll whether the process is busy
  IdleMemory(
      Supplier<Duration> cpuTime,
      Consumer<Boolean> onBusy,
      Runnable releaseCaches,
      Runnable trimmer) {
    this.cpuTime = cpuTime;
    this.onBusy = onBusy;
    this.releaseCaches = releaseCaches;
    this.trimmer = trimmer;
  }

  /// @param releaseCaches asks components to release the memory that they hold for future work
  public static IdleMemory ofProcess(Runnable releaseCaches) {
    return new IdleMemory(
        () -> ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO),
        new HeapSizing()::setBusy,
        releaseCaches,
        IdleMemory::trim);
  }

  public void poll() {
    Duration now = cpuTime.get();
    boolean isBusy = now.minus(lastCpuTime).compareTo(IDLE_CPU_TIME) > 0;
    lastCpuTime = now;
    onBusy.accept(isBusy);
    if (isBusy) {
      trimsDue = TRIM_COUNT;
    } else if (trimsDue > 0) {
      if (trimsDue == TRIM_COUNT) {
        releaseCaches.run();
      }
      trimsDue--;
      trimmer.run();
    }
  }

  /// Calls `malloc_trim`. Does nothing unless the C library is glibc.
  @SuppressWarnings("restricted")
  static void trim() {
    Linker linker = Linker.nativeLinker();
    linker
        .defaultLookup()
        .find("malloc_trim")
        .ifPresent(function ->
            call(
                linker.downcallHandle(
                    function, FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG))));
  }

  private static void call(MethodHandle function) {
    try {
      int _ = (int) function.invokeExact(0L);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new AssertionError("unexpected exception from a native call", e);
    }
  }
}
