package dev.evenkeel.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The most recent values from responses that later requests can reuse, such as ARNs and iterators.
final class Findings {
  private static final int KEPT_MAX = 8;

  /// Maps a response member to the request member that accepts its value.
  private static final Map<String, String> USES =
      Map.ofEntries(
          Map.entry("ShardIterator", "ShardIterator"),
          Map.entry("NextShardIterator", "ShardIterator"),
          Map.entry("StreamArn", "StreamArn"),
          Map.entry("LatestStreamArn", "StreamArn"),
          Map.entry("ShardId", "ShardId"),
          Map.entry("StartingSequenceNumber", "SequenceNumber"),
          Map.entry("EndingSequenceNumber", "SequenceNumber"),
          Map.entry("SequenceNumber", "SequenceNumber"),
          Map.entry("TableArn", "TableArn"),
          Map.entry("IndexArn", "TableArn"),
          Map.entry("BackupArn", "BackupArn"),
          Map.entry("NextToken", "NextToken"),
          Map.entry("LastEvaluatedKey", "ExclusiveStartKey"));

  private final Map<String, List<Object>> found = new HashMap<>();

  void note(Object response) {
    switch (response) {
      case Map<?, ?> members ->
          members.forEach((name, value) -> {
            String requestMember = USES.get(name);
            if (requestMember != null) {
              keep(requestMember, value);
            }
            note(value);
          });
      case List<?> elements -> elements.forEach(this::note);
      default -> {}
    }
  }

  private void keep(String requestMember, Object value) {
    List<Object> kept = found.computeIfAbsent(requestMember, _ -> new ArrayList<>());
    if (!kept.contains(value)) {
      kept.add(value);
    }
    if (kept.size() > KEPT_MAX) {
      kept.removeFirst();
    }
  }

  /// Returns a random saved value for a request member, or null if there is none.
  @Nullable Object any(String requestMember, Choices choices) {
    List<Object> kept = found.get(requestMember);
    return kept == null ? null : copy(choices.among(kept));
  }

  /// Returns a deep copy, because requests are mutated in place.
  private static Object copy(Object value) {
    if (value instanceof Map<?, ?> members) {
      Map<Object, Object> copy = new LinkedHashMap<>();
      members.forEach((name, member) -> copy.put(name, copy(member)));
      return copy;
    }
    return value instanceof List<?> elements
        ? new ArrayList<>(elements.stream().map(Findings::copy).toList())
        : value;
  }
}
