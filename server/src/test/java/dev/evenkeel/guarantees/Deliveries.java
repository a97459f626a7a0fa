package dev.evenkeel.guarantees;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The changes that one trigger's function, or one Kinesis data stream, has accepted.
public final class Deliveries {
  /// The position of each change in the order of first acceptance.
  private final Map<Change, Integer> positions = new LinkedHashMap<>();

  public void accept(Change change) {
    positions.putIfAbsent(change, positions.size());
  }

  /// Returns the changes without their repetitions.
  public ChangeLog log(ReplicaView table) {
    return new ChangeLog(table, List.copyOf(positions.keySet()));
  }

  /// Checks that the function has accepted only records that pass the filter, and all such records
  /// of a checked stream, in order for each item.
  ///
  /// @param since when the trigger was enabled
  public void check(ChangeLog stream, long since, Predicate<Change> filter) {
    ReplicaView table = stream.table();
    positions
        .keySet()
        .forEach(each ->
            Guarantee.TRIGGERED.require(filter.test(each), "the filter of", table, "passes", each));
    Map<String, Integer> latest = new HashMap<>();
    for (Change record :
        stream.from((key, value) -> table.put(key, value).sent > since).records()) {
      if (filter.test(record)) {
        int position = positions.getOrDefault(record, -1);
        Guarantee.TRIGGERED.require(
            position > latest.getOrDefault(record.key(), -1),
            "the trigger of",
            table,
            position < 0 ? "omits" : "reorders",
            record);
        latest.put(record.key(), position);
      }
    }
  }

  /// Checks that a Kinesis data stream has accepted all records of a checked stream, in any order.
  ///
  /// @param since when the destination was active
  public void checkStreamed(ChangeLog stream, long since) {
    ReplicaView table = stream.table();
    for (Change record :
        stream.from((key, value) -> table.put(key, value).sent > since).records()) {
      Guarantee.STREAMED.require(
          positions.containsKey(record), "the Kinesis destination of", table, "omits", record);
    }
  }
}
