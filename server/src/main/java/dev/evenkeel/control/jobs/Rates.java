package dev.evenkeel.control.jobs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/// Derives the recent rates of jobs from the progress that earlier requests saw. Thread-safe.
final class Rates {
  private static final long SPACING_NANOS = 1_000_000_000;
  private static final long WINDOW_NANOS = 30 * SPACING_NANOS;

  private final AtomicReference<List<Sample>> samples = new AtomicReference<>(List.of());

  private record Sample(long nanos, Map<String, Long> doneBytes) {}

  /// Returns the bytes per second of the jobs that were also seen at least a second ago.
  ///
  /// @param now on the monotonic clock
  Map<String, Long> update(Map<String, Long> doneBytes, long now) {
    List<Sample> recent =
        samples.updateAndGet(before -> {
          List<Sample> next = new ArrayList<>(before);
          next.removeIf(each -> now - each.nanos > WINDOW_NANOS);
          if (next.isEmpty() || now - next.getLast().nanos >= SPACING_NANOS) {
            next.add(new Sample(now, doneBytes));
          }
          return next;
        });
    Map<String, Long> rates = new HashMap<>();
    for (Sample sample : recent) {
      sample.doneBytes.forEach((job, before) -> {
        // Progress falls when a part has to start again.
        long added = doneBytes.getOrDefault(job, -1L) - before;
        if (added >= 0 && now - sample.nanos >= SPACING_NANOS) {
          rates.putIfAbsent(job, Math.round(added * 1e9 / (now - sample.nanos)));
        }
      });
    }
    return rates;
  }
}
