package dev.evenkeel.engine.paxos;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A graceful leadership transfer. The leader stops taking proposals and waits until all entries
/// are chosen and the successor has them. It then releases its ballot and names the successor.
final class LeadershipTransfer {
  private final Participant participant;

  /// The target node, or 0 if no transfer is in progress.
  private long successor;

  private long since;

  LeadershipTransfer(Participant participant) {
    this.participant = participant;
  }

  boolean isInProgress() {
    return successor != 0;
  }

  /// @param to the successor's progress, or null if it is unknown
  /// @return whether the transfer has started
  boolean begin(@Nullable Progress to, long now) {
    if (to == null || !to.responded || !participant.configurations.current().isStorage(to.node)) {
      return false;
    }
    successor = to.node;
    since = now;
    return true;
  }

  void step(Map<Long, Progress> others, long now) {
    if (successor == 0) {
      return;
    }
    Progress to = others.get(successor);
    if (to == null || now - since >= participant.options.lease().toNanos()) {
      successor = 0;
      return;
    }
    boolean settled = participant.learner.chosen() == participant.log.last();
    if (settled
        && to.match == participant.log.last()
        && to.chosenSent == participant.learner.chosen()) {
      participant.hit("paxos.leadership-transferred");
      participant.resign(successor, now);
    }
  }
}
