package dev.evenkeel.paxos;

/// Decides from the state of the local and remote disks whether this node can lead and whether the
/// group can make progress.
final class Ability {
  private final Participant me;

  /// Whether this node is able to lead.
  private boolean leads = true;

  /// When this node became unable to lead. Valid only while it is unable to.
  private long unableSince;

  /// Whether the local log has space for newly accepted entries.
  private boolean hasRoom = true;

  Ability(Participant me) {
    this.me = me;
  }

  boolean mayLead() {
    return leads;
  }

  /// See [Participant#able].
  void become(boolean mayLead, boolean room, long now) {
    if (leads && !mayLead) {
      unableSince = now;
    }
    leads = mayLead;
    hasRoom = room;
  }

  /// Whether this node should step down as leader. It first waits one lease duration for reports
  /// from the other members, which may share its disk and detect the problem later.
  boolean shouldResign(long now) {
    return !leads && now - unableSince >= me.options.lease().toNanos() && canOthersLead(now);
  }

  /// Whether another member is able to lead and could be elected without this node's vote.
  private boolean canOthersLead(long now) {
    Configuration current = me.configurations.current();
    Disks disks = me.support.disks();
    return current.isQuorum(node -> node != me.self && disks.hasRoom(node, now))
        && current.members().stream()
            .filter(each -> each.kind() == Member.Kind.STORAGE && each.node() != me.self)
            .anyMatch(each -> disks.takeWrites(each.node(), now));
  }

  /// See [Participant#isBlocked].
  boolean isBlocked(long now) {
    Disks disks = me.support.disks();
    if (hasRoom && !disks.isAnyFull()) {
      return false;
    }
    Configuration current = me.configurations.current();
    boolean isFull =
        !hasRoom || current.members().stream().anyMatch(each -> disks.isFull(each.node(), now));
    return isFull
        && !current.isQuorum(node -> node == me.self ? hasRoom : disks.hasRoom(node, now));
  }
}
