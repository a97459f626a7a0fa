package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;

/// A table with more splits and backup parts than its catalogue items keep once the cluster version
/// allows pages.
final class OftenSplitTable {
  private static final String TABLE = "often-split";
  private static final String COPY = "often-split-copy";

  private final Calls calls;
  private final Set<String> keys = new TreeSet<>();

  OftenSplitTable(Calls calls) {
    this.calls = calls;
    calls.create(TABLE);
  }

  /// Adds items, and splits at each of them through any process.
  void split(int count) {
    for (int i = 0; i < count; i++) {
      String key = "k" + keys.size();
      keys.add(key);
      calls.ok("PutItem", "{'TableName':'%s','Item':{'p':{'S':'%s'}}}".formatted(TABLE, key));
      calls.okOr(
          "ValidationException",
          "SplitPartition",
          "{'TableName':'%s','Key':{'p':{'S':'%s'}}}".formatted(TABLE, key));
    }
  }

  void checkBackup() {
    assertThat(Calls.members(calls.ok("ListPartitions", Calls.named(TABLE)), "partition"))
        .as("the partitions")
        .hasSizeGreaterThan(keys.size());
    calls.checkBackup(TABLE, COPY, keys);
  }
}
