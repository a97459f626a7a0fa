package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.ArchiveMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.Messenger;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Finds the replicas that can archive an entry that their leader does not have. Methods block.
final class LogHolders {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /// Whether another process holds the entry.
  enum Held {
    YES,
    NO,
    /// A member is unreachable.
    UNKNOWN
  }

  private LogHolders() {}

  /// Returns a replica in this process that holds the entry for the archive, or null.
  static @Nullable StorageReplica local(ArchiveContext context, long group, long slot) {
    for (StorageNode node : context.localNodes()) {
      @Nullable StorageReplica replica = node.replica(group);
      if (replica != null
          && replica.state().isServing()
          && replica.state().appliedSlot() >= slot
          && replica.progress().archived().released() < slot
          && isReadable(replica, slot)) {
        return replica;
      }
    }
    return null;
  }

  private static boolean isReadable(StorageReplica replica, long slot) {
    try {
      return !replica.progress().archived().read(slot, 1, slot).entries().isEmpty();
    } catch (IOException | CompletionException _) {
      return false;
    }
  }

  static Held remote(ArchiveContext context, StorageReplica leader, long slot) {
    Held result = Held.NO;
    for (var member : leader.configuration().members()) {
      if (context.localNodes().stream().noneMatch(node -> node.self() == member.node())) {
        // A log replica stands in for a member that may return with its log.
        Held held =
            leader.configuration().isStorage(member.node())
                ? request(context.localNodes().messenger(), member.node(), leader.group(), slot)
                : Held.UNKNOWN;
        if (held == Held.YES) {
          return held;
        }
        result = held == Held.NO ? result : held;
      }
    }
    return result;
  }

  private static Held request(Messenger<NodeMessage> messenger, long node, long group, long slot) {
    CompletableFuture<CallOutcome<NodeMessage>> call = new CompletableFuture<>();
    messenger.call(node, new ArchiveMessage.HoldsEntry(group, slot), TIMEOUT, call::complete);
    if (call.join() instanceof CallOutcome.Responded<NodeMessage>(var response)) {
      return response instanceof PlacementMessage.Confirmed ? Held.YES : Held.NO;
    }
    return Held.UNKNOWN;
  }
}
