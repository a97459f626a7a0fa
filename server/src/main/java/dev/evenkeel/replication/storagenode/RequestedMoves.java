package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.engine.paxos.Configuration;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The moves that autoadmin has requested for the groups that this node leads. Autoadmin repeats a
/// request until it is done, and a request that is not repeated expires. Thread-safe.
final class RequestedMoves {
  private static final long VALID_NANOS = Duration.ofSeconds(5).toNanos();

  private final Map<Long, RequestedMove> byGroup = new ConcurrentHashMap<>();

  private record RequestedMove(PlacementMessage.Move move, long expiresAt) {}

  void add(PlacementMessage.Move move, long now) {
    byGroup.put(move.group(), new RequestedMove(move, now + VALID_NANOS));
  }

  void remove(long group) {
    byGroup.remove(group);
  }

  /// Returns the group's requested move, or null if there is none, it has expired or it was based
  /// on a different configuration.
  PlacementMessage.@Nullable Move find(long group, Configuration configuration, long now) {
    RequestedMove requested = byGroup.get(group);
    if (requested == null) {
      return null;
    }
    if (requested.expiresAt - now < 0
        || requested.move.generation() != configuration.generation()) {
      byGroup.remove(group, requested);
      return null;
    }
    return requested.move;
  }
}
