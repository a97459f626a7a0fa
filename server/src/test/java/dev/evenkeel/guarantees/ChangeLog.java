package dev.evenkeel.guarantees;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// The records of a table's stream, in order for each item.
public record ChangeLog(ReplicaView table, List<Change> records) {
  /// Checks that the stream has each put that was acknowledged in its region in the period, once
  /// and in order. Each old image must be the previous new image, which also exposes a missing
  /// deletion.
  public void check(Period period) {
    Set<Write> seen = new HashSet<>();
    Map<String, Write> latestPuts = new HashMap<>();
    Map<String, Change> latest = new HashMap<>();
    for (Change record : records) {
      @Nullable Change previous = latest.put(record.key(), record);
      if (previous != null && !Objects.equals(previous.after(), record.before())) {
        throw violation("has", record, "after", previous);
      }
      if (record.after() == null) {
        checkDeletion(record, period);
        continue;
      }
      Write put = table.put(record.key(), record.after());
      @Nullable Write earlier = latestPuts.put(put.key, put);
      if (!seen.add(put) || (earlier != null && earlier.beats(put))) {
        throw violation("repeats or reorders", put);
      }
    }
    table
        .acknowledgedPuts(period)
        .forEach(each -> Guarantee.DERIVED.require(seen.contains(each), "the stream lacks", each));
  }

  /// Only the region that has expired an item marks the record.
  private void checkDeletion(Change record, Period period) {
    if (record.before() == null) {
      throw violation("has no image in", record);
    }
    Write put = table.put(record.key(), record.before());
    long clock = table.dataset.highestTrusted(period.to());
    if (!(record.isExpiry()
        ? put.expires <= clock
        : table.mayBeAbsent(put.key, period, List.of(put), clock))) {
      throw violation("has the unexplained", record);
    }
  }

  /// Checks that each item's last record shows its current value.
  public void checkEnd(Map<String, String> items) {
    Set<String> keys = new HashSet<>();
    for (Change record : records.reversed()) {
      if (keys.add(record.key()) && !Objects.equals(record.after(), items.get(record.key()))) {
        throw violation("ends with the outdated", record);
      }
    }
  }

  /// Returns each item's records from its first put with a selected value.
  public ChangeLog from(BiPredicate<String, String> isStart) {
    Set<String> started = new HashSet<>();
    List<Change> later = new ArrayList<>();
    for (Change record : records) {
      if (record.after() != null && isStart.test(record.key(), record.after())) {
        started.add(record.key());
      }
      if (started.contains(record.key())) {
        later.add(record);
      }
    }
    return new ChangeLog(table, later);
  }

  private Guarantee.Violation violation(Object... evidence) {
    return Guarantee.DERIVED.violation("the stream of", table, List.of(evidence));
  }
}
