package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Map;

/// Reads a table's stream to its end shortly before the cluster's epoch ends. Afterwards, it must
/// get an error unless the records that it has read still exist.
final class AbandonedConsumer {
  private final Cluster cluster;
  private final String arn;
  private final Map<String, List<ClientResponse>> shards;

  AbandonedConsumer(CheckedTable table) {
    this.cluster = table.cluster;
    this.arn =
        Calls.member(cluster.calls.ok("DescribeTable", Calls.named(table.name)), "LatestStreamArn");
    this.shards = cluster.calls.readListedShards(arn);
  }

  void check() {
    shards.forEach((shard, pages) -> {
      List<ClientResponse> filled =
          pages.stream().filter(page -> !Calls.member(page, "eventID").isEmpty()).toList();
      if (!filled.isEmpty()) {
        checkIterator(Calls.member(filled.getLast(), "NextShardIterator"));
        checkCheckpoint(shard, filled.getLast());
      }
    });
  }

  private void checkIterator(String iterator) {
    Guarantee.DERIVED.require(
        iterator.isEmpty() || !read(iterator).isOk(), "an iterator has outlived its epoch");
  }

  private void checkCheckpoint(String shard, ClientResponse last) {
    ClientResponse start =
        cluster.definite(
            "GetShardIterator",
            "{'StreamArn':'%s','ShardId':'%s','ShardIteratorType':'AT_SEQUENCE_NUMBER','SequenceNumber':'%s'}"
                .formatted(arn, shard, Calls.members(last, "SequenceNumber").getLast()));
    ClientResponse page = start.isOk() ? read(Calls.member(start, "ShardIterator")) : start;
    Guarantee.DERIVED.require(
        !page.isOk()
            || Calls.member(page, "eventID").equals(Calls.members(last, "eventID").getLast()),
        "a consumer of an abandoned history gets no error in",
        shard);
  }

  private ClientResponse read(String iterator) {
    return cluster.definite("GetRecords", "{'ShardIterator':'%s','Limit':1}".formatted(iterator));
  }
}
