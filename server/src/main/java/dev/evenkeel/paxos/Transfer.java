package dev.evenkeel.paxos;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A graceful leadership transfer. The leader stops taking proposals and waits until all entries
/// are chosen and the successor has them. It then releases its ballot and names the successor.
final class Transfer {
  private final Participant me;

  /// The target node, or 0 if no transfer is in progress.
  private long successor;

  private long since;

  Transfer(Participant me) {
    this.me = me;
  }

  boolean isUnderWay() {
    return successor != 0;
  }

  /// @param to the successor's progress, or null if it is unknown
  /// @return whether the transfer has started
  boolean begin(@Nullable Progress to, long now) {
    if (to == null || !to.heard || !me.configurations.current().isStorage(to.node)) {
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
    if (to == null || now - since >= me.options.lease().toNanos()) {
      successor = 0;
      return;
    }
    boolean settled = me.learner.chosen() == me.log.last();
    if (settled && to.match == me.log.last() && to.chosenSent == me.learner.chosen()) {
      me.hit("paxos.leadership-transferred");
      me.resign(successor, now);
    }
  }
}
