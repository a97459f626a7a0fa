package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Lease;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.simulation.model.AbstractAction;
import dev.evenkeel.simulation.model.AbstractBallot;
import dev.evenkeel.simulation.model.AbstractConfiguration;
import dev.evenkeel.simulation.model.AbstractState;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Translates one group's steps into actions of the specification. [AbstractState] rejects any
/// action that `spec/GroupLog.tla` does not allow.
///
/// An acceptor's action takes effect when its record is durable, and the later message that reports
/// it is an [AbstractAction.Affirm]. The passage of time is not an action, so leases and support
/// are checked for expiry before each event.
final class GroupTrace {
  /// How often all nodes are checked. Doing so before every event would cost more than the events
  /// themselves.
  private static final long POLL_NANOS = 5_000_000;

  private final World world;
  private final GroupInvariants invariants;
  private final AbstractState state;

  /// The records that are appended but not yet durable, by node.
  private final Map<Long, Deque<Appended>> appended = new HashMap<>();

  private long polledAt;

  /// @param from the first slot that the node did not know to be chosen when it appended the record
  private record Appended(AcceptorRecord record, long from) {}

  GroupTrace(World world, GroupInvariants invariants, Configuration first) {
    this.world = world;
    this.invariants = invariants;
    this.state = new AbstractState(abstracted(first));
  }

  private static AbstractConfiguration abstracted(Configuration configuration) {
    Set<Long> storage = new HashSet<>();
    Set<Long> logs = new HashSet<>();
    for (Member member : configuration.members()) {
      (member.kind() == Member.Kind.STORAGE ? storage : logs).add(member.node());
    }
    return new AbstractConfiguration(storage, logs);
  }

  private static AbstractBallot abstracted(Ballot ballot) {
    return new AbstractBallot(ballot.round(), ballot.node());
  }

  /// Returns a digest that differs for different values.
  private static long digest(Value value) {
    return switch (value) {
      case Value.Command(var bytes) -> ByteBuffer.wrap(bytes).getLong() << 2 | 1;
      case Value.Noop _, Value.Reconfigure _, Value.Split _ -> Store.digest(value) << 2;
    };
  }

  // Member actions.

  void appends(Host host, AcceptorRecord record) {
    long node = host.process.identity;
    pending(node).add(new Appended(record, state.known(node) + 1));
    switch (record) {
      case AcceptorRecord.Accepted(var entry, _) when entry.ballot().node() == node ->
          propose(entry);
      case AcceptorRecord.Promised _ when isPromiseToOtherNode(record, node) -> standDown(node);
      default -> {}
    }
  }

  private Deque<Appended> pending(long node) {
    return appended.computeIfAbsent(node, _ -> new ArrayDeque<>());
  }

  private static boolean isPromiseToOtherNode(AcceptorRecord record, long node) {
    return record instanceof AcceptorRecord.Promised(var ballot) && ballot.node() != node;
  }

  /// Ends a node's leadership when it promises another node's ballot, even before that promise is
  /// durable.
  private void standDown(long node) {
    if (state.leads(node)) {
      state.step(new AbstractAction.StandDown(node));
    }
  }

  private void propose(Entry entry) {
    AbstractBallot ballot = abstracted(entry.ballot());
    long digest = digest(entry.value());
    state.step(
        entry.value() instanceof Value.Reconfigure(var next)
            ? new AbstractAction.Reconfigure(ballot, entry.slot(), digest, abstracted(next))
            : new AbstractAction.Propose(ballot, entry.slot(), digest));
  }

  /// Records that the node's oldest pending record has become durable.
  void becomesDurable(long node, AcceptorRecord record) {
    Appended next = pending(node).remove();
    Invariants.require(next.record.equals(record), () -> "the log overtakes itself: " + record);
    switch (record) {
      case AcceptorRecord.Promised(var ballot) -> promise(node, ballot, next.from);
      case AcceptorRecord.Accepted(var entry, _) -> {
        promise(node, entry.ballot(), next.from);
        state.step(
            new AbstractAction.Accept(
                node, abstracted(entry.ballot()), entry.slot(), digest(entry.value()), 0));
      }
      case AcceptorRecord.Based(var slot, _) -> state.step(new AbstractAction.Install(node, slot));
    }
  }

  private void promise(long node, Ballot ballot, long from) {
    AbstractBallot abstracted = abstracted(ballot);
    if (ballot.node() != node) {
      long truncated =
          world.machines[Machine.index(node)].disk.group(invariants.number()).durable.truncated;
      state.step(new AbstractAction.Promise(node, abstracted, truncated, 0));
    } else if (!state.hasCampaign(abstracted)) {
      state.step(new AbstractAction.Prepare(abstracted, from));
      if (pending(node).stream().anyMatch(each -> isPromiseToOtherNode(each.record, node))) {
        standDown(node);
      }
    }
  }

  void sends(Host host, Message message) {
    long node = host.process.identity;
    switch (message) {
      case Message.Promise promise -> affirm(node, promise.ballot(), promise.epoch());
      case Message.Accepted accepted -> affirm(node, accepted.ballot(), accepted.epoch());
      case Message.Resign(var ballot, _) -> disowns(ballot);
      default -> {}
    }
  }

  void disowns(Ballot ballot) {
    state.step(new AbstractAction.Transfer(abstracted(ballot)));
  }

  /// @param epoch the support epoch; its lower 32 bits are 0 if this incarnation has not granted
  ///   support yet
  private void affirm(long node, Ballot ballot, long epoch) {
    long named = (int) epoch == 0 ? 0 : epoch;
    state.step(new AbstractAction.Affirm(node, abstracted(ballot), named));
  }

  void chooses(Host host, Entry entry) {
    long node = host.process.identity;
    long digest = digest(entry.value());
    AbstractBallot ballot = abstracted(host.participant.ballot());
    boolean isLearned = entry.slot() <= state.acknowledged();
    if (isLearned && !(host.participant.leads() && state.isCounted(ballot, entry.slot()))) {
      state.step(new AbstractAction.Learn(node, entry.slot(), digest));
    } else {
      state.step(new AbstractAction.Choose(ballot, entry.slot()));
    }
  }

  /// Makes the node learn all slots up to `upTo`, after a base or from its stored state.
  private void learnUpTo(long node, long upTo) {
    for (long slot = state.known(node) + 1; slot <= upTo; slot++) {
      state.step(new AbstractAction.Learn(node, slot, digest(invariants.chosen(slot))));
    }
  }

  void based(Host host, long slot) {
    learnUpTo(host.process.identity, slot);
  }

  void flushed(Host host) {
    long node = host.process.identity;
    long stored = host.disk.store.durable().applied();
    if (stored > 0) {
      state.step(new AbstractAction.Flush(node, stored));
    }
  }

  void released(Host host, long slot) {
    flushed(host);
    state.step(new AbstractAction.Truncate(host.process.identity, slot));
  }

  void wiped(Host host) {
    state.step(new AbstractAction.Retire(host.process.identity));
  }

  void reads(Lease lease, long seen, long atLeast) {
    state.step(new AbstractAction.ConsistentRead(abstracted(lease.ballot()), seen, atLeast));
  }

  /// Returns the slot that a read starting now must observe.
  long acknowledged() {
    return state.acknowledged();
  }

  // Support and process lifecycle.

  void grants(long node, long to, long epoch) {
    if (epoch >= 0) {
      if (state.supports(node, to) && state.epoch(node, to) != epoch) {
        // The previously supported process is dead, and so are its leases.
        state.step(new AbstractAction.SupportLapses(node, to));
      }
      state.step(new AbstractAction.GrantSupport(node, to, epoch));
    }
  }

  void crashes(long node) {
    appended.remove(node);
    state.step(new AbstractAction.Crash(node));
  }

  void losesDisk(long node) {
    state.step(new AbstractAction.DiskLoss(node));
  }

  /// @param known the new incarnation knows every slot up to this one to be chosen
  /// @param truncated the slot after which its log starts
  void restarts(long node, long known, long truncated) {
    if (state.isUp(node)) {
      return;
    }
    state.step(new AbstractAction.Restart(node, Math.min(known, state.known(node))));
    learnUpTo(node, known);
    if (truncated > state.truncated(node)) {
      state.step(new AbstractAction.Flush(node, known));
      state.step(new AbstractAction.Truncate(node, truncated));
    }
  }

  // Time.

  /// Checks leases and support for expiry before an event on the given process.
  void poll(NodeProcess process) {
    Host host = process.hosts.get(invariants.number());
    boolean isDue = world.timeline.now() - polledAt >= POLL_NANOS;
    if (isDue || (host != null && holds(host) && state.lease(process.identity) == null)) {
      poll();
      return;
    }
    if (host != null) {
      evaluateLease(host);
    }
    lapse(process);
  }

  /// Checks all nodes. First releases expired leases and updates the supporters of valid ones, then
  /// records lapsed support.
  void poll() {
    polledAt = world.timeline.now();
    evaluateLease();
    for (Machine machine : world.machines) {
      if (machine.process != null) {
        lapse(machine.process);
      }
    }
  }

  private void evaluateLease() {
    for (Machine machine : world.machines) {
      Host host = machine.host(invariants.number());
      if (host != null) {
        evaluateLease(host);
      }
    }
  }

  private static boolean holds(Host host) {
    Lease lease = host.participant.lease();
    return lease != null && lease.holds(host.process.now());
  }

  private void evaluateLease(Host host) {
    long node = host.process.identity;
    long now = host.process.now();
    Lease lease = host.participant.lease();
    AbstractAction.HoldLease held = state.lease(node);
    if (lease == null || !lease.holds(now)) {
      if (held != null) {
        state.step(new AbstractAction.ReleaseLease(node));
      }
      return;
    }
    AbstractBallot ballot = abstracted(lease.ballot());
    Set<Long> counted = new HashSet<>(lease.counted(now));
    counted.add(node);
    var holds = new AbstractAction.HoldLease(ballot, counted);
    if (!Objects.equals(holds, held)) {
      if (held != null) {
        state.step(new AbstractAction.ReleaseLease(node));
      }
      state.step(holds);
    }
  }

  private void lapse(NodeProcess process) {
    long node = process.identity;
    for (long to : state.supported(node)) {
      if (!process.support.isGiven(to, process.now())) {
        Host host = world.machines[Machine.index(to)].host(invariants.number());
        if (host != null && state.lease(to) != null) {
          evaluateLease(host);
        }
        state.step(new AbstractAction.SupportLapses(node, to));
      }
    }
    if (state.isWaiting(node) && process.support.mayPromise(process.now())) {
      evaluateLease();
      state.step(new AbstractAction.WaitedOut(node));
    }
  }
}
