package dev.evenkeel.platform.runtime;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Reads Linux's `CLOCK_BOOTTIME`, which keeps running while the machine is suspended; see
/// clock_gettime(2).
///
/// The downcall is linked as critical. It takes tens of nanoseconds, needs no thread state
/// transition, and writes to a heap array, so threads need no native memory of their own.
final class BootClock {
  private static final System.Logger LOGGER = System.getLogger(BootClock.class.getName());

  /// From linux/time.h.
  private static final int CLOCK_BOOTTIME = 7;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /// Null if the clock is unavailable. A constant, so that the JIT compiler can inline the call.
  private static final @Nullable MethodHandle CLOCK_GETTIME = link();

  private BootClock() {}

  /// Whether the clock is available. If it is not, the reason has been logged.
  static boolean isAvailable() {
    return CLOCK_GETTIME != null;
  }

  /// Returns the nanoseconds since boot.
  static long nanos() {
    MethodHandle function = CLOCK_GETTIME;
    if (function == null) {
      throw new IllegalStateException("CLOCK_BOOTTIME is not available");
    }
    return read(function);
  }

  private static long read(MethodHandle function) {
    // A 64-bit `timespec`: seconds and nanoseconds.
    long[] time = new long[2];
    int error;
    try {
      error = (int) function.invokeExact(CLOCK_BOOTTIME, MemorySegment.ofArray(time));
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new AssertionError("unexpected exception from a native call", e);
    }
    if (error != 0) {
      throw new UnsupportedOperationException("clock_gettime does not support CLOCK_BOOTTIME");
    }
    return time[0] * NANOS_PER_SECOND + time[1];
  }

  @SuppressWarnings("restricted")
  private static @Nullable MethodHandle link() {
    if (!System.getProperty("os.name", "").toLowerCase(Locale.ROOT).equals("linux")) {
      logUnavailable("CLOCK_BOOTTIME requires Linux");
      return null;
    }
    try {
      Linker linker = Linker.nativeLinker();
      MethodHandle function =
          linker.downcallHandle(
              linker.defaultLookup().findOrThrow("clock_gettime"),
              FunctionDescriptor.of(
                  ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS),
              Linker.Option.critical(true));
      read(function);
      return function;
    } catch (RuntimeException | LinkageError e) {
      logUnavailable(String.valueOf(e.getMessage()));
      return null;
    }
  }

  private static void logUnavailable(String reason) {
    LOGGER.log(
        System.Logger.Level.INFO,
        "the monotonic clock may stop while this machine is suspended: " + reason);
  }
}
