package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One run of the Paxos simulation: several machines, one or two groups, clients, an operator and
/// injected faults. It runs on one thread in virtual time and is determined by its seed.
final class World {
  private static final int MACHINES = 5;
  private static final long SYNC_NANOS = 4_000_000;
  private static final long SYNC_NANOS_MAX = 2_000_000_000;
  private static final Duration FAULTY = Duration.ofSeconds(40);
  private static final Duration CALM = Duration.ofSeconds(40);

  /// The default timeouts, with size limits so small that all transfers are chunked.
  final Options options =
      new Options(
          Options.DEFAULT.lease(),
          Options.DEFAULT.heartbeat(),
          Options.DEFAULT.retransmit(),
          Options.DEFAULT.stagger(),
          Options.DEFAULT.grayFailureTimeout(),
          Options.DEFAULT.stall(),
          100,
          3,
          400,
          2_000,
          Duration.ZERO);

  final long seed;
  final Set<FaultKind> faults;
  final Timeline timeline = new Timeline();
  final Machine[] machines = new Machine[MACHINES];
  final List<Configuration> first = new ArrayList<>();
  final Invariants invariants;
  final Wire wire;
  final Nemesis nemesis;
  final boolean truncates;

  /// The rare code paths that were taken.
  final Set<String> coverage = new TreeSet<>();

  /// The kinds of fault that have been injected.
  final Set<FaultKind> injected = EnumSet.noneOf(FaultKind.class);

  /// No faults are injected after this time. Temporary faults still end on schedule.
  private final long faultsUntil;

  private final SplittableRandom syncs;

  /// Receives a line for each delivered message, for debugging a failing seed.
  @Nullable Consumer<String> observer;

  /// @param faults the kinds of fault that may be injected; the seed selects among them
  World(long seed, Set<FaultKind> faults) {
    this(seed, faults, Long.MAX_VALUE);
  }

  /// @param faultsUntil no faults are injected after this time
  World(long seed, Set<FaultKind> faults, long faultsUntil) {
    this.faultsUntil = faultsUntil;
    this.seed = seed;
    this.faults = faults;
    SplittableRandom random = stream(100);
    this.invariants = new Invariants(this);
    for (int index = 0; index < MACHINES; index++) {
      machines[index] = new Machine(index, random.nextLong(1L << 40) - (1L << 39), invariants);
      machines[index].syncNanos = SYNC_NANOS;
    }
    this.syncs = stream(101);
    this.wire = new Wire(timeline, machines, stream(102));
    this.nemesis = new Nemesis(this);
    this.truncates = faults.contains(FaultKind.TRUNCATIONS) && random.nextInt(4) != 0;
    for (int group = 1; group <= 1 + random.nextInt(2); group++) {
      bootstrap(group, random);
    }
    for (Machine machine : machines) {
      start(machine);
    }
  }

  boolean mayInjectFault() {
    return timeline.now() < faultsUntil;
  }

  /// Returns an independent random stream for one purpose, so that disabling one kind of fault
  /// changes little else.
  SplittableRandom stream(long purpose) {
    return new SplittableRandom(seed * 0x9E3779B97F4A7C15L + purpose);
  }

  void observe(long group, long from, long to, Message message) {
    if (observer != null) {
      observer.accept(
          "%,d us group %d: %x -> %x %s"
              .formatted(timeline.now() / 1000, group, from, to, message));
    }
  }

  private void bootstrap(long group, RandomGenerator random) {
    List<Member> members = new ArrayList<>();
    int logs = random.nextInt(3) == 0 ? 1 : 0;
    for (int i = 0; i < 3; i++) {
      Machine machine = machines[(int) (group + i) % MACHINES];
      boolean isLog = i < logs;
      members.add(new Member(machine.identity(), isLog ? Member.Kind.LOG : Member.Kind.STORAGE));
    }
    Configuration configuration = Configuration.first(members);
    first.add(configuration);
    invariants.begin(configuration);
    for (Member member : members) {
      Machine machine = machines[Machine.index(member.node())];
      if (member.kind() == Member.Kind.STORAGE) {
        machine.bootstrap(group, configuration);
      } else {
        machine.join(group, first);
      }
    }
  }

  void start(Machine machine) {
    if (machine.process == null) {
      NodeProcess process = new NodeProcess(this, machine);
      machine.process = process;
      process.start();
      invariants.check(process);
    }
  }

  /// Kills the machine's process, losing its memory and unsynced writes.
  void kill(Machine machine, RandomGenerator random) {
    if (machine.process != null) {
      invariants.poll();
      machine.process = null;
      machine.disk.crash(random);
      invariants.crashes(machine.identity());
    }
  }

  long syncNanos(Machine machine) {
    long nanos = (machine.syncNanos / 4 + syncs.nextLong(machine.syncNanos)) * machine.slowness;
    return Math.min(nanos, SYNC_NANOS_MAX);
  }

  /// Runs the whole simulation.
  ///
  /// @return the hash of the run
  long run() {
    Clients clients = new Clients(this);
    Operator operator = new Operator(this);
    nemesis.start();
    clients.start();
    operator.start();
    timeline.runUntil(FAULTY.toNanos());
    nemesis.stop();
    operator.stopChanges();
    LivenessCheck liveness = new LivenessCheck(this, clients);
    if (seed % 2 == 0) {
      liveness.checkQuiet();
    }
    liveness.check(CALM.toNanos());
    invariants.groups().forEach(group -> timeline.note(group.hash(group.last())));
    return timeline.hash();
  }
}
