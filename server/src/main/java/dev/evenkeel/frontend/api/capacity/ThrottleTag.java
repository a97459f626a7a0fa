package dev.evenkeel.frontend.api.capacity;

import dev.evenkeel.data.model.Table;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The table tag that sets a fraction of requests to throttle regardless of load. Unlike other
/// faults on request, it works on every server. Thread-safe.
final class ThrottleTag {
  private static final String KEY = "evenkeel:throttle";

  /// Beyond this many tables, all counts start again, which discards those of deleted tables.
  private static final int TABLES_MAX = 10_000;

  private final Map<Long, EvenShare> shares = new ConcurrentHashMap<>();

  /// Counts a request to the table, and returns whether to throttle it.
  boolean throttles(Table table) {
    double fraction = table.tags().isEmpty() ? 0 : fraction(table.tags().get(KEY));
    if (fraction > 0 && shares.size() > TABLES_MAX) {
      shares.clear();
    }
    return fraction > 0
        && shares.computeIfAbsent(table.id(), _ -> new EvenShare()).selects(fraction);
  }

  private static double fraction(@Nullable String tag) {
    try {
      return tag == null ? 0 : Math.clamp(Double.parseDouble(tag), 0, 1);
    } catch (NumberFormatException _) {
      return 0;
    }
  }
}
