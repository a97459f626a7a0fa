package dev.evenkeel.data.admin;

import dev.evenkeel.data.text.JsonRecords;
import java.util.List;

/// The response to `ListPartitions`.

public record PartitionList(@JsonRecords.Named("Partitions") List<Partition> partitions) {
  /// @param from the first key in hexadecimal, or empty for the first partition
  /// @param leader the node of the leader, or 0 if it is unknown
  public record Partition(
      String partition,
      String from,
      String to,
      long items,
      long bytes,
      int leader,
      List<Member> members) {}

  /// @param kind `storage` or `log`
  public record Member(int node, String zone, String kind) {}
}
