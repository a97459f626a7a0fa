package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.Shards;
import dev.evenkeel.tools.client.Responses;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Notes where a table's shards end while clients write and faults strike, and later checks that
/// none has gained a record. A consumer would never read that record.
final class ShardWatcher extends Client {
  private String arn = "";

  /// Where the listing of the shards continues; empty at its start.
  private String listedUpTo = "";

  /// The highest sequence number that each closed shard may have, by shard ID.
  private final Map<String, BigInteger> ends = new TreeMap<>();

  private final Map<String, String> parents = new TreeMap<>();

  /// The open shard that is being read to its end, and the progress in it.
  private String shard = "";

  private String iterator = "";
  private List<String> numbers = List.of();

  ShardWatcher(CheckedTable table) {
    super(table);
  }

  @Override
  void act() {
    if (arn.isEmpty()) {
      send(
          "DescribeTable",
          Calls.named(table.name),
          (response, _) -> arn = Calls.member(response, "LatestStreamArn"));
    } else if (shard.isEmpty()) {
      String from =
          listedUpTo.isEmpty() ? "" : ",'ExclusiveStartShardId':'%s'".formatted(listedUpTo);
      send(
          "DescribeStream",
          "{'StreamArn':'%s'%s}".formatted(arn, from),
          (response, _) -> onListed(response));
    } else if (iterator.isEmpty()) {
      send(
          "GetShardIterator",
          "{'StreamArn':'%s','ShardId':'%s','ShardIteratorType':'TRIM_HORIZON'}"
              .formatted(arn, shard),
          (response, _) -> continueAt(Calls.member(response, "ShardIterator")));
    } else {
      send(
          "GetRecords",
          "{'ShardIterator':'%s'}".formatted(iterator),
          (response, _) -> onRead(response));
    }
  }

  private void onListed(ClientResponse response) {
    if (!response.isOk()) {
      return;
    }
    listedUpTo = Calls.member(response, "LastEvaluatedShardId");
    List<String> open = new ArrayList<>();
    for (Map<String, AttributeValue> listed : Shards.of(response.json())) {
      String id = Responses.text(listed.get("ShardId"));
      String parent = Responses.text(listed.get("ParentShardId"));
      Guarantee.DERIVED.require(
          parents.computeIfAbsent(id, _ -> parent).equals(parent),
          id,
          "has changed its parent to",
          parent);
      String end = Shards.bound(listed, "EndingSequenceNumber");
      if (end.isEmpty()) {
        Guarantee.DERIVED.require(!ends.containsKey(id), "the closed shard", id, "is open again");
        open.add(id);
      } else {
        ends.merge(id, new BigInteger(end), BigInteger::min);
      }
    }
    shard = open.isEmpty() ? "" : all.any(open);
    numbers = List.of();
  }

  private void onRead(ClientResponse response) {
    List<String> read = Calls.members(response, "SequenceNumber");
    numbers = read.isEmpty() ? numbers : read;
    String next = Calls.member(response, "NextShardIterator");
    if (response.isOk() && next.isEmpty() && !numbers.isEmpty()) {
      ends.merge(shard, new BigInteger(numbers.getLast()), BigInteger::min);
      table.cluster.region.hit("simulation.followed-a-shard-to-its-end");
    }
    continueAt(next);
  }

  /// Chooses another shard after an end or an error.
  private void continueAt(String next) {
    iterator = next;
    shard = next.isEmpty() ? "" : shard;
  }

  /// @param shards all pages of each shard of the table's stream, with parents first
  void check(Map<String, List<ClientResponse>> shards) {
    Set<BigInteger> seen = new HashSet<>();
    shards.forEach((id, pages) -> {
      BigInteger previous = BigInteger.ZERO;
      @Nullable List<ClientResponse> ofParent = shards.get(parents.getOrDefault(id, ""));
      for (BigInteger number : numbers(ofParent == null ? List.of() : ofParent)) {
        previous = previous.max(number);
      }
      for (BigInteger number : numbers(pages)) {
        Guarantee.DERIVED.require(
            number.compareTo(ends.getOrDefault(id, number)) <= 0,
            "the closed shard",
            id,
            "has gained the record",
            number);
        Guarantee.DERIVED.require(
            number.compareTo(previous) > 0, "the record", number, "of", id, "follows", previous);
        Guarantee.DERIVED.require(seen.add(number), "two records have the number", number);
        previous = number;
      }
    });
  }

  private static List<BigInteger> numbers(List<ClientResponse> pages) {
    return pages.stream()
        .flatMap(page -> Calls.members(page, "SequenceNumber").stream())
        .map(BigInteger::new)
        .toList();
  }
}
