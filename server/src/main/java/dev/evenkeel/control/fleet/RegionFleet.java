package dev.evenkeel.control.fleet;

import dev.evenkeel.cluster.catalogue.Job.Kind;
import dev.evenkeel.cluster.catalogue.Job.Subject;
import dev.evenkeel.cluster.catalogue.JobSource;
import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.catalogue.JobStore;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.ReplicaDistribution;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.control.autoadmin.Autoadmin;
import dev.evenkeel.control.health.HealthProblems;
import dev.evenkeel.control.health.UpdateReadiness;
import dev.evenkeel.control.health.VerdictService;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.control.membership.RegionReplicas;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.membership.Survey;
import dev.evenkeel.control.membership.Surveyor;
import dev.evenkeel.data.admin.NodeList;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.admin.Fleet;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.storagenode.Peers;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Implements the operator's views and actions on the region's nodes and jobs, based on this
/// process's view of the region.
public final class RegionFleet implements Fleet {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final int POLLS_MAX = 100;
  private static final String OPERATOR_REASON = "requested by operator";

  private final Environment environment;
  private final RegionView region;
  private final RequestRouter router;
  private final NodeRegistry nodeRegistry;
  private final JobStore jobs;
  private final List<JobSource> jobSources;
  private final Surveyor surveyor;
  private final ScrubStore scrubs;
  private final VerdictService verdicts;
  private final StopPermits permits;
  private final UpdateReadiness updateReadiness;
  private final @Nullable RegionRestorer restorer;

  /// Creates the fleet.
  ///
  /// @param jobSources the owners of long-running operations, in display order
  /// @param restorer null if there is no archive
  public RegionFleet(
      Environment environment,
      RegionView region,
      RequestRouter router,
      RegionReplicas replicas,
      SystemTable items,
      NodeRegistry nodeRegistry,
      Autoadmin autoadmin,
      List<JobSource> jobSources,
      @Nullable RegionRestorer restorer) {
    this.restorer = restorer;
    this.environment = environment;
    this.region = region;
    this.router = router;
    this.nodeRegistry = nodeRegistry;
    this.jobs = autoadmin.jobs();
    this.jobSources = jobSources;
    this.surveyor = autoadmin.surveyor();
    this.scrubs = autoadmin.scrubs();
    this.verdicts = new VerdictService(environment, region, replicas, surveyor);
    this.permits = new StopPermits(items, region, verdicts);
    this.updateReadiness = new UpdateReadiness(region, verdicts);
  }

  public BackgroundTask permitTask() {
    return permits.task();
  }

  public UpdateReadiness updateReadiness() {
    return updateReadiness;
  }

  public VerdictService verdicts() {
    return verdicts;
  }

  @Override
  public HealthVerdict health() {
    return verdicts.fresh();
  }

  @Override
  public @Nullable String reasonUnsafeToStop(int node) {
    requireProcess(node);
    return permits.check(node);
  }

  @Override
  public @Nullable String reserveStop(int node, Duration duration) {
    requireProcess(node);
    return permits.acquire(node, duration);
  }

  @Override
  public void cancelStop(int node) {
    requireProcess(node);
    permits.release(node);
  }

  private void requireProcess(int node) {
    if (region.connected().stream().noneMatch(each -> NodeIdentity.node(each) == node)) {
      requireKnown(node);
    }
  }

  /// Whether this process is a router that stores no replicas.
  public boolean isRouterOnly() {
    return region.zones().of(region.localNodes().self()).isEmpty();
  }

  /// Returns the number of groups led by each node that this process cannot reach, by node number.
  public SortedMap<Integer, Integer> unreached() {
    StorageNode localNode = region.localNodes().first();
    Set<Integer> reachable = new HashSet<>();
    region.connected().stream()
        .filter(localNode::isReachable)
        .map(NodeIdentity::node)
        .forEach(reachable::add);
    SortedMap<Integer, Integer> unreached = new TreeMap<>();
    localNode
        .routeService()
        .distribution()
        .nodes()
        .forEach((node, share) -> {
          if (share.leaders() > 0 && !reachable.contains(node)) {
            unreached.put(node, share.leaders());
          }
        });
    return unreached;
  }

  /// Returns the number of groups in the region.
  public int groups() {
    return region.localNodes().routeService().distribution().groups();
  }

  @Override
  public List<NodeList.Node> nodes() {
    Map<Integer, Long> connected = new TreeMap<>();
    region.connected().forEach(identity -> connected.put(NodeIdentity.node(identity), identity));
    ReplicaDistribution distribution = region.localNodes().routeService().distribution();
    List<NodeList.Node> nodes = new ArrayList<>();
    SortedMap<Integer, Roster.Location> places = region.zones().places();
    places.forEach((number, place) -> {
      @Nullable Long identity = connected.get(number);
      nodes.add(
          new NodeList.Node(
              number,
              place.zone(),
              state(number, identity),
              distribution.of(number).replicas(),
              distribution.of(number).leaders(),
              identity == null ? 0 : region.peers().status(identity).report().bytes(),
              place.address()));
    });
    connected.forEach((number, identity) -> {
      if (!places.containsKey(number)) {
        String zone = region.peers().status(identity).report().zone();
        nodes.add(new NodeList.Node(number, zone, "routes", 0, 0, 0, ""));
      }
    });
    return nodes;
  }

  private String state(int number, @Nullable Long identity) {
    if (identity == null) {
      return "away";
    }
    if (region.zones().published().leaving().contains(number)) {
      return "leaving";
    }
    Peers.NodeStatus status = region.peers().status(identity);
    boolean isFull = status.disks().full() || status.report().hasReachedReserve();
    return isFull ? "full" : status.disks().slow() ? "slow" : "here";
  }

  @Override
  public List<JobStatus> jobs() {
    return jobSources.stream().flatMap(source -> source.jobs().stream()).toList();
  }

  /// Returns the jobs that are known without blocking. The result may be a few seconds old.
  public List<JobStatus> cachedJobs() {
    return jobSources.stream().flatMap(source -> source.cachedJobs().stream()).toList();
  }

  @Override
  public Plan restore(String id, @Nullable Long atMillis, byte[] masterKey, boolean isDryRun) {
    if (restorer == null) {
      throw ApiException.validation(
          "This region has no archive: start its nodes with the lost region's --archive");
    }
    try {
      return restorer.restore(id, atMillis, masterKey, isDryRun);
    } catch (IOException e) {
      throw ApiException.validation("The archive cannot be used: " + e.getMessage());
    }
  }

  @Override
  public Plan drain(int node, boolean isDryRun) {
    requireKnown(node);
    Survey survey = surveyor.survey();
    @Nullable String finding =
        scrubs.objectionToMoves(partition ->
            survey.groups().stream()
                .anyMatch(group -> group.number() == partition && group.hasMember(node)));
    if (finding != null) {
      throw ApiException.validation("Node " + node + " cannot be drained, because " + finding);
    }
    RegionView.DependentGroups dependents = region.dependentGroups(survey, node);
    int remaining = dependents.groups();
    String message =
        count(remaining, "replica")
            + " of node "
            + node
            + (remaining == 1 ? " moves" : " move")
            + " to other nodes"
            + (dependents.stuck() > 0
                ? "; "
                    + dependents.stuck()
                    + " of them must wait until a suitable node is available"
                : "");
    if (isDryRun) {
      return new Plan(0, message);
    }
    nodeRegistry.change(roster -> roster.leaving(node, true));
    return new Plan(
        jobs.add(Kind.DRAIN, Subject.node(node), remaining, OPERATOR_REASON).number(), message);
  }

  @Override
  public Plan keep(int node, boolean isDryRun) {
    requireKnown(node);
    if (!isDryRun) {
      nodeRegistry.change(roster -> roster.leaving(node, false));
    }
    return new Plan(0, "node " + node + " keeps its replicas");
  }

  private void requireKnown(int node) {
    if (!region.zones().places().containsKey(node)) {
      throw ApiException.validation("The region has no node " + node);
    }
  }

  @Override
  public Plan remove(int node, boolean isLost, boolean isDryRun) {
    requireKnown(node);
    Survey survey = surveyor.survey();
    Set<Long> running = region.connected();
    survey.nodes().values().forEach(inventory -> running.addAll(inventory.peers()));
    if (running.stream().anyMatch(each -> NodeIdentity.node(each) == node)) {
      throw ApiException.validation("Node " + node + " is running: stop it first");
    }
    List<Survey.Group> dependents =
        survey.groups().stream().filter(group -> group.hasMember(node)).toList();
    if (!dependents.isEmpty() && !isLost) {
      throw ApiException.validation(
          count(dependents.size(), "group")
              + (dependents.size() == 1 ? " depends" : " depend")
              + " on node "
              + node
              + ": wait until other nodes have replaced it, or add a node. If its disk is"
              + " permanently lost, pass --lost");
    }
    // A group with no known replica may have its only replica on this node.
    SortedSet<Long> stopped =
        survey.groups().stream()
            .filter(group -> group.isInUse() && survey.lacksQuorum(group))
            .filter(group ->
                group.hasMember(node) || group.isSplitParent() || group.replicas().isEmpty())
            .map(Survey.Group::number)
            .collect(Collectors.toCollection(TreeSet::new));
    if (!stopped.isEmpty()) {
      throw ApiException.validation(
          HealthProblems.text(stopped)
              + " would lose quorum: first bring nodes back with their data directories, or see 'evenkeel recover --help'");
    }
    if (!isDryRun) {
      nodeRegistry.change(roster -> roster.without(node));
    }
    return new Plan(
        0,
        "node "
            + node
            + " is removed from the cluster"
            + (dependents.isEmpty()
                ? ""
                : "; " + count(dependents.size(), "group") + " had a replica there"));
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  @Override
  public Plan move(long partition, int from, int to, boolean isDryRun) {
    Configuration configuration = route(partition).configuration();
    if (RegionView.member(configuration, from) == 0) {
      throw ApiException.validation("Node " + from + " has no replica of partition " + partition);
    }
    @Nullable String rejection = region.rejectionReason(configuration, from, to);
    if (rejection != null) {
      throw ApiException.validation("Partition " + partition + " cannot move there: " + rejection);
    }
    String message =
        "the replica of partition " + partition + " on node " + from + " moves to node " + to;
    if (isDryRun) {
      return new Plan(0, message);
    }
    Subject subject = new Subject(region.table(partition), partition, from, to);
    return new Plan(
        jobs.add(Kind.MOVE, subject, router.bytes(partition), OPERATOR_REASON).number(), message);
  }

  @Override
  public Plan forgetRoutes(boolean isDryRun) {
    RouteMap routes = region.localNodes().routes();
    int known = routes.cachedCount();
    if (!isDryRun) {
      routes.forgetAll();
    }
    return new Plan(0, "this node clears the cached routes of " + count(known, "partition"));
  }

  private Route route(long partition) {
    @Nullable Route route = region.routes().get(partition);
    if (route == null) {
      throw ApiException.validation("Partition " + partition + " does not exist or has no leader");
    }
    return route;
  }

  @Override
  public Plan transferLeadership(long partition, int to, boolean isDryRun) {
    Route route = route(partition);
    long member = RegionView.member(route.configuration(), to);
    if (!route.configuration().isStorage(member)) {
      throw ApiException.validation("Node " + to + " has no replica of partition " + partition);
    }
    if (route.leader() != member && region.peers().status(member).report().lossy()) {
      throw ApiException.validation(
          "Node "
              + to
              + " avoids leadership, because it is stopping, it loses packets or an alarm's mitigation applies to it");
    }
    Plan done = new Plan(0, "node " + to + " leads partition " + partition);
    if (isDryRun) {
      return done;
    }
    for (int polls = 0; polls < POLLS_MAX && route.leader() != member; polls++) {
      region.requestMove(partition, route, 0, member);
      pause(POLL_INTERVAL);
      route = route(partition);
    }
    if (route.leader() != member) {
      throw ApiException.validation(
          "Node " + to + " did not become leader: it is unreachable, lagging or slow");
    }
    return done;
  }

  private void pause(Duration time) {
    try {
      environment.tasks().pause(time);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw ApiException.internal("the node is shutting down");
    }
  }
}
