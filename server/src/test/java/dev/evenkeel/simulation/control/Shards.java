package dev.evenkeel.simulation.control;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.Responses;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the shards of a stream's description.
public final class Shards {
  private Shards() {}

  /// Returns the shards in the pages of `DescribeStream`, each after its parent.
  public static Set<String> inOrder(List<Map<String, AttributeValue>> pages) {
    Map<String, String> parents = new LinkedHashMap<>();
    for (var shard : pages.stream().flatMap(page -> of(page).stream()).toList()) {
      parents.put(Responses.text(shard.get("ShardId")), Responses.text(shard.get("ParentShardId")));
    }
    Set<String> ordered = new LinkedHashSet<>();
    for (String shard : parents.keySet()) {
      ordered.addAll(
          Stream.iterate(shard, parents::containsKey, child -> parents.getOrDefault(child, ""))
              .toList()
              .reversed());
    }
    return ordered;
  }

  public static List<Map<String, AttributeValue>> of(Map<String, AttributeValue> page) {
    return Responses.objects(Responses.members(page.get("StreamDescription")).get("Shards"));
  }

  /// Returns a shard's `StartingSequenceNumber` or `EndingSequenceNumber`, or an empty string.
  public static String bound(Map<String, AttributeValue> shard, String name) {
    return Responses.text(Responses.members(shard.get("SequenceNumberRange")).get(name));
  }
}
