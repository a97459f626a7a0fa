package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Lease;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.Participant;
import dev.evenkeel.engine.paxos.Recovered;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// An observer with a global view of the simulation, which checks the safety invariants at every
/// step.
final class Invariants {
  private final World world;
  private final List<GroupInvariants> groups = new ArrayList<>();

  Invariants(World world) {
    this.world = world;
  }

  void begin(Configuration first) {
    groups.add(new GroupInvariants(world, groups.size() + 1, first));
  }

  GroupInvariants of(long group) {
    return groups.get((int) group - 1);
  }

  List<GroupInvariants> groups() {
    return groups;
  }

  static void require(boolean holds, Supplier<String> otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise.get());
    }
  }

  // Protocol events.

  /// Checks that a sent message reports only durable state and never goes back on an earlier
  /// promise.
  void sends(Host host, Message message) {
    of(host.group).trace.sends(host, message);
    switch (message) {
      case Message.Promise promise -> of(host.group).promises(host, promise);
      case Message.Accepted accepted -> of(host.group).accepts(host, accepted);
      default -> {}
    }
  }

  /// Records that a node without a replica of the group has released one of its own ballots.
  void disowns(long group, Ballot ballot) {
    of(group).trace.disowns(ballot);
  }

  void appends(Host host, AcceptorRecord record) {
    of(host.group).appends(host, record);
    of(host.group).trace.appends(host, record);
  }

  void becomesDurable(long identity, long group, AcceptorRecord record) {
    of(group).trace.becomesDurable(identity, record);
  }

  void durable(Host host) {
    of(host.group).durable(host);
  }

  void recovered(long identity, long group, Recovered recovered) {
    of(group).recovered(identity, recovered);
    of(group).trace.restarts(identity, recovered.applied(), recovered.truncated());
  }

  void chooses(Host host, Entry entry) {
    of(host.group).chooses(host, entry);
    of(host.group).trace.chooses(host, entry);
  }

  void acknowledged(long group, long slot) {
    of(group).acknowledged(slot);
  }

  void applied(long group, Store.State state) {
    of(group).applied(state);
  }

  void based(Host host, long slot, Configuration configuration) {
    of(host.group).based(slot, configuration);
    of(host.group).trace.based(host, slot);
  }

  void released(Host host, long slot) {
    of(host.group).released(host, slot);
    of(host.group).trace.released(host, slot);
  }

  void flushed(Host host) {
    of(host.group).trace.flushed(host);
  }

  void wiped(Host host) {
    of(host.group).trace.wiped(host);
  }

  void reads(Host host, Lease lease, long seen, long atLeast) {
    of(host.group).trace.reads(lease, seen, atLeast);
  }

  // Node lifecycle.

  /// Records a process start. The process has no state for groups that are not on its disk.
  void starts(NodeProcess process) {
    groups.forEach(group -> group.trace.restarts(process.identity, 0, 0));
  }

  void grants(NodeProcess process, long to, long epoch) {
    groups.forEach(group -> group.trace.grants(process.identity, to, epoch));
  }

  void crashes(long identity) {
    groups.forEach(group -> group.trace.crashes(identity));
  }

  void losesDisk(long identity) {
    groups.forEach(group -> group.trace.losesDisk(identity));
  }

  // Before each step.

  /// Checks leases and support for expiry before an event runs on the process.
  void poll(NodeProcess process) {
    groups.forEach(group -> group.trace.poll(process));
  }

  /// Checks leases and support on all nodes for expiry, before a process is killed.
  void poll() {
    groups.forEach(group -> group.trace.poll());
  }

  // After each step.

  void check(NodeProcess stepped) {
    for (Host host : stepped.hosts.values()) {
      of(host.group).check(host);
    }
    groups.forEach(this::atMostOneHolder);
  }

  private void atMostOneHolder(GroupInvariants group) {
    long holder = 0;
    for (Machine machine : world.machines) {
      Host host = machine.host(group.number());
      if (host != null && holds(host.participant, host.process.now())) {
        long other = holder;
        require(
            other == 0,
            () ->
                "two hold the lease of group "
                    + group.number()
                    + ": "
                    + Long.toHexString(other)
                    + " and "
                    + Long.toHexString(host.process.identity));
        holder = host.process.identity;
      }
    }
  }

  private static boolean holds(Participant participant, long now) {
    var lease = participant.lease();
    return lease != null && lease.holds(now);
  }
}
