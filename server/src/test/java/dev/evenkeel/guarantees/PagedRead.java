package dev.evenkeel.guarantees;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/// One query or scan, from its first page to its last.
public final class PagedRead {
  private final ReplicaView table;
  private final boolean isConsistent;
  private final BiPredicate<String, String> condition;

  /// The key and the value of each item so far.
  private final List<Map.Entry<String, String>> returned = new ArrayList<>();

  /// @param condition the request's key condition and filter, on an item's key and value
  public PagedRead(ReplicaView table, boolean isConsistent, BiPredicate<String, String> condition) {
    this.table = table;
    this.isConsistent = isConsistent;
    this.condition = condition;
  }

  public void checkItem(String key, String value, Period page) {
    Guarantee.READS.require(
        condition.test(key, value),
        key,
        "with",
        value,
        "does not satisfy the request in",
        table,
        page);
    if (isConsistent) {
      table.checkRead(key, value, page);
    } else {
      table.checkWritten(Map.of(key, value));
    }
    returned.add(Map.entry(key, value));
  }

  /// Checks that a consistent read has returned each unchanged item exactly once.
  public void checkEnd(Period allPages) {
    if (isConsistent) {
      table
          .unchanged(allPages)
          .forEach((key, value) -> {
            int count = Collections.frequency(returned, Map.entry(key, value));
            Guarantee.READS.require(
                count == 1 || !condition.test(key, value),
                "a read of",
                table,
                allPages,
                "returns",
                key,
                count,
                "times");
          });
    }
  }
}
