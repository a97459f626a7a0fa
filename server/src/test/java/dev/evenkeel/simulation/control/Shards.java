package dev.evenkeel.simulation.control;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.Responses;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the shards of a stream's description.
public final class Shards {
  private Shards() {}

  /// Returns the shards in a `DescribeStream` response, each after its parent.
  public static Set<String> inOrder(Map<String, AttributeValue> response) {
    Map<String, String> parents = new LinkedHashMap<>();
    for (var shard :
        Responses.objects(Responses.members(response.get("StreamDescription")).get("Shards"))) {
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
}
