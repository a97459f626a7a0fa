package dev.evenkeel.platform.runtime;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/// Keeps the Java heap from shrinking while the process is busy. Not thread-safe.
///
/// The launcher's options shrink the heap to twice the live data after every marking cycle. That
/// suits an idle process. In a busy one, a backup or an export would then cause several times as
/// many pauses, and their large arrays would start further marking cycles.
final class HeapSizing {
  private static final String FREE_MIN = "MinHeapFreeRatio";
  private static final String FREE_MAX = "MaxHeapFreeRatio";
  private static final String PERIODIC_COLLECTION = "G1PeriodicGCInterval";
  private static final String NEVER = "0";
  private static final Options BUSY = new Options("70", "100", NEVER);

  /// The options to restore, or null while they are in effect.
  private @Nullable Options idle;

  /// @param freeMin the least percentage of the heap that is free after a marking cycle
  private record Options(String freeMin, String freeMax, String periodicCollection) {}

  void setBusy(boolean isBusy) {
    if (isBusy && idle == null) {
      Options current = new Options(get(FREE_MIN), get(FREE_MAX), get(PERIODIC_COLLECTION));
      // Without periodic collections, this JVM was not started by the launcher.
      if (!current.periodicCollection.equals(NEVER)) {
        idle = current;
        apply(BUSY);
      }
    } else if (!isBusy && idle != null) {
      apply(idle);
      idle = null;
    }
  }

  private static void apply(Options options) {
    // The JVM rejects a minimum above the maximum at any moment.
    jvm().setVMOption(FREE_MAX, BUSY.freeMax);
    jvm().setVMOption(FREE_MIN, options.freeMin);
    jvm().setVMOption(FREE_MAX, options.freeMax);
    jvm().setVMOption(PERIODIC_COLLECTION, options.periodicCollection);
  }

  private static String get(String option) {
    return jvm().getVMOption(option).getValue();
  }

  private static HotSpotDiagnosticMXBean jvm() {
    return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
  }
}
