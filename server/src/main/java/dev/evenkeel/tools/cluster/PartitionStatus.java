package dev.evenkeel.tools.cluster;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
import java.util.List;

/// A partition, as `ListPartitions` reports it.
///
/// @param from the first key in hexadecimal, or empty for the first partition
/// @param leader the node of the leader, or 0 if it is unknown
/// @param json the object as the server sent it
public record PartitionStatus(
    String partition,
    String from,
    long items,
    long bytes,
    int leader,
    List<Replica> replicas,
    AttributeValue json) {
  public static PartitionStatus parse(Fields fields) throws ClientException {
    return new PartitionStatus(
        fields.text("partition"),
        fields.text("from"),
        fields.number("items"),
        fields.number("bytes"),
        (int) fields.number("leader"),
        fields.list("members", Replica::parse),
        fields.json());
  }

  /// A member of the replication group.
  ///
  /// @param kind `storage` or `log`
  public record Replica(int node, String zone, String kind) {
    static Replica parse(Fields fields) throws ClientException {
      return new Replica((int) fields.number("node"), fields.text("zone"), fields.text("kind"));
    }
  }
}
