package dev.evenkeel.engine.paxos;

/// Decides from the state of the local and remote disks whether this node can lead and whether the
/// group can make progress.
final class LeaderEligibility {
  private final Participant participant;

  /// Whether this node is able to lead.
  private boolean canLead = true;

  /// When this node became unable to lead. Valid only while it is unable to.
  private long unableSince;

  /// Whether the local log has space for newly accepted entries.
  private boolean hasSpace = true;

  LeaderEligibility(Participant participant) {
    this.participant = participant;
  }

  boolean mayLead() {
    return canLead;
  }

  /// See [Participant#updateDiskState].
  void update(boolean mayLead, boolean logHasSpace, long now) {
    if (canLead && !mayLead) {
      unableSince = now;
    }
    canLead = mayLead;
    hasSpace = logHasSpace;
  }

  /// Whether this node should step down as leader. It first waits one lease duration for reports
  /// from the other members, which may share its disk and detect the problem later.
  boolean shouldResign(long now) {
    return !canLead
        && now - unableSince >= participant.options.lease().toNanos()
        && canOthersLead(now);
  }

  /// Whether another member is able to lead and could be elected without this node's vote.
  private boolean canOthersLead(long now) {
    Configuration current = participant.configurations.current();
    PeerDisks disks = participant.support.disks();
    return current.isQuorum(node -> node != participant.self && disks.hasSpace(node, now))
        && current.members().stream()
            .filter(each -> each.kind() == Member.Kind.STORAGE && each.node() != participant.self)
            .anyMatch(each -> disks.acceptsWrites(each.node(), now));
  }

  /// See [Participant#isBlocked].
  boolean isBlocked(long now) {
    PeerDisks disks = participant.support.disks();
    if (hasSpace && !disks.isAnyFull()) {
      return false;
    }
    Configuration current = participant.configurations.current();
    boolean isFull =
        !hasSpace || current.members().stream().anyMatch(each -> disks.isFull(each.node(), now));
    return isFull
        && !current.isQuorum(
            node -> node == participant.self ? hasSpace : disks.hasSpace(node, now));
  }
}
