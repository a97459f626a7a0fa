package dev.evenkeel.runtime;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.util.function.Supplier;

/// Returns memory cached by `malloc` to the operating system when the process is idle.
///
/// It does nothing under load, because freed memory is soon reused and faulting in a new page costs
/// as much as a small request. Not thread-safe.
public final class SpareMemory {
  /// How often to poll.
  public static final Duration LOOK = Duration.ofSeconds(10);

  /// The process is idle if it uses less CPU time than this between two polls.
  private static final Duration REST = Duration.ofMillis(500);

  /// Trims several times, because memory keeps being freed as stores flush and the JVM collects
  /// garbage.
  private static final int TIMES = 6;

  private final Supplier<Duration> processorTime;
  private final Runnable letGo;
  private final Runnable giveBack;
  private Duration seen = Duration.ZERO;

  /// The number of trims still due since the process was last busy.
  private int due;

  /// @param processorTime supplies the CPU time that the process has used since it started
  SpareMemory(Supplier<Duration> processorTime, Runnable letGo, Runnable giveBack) {
    this.processorTime = processorTime;
    this.letGo = letGo;
    this.giveBack = giveBack;
  }

  /// @param letGo asks components to release the memory that they hold for future work
  public static SpareMemory ofProcess(Runnable letGo) {
    return new SpareMemory(
        () -> ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO),
        letGo,
        SpareMemory::trim);
  }

  public void look() {
    Duration now = processorTime.get();
    boolean works = now.minus(seen).compareTo(REST) > 0;
    seen = now;
    if (works) {
      due = TIMES;
    } else if (due > 0) {
      if (due == TIMES) {
        letGo.run();
      }
      due--;
      giveBack.run();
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
