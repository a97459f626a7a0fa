package dev.evenkeel.control.memory;

import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.platform.environment.Environment;
import java.util.List;

/// Detects a heap that is nearly full.
///
/// A single reading includes garbage, and means little. The alarm is raised only if no reading in
/// its whole pending time is lower, which shows that the collections free almost nothing.
public final class HeapAlarm {
  private static final int PERCENT_MAX = 85;

  private HeapAlarm() {}

  public static List<Symptom> symptoms(Environment environment, String process) {
    if (100 * environment.usedHeapShare() < PERCENT_MAX) {
      return List.of();
    }
    long megabytes = environment.memory().heap().bytes() >> 20;
    return List.of(
        new Symptom(
            AlarmKind.HEAP_NEARLY_FULL,
            process,
            "the heap of "
                + process
                + " stays over "
                + PERCENT_MAX
                + "% of its "
                + megabytes
                + " MB",
            "the process may run out of memory and exit; restart it with a larger --memory"));
  }
}
