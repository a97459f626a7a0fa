package dev.evenkeel.control.autoadmin.balance;

import dev.evenkeel.cluster.catalogue.Job;
import dev.evenkeel.cluster.catalogue.Job.Kind;
import dev.evenkeel.cluster.catalogue.Job.State;
import dev.evenkeel.cluster.catalogue.Job.Subject;
import dev.evenkeel.cluster.catalogue.JobStore;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.membership.Surveyor;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.storagenode.Peers;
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
public final class Rebalancer {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// Maximum number of concurrent rebalancing moves.
  private static final int MOVES_MAX = 16;

  /// Maximum number of leadership transfers per poll, plus one for every [#GROUPS_PER_TRANSFER]
  /// groups. Each poll visits all groups, so a fixed number would make the total work quadratic.
  private static final int TRANSFERS_MAX = 16;

  private static final int GROUPS_PER_TRANSFER = 100;

  /// A node unreachable for longer than this is being replaced, unless its groups wait for it. The
  /// replacement is tracked as a repair job.
  private static final long LOST_NANOS = Duration.ofSeconds(10).toNanos();

  /// Forces a full check after this many idle polls, because sizes change even when routes do not.
  private static final int IDLE_POLLS_MAX = 30;

  /// Unless there are jobs or leadership transfers, the groups are checked at no more than this
  /// rate, however often routes change.
  private static final int GROUPS_PER_POLL = 1_000;

  private static final String REBALANCE_REASON = "rebalancing the zone";

  private final RegionView region;
  private final JobStore jobs;
  private final Surveyor surveyor;
  private final NodeRegistry nodeRegistry;
  private final ScrubStore scrubs;
  private final RequestRouter router;
  private final boolean rebalances;
  private final Clock clock;
  private final BackgroundTask task;

  /// When each unreachable group member was first missed, by node number. Accessed only by the
  /// background task.
  private final Map<Integer, Long> missingSince = new HashMap<>();

  /// The state at the previous poll. This and the following fields are accessed only by the
  /// background task.
  private Seen seen = new Seen(-1, Set.of(), Set.of());

  private final SmoothedLoad smoothedLoad = new SmoothedLoad();
  private int polls;
  private int pollsToSkip;

  /// A summary of the region's state, used to skip polls when nothing has changed.
  ///
  /// @param changes the change counter of the routes
  private record Seen(long changes, Set<Long> steady, Set<Long> warm) {}

  public Rebalancer(
      Clock clock,
      RegionView region,
      RequestRouter router,
      JobStore jobs,
      Surveyor surveyor,
      NodeRegistry nodeRegistry,
      ScrubStore scrubs,
      boolean rebalances) {
    this.scrubs = scrubs;
    this.rebalances = rebalances;
    this.region = region;
    this.jobs = jobs;
    this.surveyor = surveyor;
    this.nodeRegistry = nodeRegistry;
    this.router = router;
    this.clock = clock;
    this.task =
        BackgroundTask.every("rebalancer", POLL_INTERVAL, this::runOnce)
            .onSystemLeader(this::reset);
  }

  public BackgroundTask task() {
    return task;
  }

  private void reset() {
    missingSince.clear();
    seen = new Seen(-1, Set.of(), Set.of());
  }

  private void runOnce() {
    if (region.localNodes().routeService().keepMap()) {
      // This node has just started keeping the partition map. Wait for the other nodes to report
      // their groups.
      return;
    }
    List<Job> now = jobs.all();
    if (now.stream().anyMatch(job -> job.state().isOpen())
        || (pollsToSkip-- <= 0 && hasChanged())) {
      reconcile();
    }
  }

  private boolean hasChanged() {
    Seen now =
        new Seen(
            region.localNodes().routes().changes(),
            new TreeSet<>(region.peers().stable().keySet()),
            region.peers().warm());
    boolean isSame = now.equals(seen) && missingSince.isEmpty();
    seen = now;
    return !isSame || ++polls % IDLE_POLLS_MAX == 0;
  }

  private void reconcile() {
    SortedMap<Long, Route> routes = region.routes();
    pollsToSkip = routes.size() / GROUPS_PER_POLL;
    jobs.step(new JobExecutor(region, routes, surveyor, nodeRegistry, scrubs)::step);
    addRepairJobs(routes);
    boolean isBusy =
        jobs.latest().stream()
            .anyMatch(job -> job.state() == State.RUNNING && job.kind() != Kind.MOVE);
    Set<Long> eligible = eligibleLeaders();
    if (rebalances && !isBusy && missingSince.isEmpty() && areFullyReplicated(routes)) {
      rebalance(routes, eligible);
    }
    if (region.connected().stream().anyMatch(node -> leaderRank(node) > 0)) {
      transfer(
          LeaderZones.handovers(routes, this::leaderRank, eligible, moving(), transfersMax(routes)),
          routes);
    }
  }

  private int leaderRank(long node) {
    return region.peers().status(node).report().leaderRank();
  }

  /// Returns the IDs of the nodes that may take over leadership.
  private Set<Long> eligibleLeaders() {
    Set<Long> eligible = new TreeSet<>();
    Set<Long> warm = region.peers().warm();
    region
        .peers()
        .stable()
        .forEach((node, status) -> {
          if (staysInZone(node)
              && status.disks().equals(PeerDisks.State.HEALTHY)
              && !status.report().lossy()
              && warm.contains(node)) {
            eligible.add(node);
          }
        });
    return eligible;
  }

  private boolean staysInZone(long node) {
    return !region.zones().of(node).isEmpty() && !region.zones().isLeaving(node);
  }

  private void addRepairJobs(SortedMap<Long, Route> routes) {
    Set<Long> connected = region.connected();
    Map<Integer, Long> missing = new TreeMap<>();
    Set<Integer> awaited = new HashSet<>();
    for (Route route : routes.values()) {
      for (Member member : route.configuration().members()) {
        if (!connected.contains(member.node())) {
          missing.merge(NodeIdentity.node(member.node()), 1L, Long::sum);
          if (region.absences().waitFor(member.node()).isPresent()) {
            awaited.add(NodeIdentity.node(member.node()));
          }
        }
      }
    }
    missingSince.keySet().retainAll(missing.keySet());
    long now = clock.monotonicNanos();
    missing.forEach((node, replicas) -> {
      if (now - missingSince.computeIfAbsent(node, _ -> now) >= LOST_NANOS
          && !awaited.contains(node)) {
        jobs.add(Kind.REPAIR, Subject.node(node), replicas, "the node is unreachable");
      }
    });
  }

  private static boolean areFullyReplicated(SortedMap<Long, Route> routes) {
    return routes.values().stream()
        .map(Route::configuration)
        .map(Configuration::members)
        .flatMap(List::stream)
        .noneMatch(member -> member.kind() == Member.Kind.LOG);
  }

  private void rebalance(SortedMap<Long, Route> routes, Set<Long> eligible) {
    SortedMap<Long, Peers.NodeStatus> steady = region.peers().stable();
    SortedMap<Integer, String> zones = new TreeMap<>();
    Map<Integer, Long> bytes = new HashMap<>();
    Map<Integer, Long> spare = new HashMap<>();

    steady.forEach((identity, status) -> {
      int node = NodeIdentity.node(identity);
      if (staysInZone(identity)) {
        zones.put(node, region.zones().of(identity));
        bytes.put(node, status.report().bytes());
        if (status.report().spareBytes() != 0) {
          spare.put(node, status.report().spareBytes());
        }
      }
    });
    Map<Long, Long> used = new HashMap<>();
    steady
        .values()
        .forEach(status ->
            status.report().busy().forEach((group, units) -> used.merge(group, units, Long::sum)));
    BalancePlanner planner =
        new BalancePlanner(
            routes, zones, bytes, spare, tables(), router::bytes, smoothedLoad.update(used));
    List<BalancePlanner.Move> inProgress =
        jobs.latest().stream()
            .filter(job -> job.kind() == Kind.MOVE && job.state().isOpen())
            .map(Job::subject)
            .map(each -> new BalancePlanner.Move(each.partition(), each.from(), each.to()))
            .toList();
    for (BalancePlanner.Move move : planner.moves(inProgress, MOVES_MAX)) {
      jobs.add(
          Kind.MOVE,
          new Subject(region.table(move.group()), move.group(), move.from(), move.to()),
          router.bytes(move.group()),
          REBALANCE_REASON);
    }
    transfer(
        planner.handovers(
            LeaderZones.preferred(eligible, this::leaderRank), moving(), transfersMax(routes)),
        routes);
  }

  private static int transfersMax(SortedMap<Long, Route> routes) {
    return TRANSFERS_MAX + routes.size() / GROUPS_PER_TRANSFER;
  }

  private Set<Long> moving() {
    Set<Long> moving = new TreeSet<>();
    jobs.latest().stream()
        .filter(job -> job.state().isOpen())
        .forEach(job -> moving.add(job.subject().partition()));
    return moving;
  }

  private void transfer(List<BalancePlanner.Handover> handovers, SortedMap<Long, Route> routes) {
    for (BalancePlanner.Handover handover : handovers) {
      pollsToSkip = 0;
      Route route = routes.get(handover.group());
      if (route != null) {
        long to = RegionView.member(route.configuration(), handover.to());
        region.requestMove(handover.group(), route, 0, to);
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
