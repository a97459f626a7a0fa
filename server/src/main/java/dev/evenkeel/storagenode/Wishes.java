package dev.evenkeel.storagenode;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.paxos.Configuration;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The moves that autoadmin has requested for the groups that this node leads. Autoadmin repeats a
/// request until it is done, and a request that is not repeated expires. Thread-safe.
final class Wishes {
  private static final long VALID_NANOS = Duration.ofSeconds(5).toNanos();

  private final Map<Long, Wish> byGroup = new ConcurrentHashMap<>();

  private record Wish(NodeMessage.Move move, long until) {}

  void heard(NodeMessage.Move move, long now) {
    byGroup.put(move.group(), new Wish(move, now + VALID_NANOS));
  }

  /// Returns the group's requested move, or null if there is none, it has expired or it was based
  /// on a different configuration.
  NodeMessage.@Nullable Move find(long group, Configuration configuration, long now) {
    Wish wish = byGroup.get(group);
    if (wish == null) {
      return null;
    }
    if (wish.until - now < 0 || wish.move.generation() != configuration.generation()) {
      byGroup.remove(group, wish);
      return null;
    }
    return wish.move;
  }
}
