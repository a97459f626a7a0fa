package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.Support;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// One incarnation of a node, with its support state and its replicas. It can be paused, as if by a
/// signal; events are then queued until it resumes.
final class NodeProcess {
  private static final long TICK_NANOS = 30_000_000;

  final World world;
  final Machine machine;
  final long identity;
  final Support support;
  final Map<Long, Host> hosts = new TreeMap<>();
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private boolean isPaused;
  private long nextHeartbeatAt;

  NodeProcess(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
    this.identity = machine.identity();
    machine.startCount++;
    this.support = new Support(world.options, machine.startCount, machine.startCount > 1, now());
    this.nextHeartbeatAt = now();
  }

  void start() {
    for (long group : machine.disk.groups.keySet()) {
      open(group);
    }
    world.invariants.starts(this);
    tick();
  }

  /// Returns the time on this node's clock.
  long now() {
    return machine.clock.read(world.timeline.now());
  }

  boolean isAlive() {
    return machine.process == this;
  }

  boolean isPaused() {
    return isPaused;
  }

  /// Schedules an action, which is dropped if the process has exited by then.
  void later(long nanos, Runnable action) {
    world.timeline.after(nanos, () -> run(action));
  }

  private void run(Runnable action) {
    if (!isAlive()) {
      return;
    }
    if (isPaused) {
      waiting.add(action);
      return;
    }
    world.invariants.poll(this);
    action.run();
    world.invariants.check(this);
  }

  void pause() {
    isPaused = true;
  }

  void resume() {
    isPaused = false;
    while (isAlive() && !isPaused && !waiting.isEmpty()) {
      run(waiting.remove());
    }
  }

  Host open(long group) {
    Host host = new Host(this, group);
    hosts.put(group, host);
    host.start();
    return host;
  }

  private void tick() {
    long now = now();
    if (now - nextHeartbeatAt >= 0) {
      nextHeartbeatAt = now + world.options.heartbeat().toNanos();
      sendHeartbeats();
    }
    Set<Long> lapsed = new HashSet<>(support.lapsed(now));
    for (Host host : hosts.values()) {
      host.tick(lapsed.contains(host.participant.ballot().node()), now);
    }
    sync();
    later(TICK_NANOS * machine.slowness, this::tick);
  }

  private void sendHeartbeats() {
    for (Machine other : world.machines) {
      if (other != machine) {
        Support.Heartbeat heartbeat = support.heartbeat(now());
        world.wire.send(machine, other.identity(), 1, to -> to.onHeartbeat(identity, heartbeat));
      }
    }
  }

  private void onHeartbeat(long from, Support.Heartbeat heartbeat) {
    Support.Supported response = support.onHeartbeat(from, heartbeat, now());
    world.invariants.grants(this, from, response.epoch());
    world.wire.send(machine, from, response.epoch(), to -> to.supported(identity, response));
  }

  private void supported(long from, Support.Supported response) {
    if (support.received(from, response, now())) {
      for (Host host : hosts.values()) {
        host.participant.supportChanged(from, now());
        host.afterEvent();
      }
    }
  }

  /// Delivers a group's message. If the node has no replica of the group, a message from a leader
  /// or candidate creates one.
  void receive(long group, long from, Message message) {
    Host host = hosts.get(group);
    if (host == null) {
      boolean createsReplica =
          switch (message) {
            case Message.Accept _, Message.Prepare _, Message.Base _ -> true;
            default -> false;
          };
      if (!createsReplica) {
        disown(group, from, message);
        return;
      }
      if (!machine.disk.groups.containsKey(group)) {
        machine.join(group, world.first);
      }
      host = open(group);
    }
    world.observe(group, from, identity, message);
    host.participant.receive(from, message, now());
    host.afterEvent();
    sync();
  }

  /// Responds with Resign to a probe about this node's ballot in a group of which it has no
  /// replica.
  private void disown(long group, long from, Message message) {
    if (message instanceof Message.LeaderProbe(var ballot) && ballot.node() == identity) {
      world.coverage.add("world.disowned");
      world.invariants.disowns(group, ballot);
      Message resigned = new Message.Resign(ballot, 0);
      world.wire.send(
          machine, from, ballot.hashCode(), to -> to.receive(group, identity, resigned));
    }
  }

  /// Starts a sync if there are unsynced records.
  void sync() {
    if (machine.disk.begin()) {
      later(world.syncNanos(machine), this::synced);
    }
  }

  private void synced() {
    machine
        .disk
        .end()
        .forEach((group, count) -> {
          Host host = hosts.get(group);
          if (host != null) {
            host.synced(count);
          }
        });
    sync();
  }
}
