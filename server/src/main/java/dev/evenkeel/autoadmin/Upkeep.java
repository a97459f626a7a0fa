package dev.evenkeel.autoadmin;

import dev.evenkeel.autoadmin.Job.Kind;
import dev.evenkeel.autoadmin.Job.State;
import dev.evenkeel.autoadmin.Job.Subject;
import dev.evenkeel.catalogue.ReservedGroups;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.message.Route;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Disks;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.storagenode.Peers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/// Runs region-wide maintenance on the system leader: advances jobs, creates repair jobs for lost
/// nodes and rebalances the remaining nodes. Holds no state that the next system leader would need.
public final class Upkeep implements AutoCloseable {
  private static final Duration LOOK = Duration.ofSeconds(1);

  /// Maximum number of concurrent rebalancing moves.
  private static final int MOVES_MAX = 16;

  private static final int HANDOVERS_MAX = 16;

  /// A node unreachable for longer than this is being replaced, which is tracked as a repair job.
  private static final long LOST_NANOS = Duration.ofSeconds(10).toNanos();

  /// Forces a full check after this many idle polls, because sizes change even when routes do not.
  private static final int LOOKS_SKIPPED_MAX = 30;

  private static final String EVENNESS = "rebalancing the zone";

  private final RegionView region;
  private final Jobs jobs;
  private final Surveyor surveyor;
  private final RequestRouter router;
  private final boolean evens;
  private final Clock clock;
  private final Routine routine;

  /// When each unreachable group member was first missed, by node number. Accessed only by the
  /// background task.
  private final Map<Integer, Long> missingSince = new HashMap<>();

  /// The state at the previous poll. This and the following fields are accessed only by the
  /// background task.
  private Seen seen = new Seen(-1, new TreeSet<>());

  private final SteadyUses uses = new SteadyUses();
  private int looks;

  /// A summary of the region's state, used to skip polls when nothing has changed.
  ///
  /// @param changes the change counter of the routes
  private record Seen(long changes, Set<Long> steady) {}

  Upkeep(Environment environment, RegionView region, RequestRouter router, Jobs jobs, Surveyor surveyor, boolean evens) {
    this.evens = evens;
    this.region = region;
    this.jobs = jobs;
    this.surveyor = surveyor;
    this.router = router;
    this.clock = environment.clock();
    this.routine = new Routine(environment.tasks(), "upkeep", LOOK, this::look);
  }

  void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    if (!region.isSeat()) {
      missingSince.clear();
      seen = new Seen(-1, new TreeSet<>());
      return;
    }
    if (region.here().getFirst().whereabouts().keepMap()) {
      // This node has just started keeping the partition map. Wait for the other nodes to report
      // their groups.
      return;
    }
    try {
      List<Job> now = jobs.all();
      if (isNews() || now.stream().anyMatch(job -> job.state().isOpen())) {
        lookAtAll();
      }
    } catch (ApiException _) {
      // The system partition has no leader. Retry on the next poll.
    }
  }

  private boolean isNews() {
    Seen now =
        new Seen(
            region.here().getFirst().routes().changes(),
            new TreeSet<>(region.peers().steady().keySet()));
    boolean isSame = now.equals(seen) && missingSince.isEmpty();
    seen = now;
    return !isSame || ++looks % LOOKS_SKIPPED_MAX == 0;
  }

  private void lookAtAll() {
    SortedMap<Long, Route> routes = region.routes();
    jobs.step(new JobSteps(region, routes, surveyor)::step);
    announceRepairs(routes);
    boolean isBusy =
        jobs.latest().stream()
            .anyMatch(job -> job.state() == State.RUNNING && job.kind() != Kind.MOVE);
    if (evens && !isBusy && missingSince.isEmpty() && areWhole(routes)) {
      evenOut(routes);
    }
  }

  private void announceRepairs(SortedMap<Long, Route> routes) {
    Set<Long> there = region.there();
    Map<Integer, Long> missing = new TreeMap<>();
    for (Route route : routes.values()) {
      for (Member member : route.configuration().members()) {
        if (!there.contains(member.node())) {
          missing.merge(NodeIdentity.node(member.node()), 1L, Long::sum);
        }
      }
    }
    missingSince.keySet().retainAll(missing.keySet());
    long now = clock.monotonicNanos();
    missing.forEach((node, replicas) -> {
      if (now - missingSince.computeIfAbsent(node, _ -> now) >= LOST_NANOS) {
        jobs.add(Kind.REPAIR, Subject.node(node), replicas, "the node is unreachable");
      }
    });
  }

  private static boolean areWhole(SortedMap<Long, Route> routes) {
    return routes.values().stream()
        .map(Route::configuration)
        .map(Configuration::members)
        .flatMap(List::stream)
        .noneMatch(member -> member.kind() == Member.Kind.LOG);
  }

  private void evenOut(SortedMap<Long, Route> routes) {
    SortedMap<Long, Peers.Standing> steady = region.peers().steady();
    SortedMap<Integer, String> zones = new TreeMap<>();
    Map<Integer, Long> bytes = new HashMap<>();
    Set<Integer> able = new HashSet<>();
    steady.forEach((identity, standing) -> {
      int node = NodeIdentity.node(identity);
      String zone = region.zones().of(identity);
      if (!zone.isEmpty() && !region.zones().isLeaving(identity)) {
        zones.put(node, zone);
        bytes.put(node, standing.about().bytes());
        if (standing.disks().equals(Disks.State.FINE) && !standing.about().lossy()) {
          able.add(node);
        }
      }
    });
    Map<Long, Long> used = new HashMap<>();
    steady
        .values()
        .forEach(standing ->
            standing.about().busy().forEach((group, units) -> used.merge(group, units, Long::sum)));
    Balance balance = new Balance(routes, zones, bytes, tables(), router::bytes, uses.follow(used));
    List<Balance.Move> underway =
        jobs.latest().stream()
            .filter(job -> job.kind() == Kind.MOVE && job.state().isOpen())
            .map(Job::subject)
            .map(each -> new Balance.Move(each.partition(), each.from(), each.to()))
            .toList();
    for (Balance.Move move : balance.moves(underway, MOVES_MAX)) {
      jobs.add(
          Kind.MOVE,
          new Subject(region.table(move.group()), move.group(), move.from(), move.to()),
          router.bytes(move.group()),
          EVENNESS);
    }
    Set<Long> moving = new TreeSet<>();
    jobs.latest().stream()
        .filter(job -> job.state().isOpen())
        .forEach(job -> moving.add(job.subject().partition()));
    for (Balance.Handover handover : balance.handovers(able, moving, HANDOVERS_MAX)) {
      Route route = routes.get(handover.group());
      if (route != null) {
        long to = RegionView.member(route.configuration(), handover.to());
        region.ask(handover.group(), route, 0, to);
      }
    }
  }

  /// Returns a function from a group to the ID of its table or index.
  private LongUnaryOperator tables() {
    Map<Long, Long> tables = new HashMap<>();
    for (Table table : region.catalogue().tables()) {
      for (Partitioning each : table.partitionings()) {
        each.groups().forEach(group -> tables.put(group, each.table()));
      }
    }
    return group -> tables.getOrDefault(group, Math.min(group, ReservedGroups.LEDGER));
  }
}
