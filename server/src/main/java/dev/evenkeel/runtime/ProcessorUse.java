package dev.evenkeel.runtime;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Which share of the machine's processors this process takes. Any thread.
final class ProcessorUse {
  private final com.sun.management.@Nullable OperatingSystemMXBean system =
      ManagementFactory.getOperatingSystemMXBean()
              instanceof com.sun.management.OperatingSystemMXBean found
          ? found
          : null;

  private final ReentrantLock looking = new ReentrantLock();

  /// Guarded by `looking`, as is the next.
  private final Window second = new Window(Duration.ofSeconds(1));

  private final Window moment = new Window(Duration.ofMillis(200));
  private volatile double share;

  /// High after a busy second, and low a moment after that has ended: whoever sheds load by it does
  /// not go on for what is over. 0 where the JVM cannot tell.
  double share() {
    if (system != null && looking.tryLock()) {
      try {
        long now = System.nanoTime();
        long used = system.getProcessCpuTime() / system.getAvailableProcessors();
        share = Math.min(second.share(used, now), moment.share(used, now));
      } finally {
        looking.unlock();
      }
    }
    return share;
  }

  /// Answers as before until its time is over.
  private static final class Window {
    private final long nanos;
    private long begun;
    private long usedBefore = -1;
    private double share;

    Window(Duration length) {
      this.nanos = length.toNanos();
    }

    double share(long used, long now) {
      if (usedBefore < 0 || now - begun >= nanos) {
        share = usedBefore < 0 ? 0 : (double) (used - usedBefore) / (now - begun);
        usedBefore = used;
        begun = now;
      }
      return share;
    }
  }
}
