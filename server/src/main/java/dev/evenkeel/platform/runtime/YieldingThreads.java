package dev.evenkeel.platform.runtime;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;

/// Lets the threads of requests preempt compilers, compactions and long steps. Not thread-safe.
///
/// Since Linux 6.12, a thread that wakes up can preempt one that has requested a longer time slice.
/// Unlike a lower priority, a longer slice leaves a thread its share of the CPU, so it cannot
/// starve. Earlier kernels ignore the request. See `sched_setattr(2)`.
public final class YieldingThreads {
  /// The JVM and RocksDB start these threads on demand.
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  static final Duration SLICE = Duration.ofMillis(10);
  private static final Pattern NAMES =
      Pattern.compile(
          "C[12] Compiler|rocksdb:|long-step|log-segments|preload-files|scrub-reads|read-");
  private static final Path THREADS = Path.of("/proc/self/task");

  /// The number of `sched_setattr`, or 0 if it is unknown. `sched_getattr` has the next number.
  private static final long SET_ATTRIBUTES =
      switch (System.getProperty("os.name") + " " + System.getProperty("os.arch")) {
        case "Linux amd64" -> 314;
        case "Linux aarch64" -> 274;
        default -> 0;
      };

  // The layout of `struct sched_attr`.
  private static final long POLICY_AT = 4;
  private static final long FLAGS_AT = 8;
  private static final long SLICE_AT = 24;
  private static final long ATTRIBUTES_BYTES = 48;

  private static final int NORMAL_POLICY = 0;
  private static final long NOT_INHERITED = 1;

  private Set<String> known = Set.of();

  /// Linked on first use, which keeps it out of the startup.
  private static final class Kernel {
    @SuppressWarnings("restricted")
    private static final MethodHandle SYSCALL =
        Linker.nativeLinker()
            .downcallHandle(
                Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                FunctionDescriptor.of(
                    JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG, JAVA_LONG),
                Linker.Option.firstVariadicArg(1));

    @SuppressWarnings("restricted")
    private static final MethodHandle YIELD =
        Linker.nativeLinker()
            .downcallHandle(
                Linker.nativeLinker().defaultLookup().findOrThrow("sched_yield"),
                FunctionDescriptor.ofVoid());

    static boolean call(long number, long thread, MemorySegment attributes, long argument) {
      try {
        return (long) SYSCALL.invokeExact(number, thread, attributes, argument, 0L) == 0;
      } catch (Throwable e) {
        throw new AssertionError("unexpected exception from a native call", e);
      }
    }

    private Kernel() {}
  }

  /// On a virtual thread, `Thread.yield` would not reach the kernel. Thread-safe.
  static void yieldCpu() {
    try {
      if (SET_ATTRIBUTES != 0) {
        Kernel.YIELD.invokeExact();
      }
    } catch (Throwable e) {
      throw new AssertionError("unexpected exception from a native call", e);
    }
  }

  /// Adjusts the threads that have started since the last call.
  public void poll() {
    String[] threads = THREADS.toFile().list();
    if (SET_ATTRIBUTES == 0 || threads == null) {
      return;
    }
    for (String thread : threads) {
      if (!known.contains(thread) && shouldYield(thread)) {
        lengthenSlice(Long.parseLong(thread));
      }
    }
    known = Set.copyOf(Arrays.asList(threads));
  }

  private static boolean shouldYield(String thread) {
    try {
      return NAMES.matcher(Files.readString(THREADS.resolve(thread, "comm"))).lookingAt();
    } catch (IOException _) {
      // The thread has exited.
      return false;
    }
  }

  /// Keeps any policy and priority that the operator has set.
  private static void lengthenSlice(long thread) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment attributes = arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
      if (Kernel.call(SET_ATTRIBUTES + 1, thread, attributes, ATTRIBUTES_BYTES)
          && attributes.get(JAVA_INT, POLICY_AT) == NORMAL_POLICY) {
        attributes.set(JAVA_LONG, FLAGS_AT, NOT_INHERITED);
        attributes.set(JAVA_LONG, SLICE_AT, SLICE.toNanos());
        Kernel.call(SET_ATTRIBUTES, thread, attributes, 0);
      }
    }
  }
}
