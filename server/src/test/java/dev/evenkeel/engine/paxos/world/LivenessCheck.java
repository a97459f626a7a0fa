package dev.evenkeel.engine.paxos.world;

import static dev.evenkeel.engine.paxos.world.Invariants.require;

import dev.evenkeel.engine.paxos.Member;

/// Checks liveness after fault injection has stopped.
final class LivenessCheck {
  private static final long SECOND = 1_000_000_000L;

  private final World world;
  private final Clients clients;

  LivenessCheck(World world, Clients clients) {
    this.world = world;
    this.clients = clients;
  }

  /// How long a group stays idle so that its members can converge.
  private static final long QUIET_NANOS = 20 * SECOND;

  /// Checks that lagging members catch up even without new proposals. Ignores members that have no
  /// disk or process.
  void checkQuiet() {
    clients.pause();
    world.timeline.runUntil(world.timeline.now() + QUIET_NANOS);
    for (GroupInvariants group : world.invariants.groups()) {
      for (Member member : group.newest().members()) {
        Machine machine = world.machines[Machine.index(member.node())];
        Host host = machine.host(group.number());
        if (host != null && machine.identity() == member.node()) {
          checkCaughtUp(group, member, host);
        }
      }
    }
    clients.resume();
  }

  /// Checks that within `nanos` proposals are acknowledged, reads are served, and all members
  /// converge.
  void check(long nanos) {
    long end = world.timeline.now() + nanos;
    world.timeline.runUntil(end - 14 * SECOND);
    long[] before =
        world.invariants.groups().stream().mapToLong(GroupInvariants::acknowledged).toArray();
    long reads = clients.reads;
    world.timeline.runUntil(end - 10 * SECOND);
    for (GroupInvariants group : world.invariants.groups()) {
      require(
          group.acknowledged() > before[(int) group.number() - 1],
          () -> "group " + group.number() + " takes no proposals though all is well: " + state());
    }
    require(clients.reads > reads, () -> "no consistent reads though all is well: " + state());
    clients.pause();
    world.timeline.runUntil(end);
    world.invariants.groups().forEach(this::checkConverged);
  }

  private void checkConverged(GroupInvariants group) {
    for (Member member : group.newest().members()) {
      Machine machine = world.machines[Machine.index(member.node())];
      NodeProcess process = machine.process;
      Host host = process == null ? null : process.hosts.get(group.number());
      require(
          host != null && machine.identity() == member.node(), () -> "gone: " + member + state());
      if (host != null) {
        checkCaughtUp(group, member, host);
        require(
            member.kind() == Member.Kind.LOG || host.disk.store.state().applied() == group.last(),
            () -> "group " + group.number() + ": " + member + " has not applied all: " + state());
      }
    }
  }

  private void checkCaughtUp(GroupInvariants group, Member member, Host host) {
    require(
        host.participant.chosen() == group.last(),
        () ->
            "group "
                + group.number()
                + ": "
                + member
                + " does not know all that is chosen, "
                + group.last()
                + ": "
                + state());
  }

  String state() {
    StringBuilder text = new StringBuilder();
    for (Machine machine : world.machines) {
      NodeProcess process = machine.process;
      if (process == null) {
        continue;
      }
      process.hosts.forEach((group, host) ->
          text.append("\n  ")
              .append(Long.toHexString(process.identity))
              .append(" group ")
              .append(group)
              .append(" leads ")
              .append(host.participant.leads())
              .append(" leader ")
              .append(Long.toHexString(host.participant.leaderNode()))
              .append(" ballot ")
              .append(host.participant.ballot())
              .append(" chosen ")
              .append(host.participant.chosen())
              .append(" last ")
              .append(host.participant.last())
              .append(" restoring ")
              .append(host.participant.isRestoring())
              .append(" applied ")
              .append(host.disk.store.state().applied())
              .append(" truncated ")
              .append(host.disk.written.truncated)
              .append(" lease ")
              .append(
                  host.participant.lease() != null && host.participant.lease().holds(process.now()))
              .append(' ')
              .append(host.participant.configuration()));
    }
    return text.toString();
  }
}
