package dev.evenkeel.node;

import dev.evenkeel.api.admin.Fleet;
import dev.evenkeel.autoadmin.Autoadmin;
import dev.evenkeel.autoadmin.Enrolment;
import dev.evenkeel.autoadmin.Job;
import dev.evenkeel.autoadmin.Job.Kind;
import dev.evenkeel.autoadmin.Job.Subject;
import dev.evenkeel.autoadmin.Jobs;
import dev.evenkeel.autoadmin.RegionView;
import dev.evenkeel.autoadmin.Survey;
import dev.evenkeel.autoadmin.Surveyor;
import dev.evenkeel.catalogue.Backups;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.HealthVerdict;
import dev.evenkeel.message.Roster;
import dev.evenkeel.message.Route;
import dev.evenkeel.message.Spread;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Restoration;
import dev.evenkeel.model.Split;
import dev.evenkeel.model.Table;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.routing.RouteMap;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.storagenode.Peers;
import dev.evenkeel.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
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
final class RegionFleet implements Fleet {
  private static final Duration LOOK = Duration.ofMillis(50);
  private static final int LOOKS_MAX = 100;
  private static final String ASKED = "requested by operator";

  private final Environment environment;
  private final RegionView region;
  private final RequestRouter router;
  private final Enrolment enrolment;
  private final Jobs jobs;
  private final Backups backups;
  private final Surveyor surveyor;
  private final VerdictService verdicts;
  private final @Nullable RegionRestoration restoration;

  /// Creates the fleet.
  ///
  /// @param restoration null if there is no archive
  RegionFleet(
      Environment environment,
      RegionView region,
      RequestRouter router,
      RegionReplicas replicas,
      Enrolment enrolment,
      Autoadmin autoadmin,
      @Nullable RegionRestoration restoration) {
    this.restoration = restoration;
    this.environment = environment;
    this.region = region;
    this.router = router;
    this.enrolment = enrolment;
    this.jobs = autoadmin.jobs();
    this.backups = autoadmin.backups();
    this.surveyor = autoadmin.surveyor();
    this.verdicts = new VerdictService(environment, region, replicas, surveyor);
  }

  VerdictService verdicts() {
    return verdicts;
  }

  @Override
  public @Nullable String whyIndispensable(int node) {
    if (region.there().stream().noneMatch(each -> NodeIdentity.node(each) == node)) {
      requireKnown(node);
    }
    HealthVerdict verdict = verdicts.fresh();
    return verdict.state() == HealthVerdict.State.UNKNOWN
        ? verdict.problems().getFirst().sentence()
        : verdict.indispensable().get(node);
  }

  /// Whether this process is a router that stores no replicas.
  boolean onlyRoutes() {
    return region.zones().of(region.here().getFirst().self()).isEmpty();
  }

  /// Returns the number of groups led by each node that this process cannot reach, by node number.
  SortedMap<Integer, Integer> unreached() {
    StorageNode here = region.here().getFirst();
    Set<Integer> heard = new HashSet<>();
    region.there().stream().filter(here::hears).map(NodeIdentity::node).forEach(heard::add);
    SortedMap<Integer, Integer> unreached = new TreeMap<>();
    here.whereabouts()
        .spread()
        .nodes()
        .forEach((node, share) -> {
          if (share.leads() > 0 && !heard.contains(node)) {
            unreached.put(node, share.leads());
          }
        });
    return unreached;
  }

  /// Returns the number of groups in the region.
  int groups() {
    return region.here().getFirst().whereabouts().spread().groups();
  }

  @Override
  public List<Fleet.Node> nodes() {
    Map<Integer, Long> there = new TreeMap<>();
    region.there().forEach(identity -> there.put(NodeIdentity.node(identity), identity));
    Spread spread = region.here().getFirst().whereabouts().spread();
    List<Fleet.Node> nodes = new ArrayList<>();
    SortedMap<Integer, Roster.Place> places = region.zones().places();
    places.forEach((number, place) -> {
      @Nullable Long identity = there.get(number);
      nodes.add(
          new Fleet.Node(
              number,
              place.zone(),
              place.address(),
              state(number, identity),
              spread.of(number).replicas(),
              spread.of(number).leads(),
              identity == null ? 0 : region.peers().standing(identity).about().bytes()));
    });
    there.forEach((number, identity) -> {
      if (!places.containsKey(number)) {
        String zone = region.peers().standing(identity).about().zone();
        nodes.add(new Fleet.Node(number, zone, "", "routes", 0, 0, 0));
      }
    });
    return nodes;
  }

  private String state(int number, @Nullable Long identity) {
    if (identity == null) {
      return "away";
    }
    if (region.zones().said().leaving().contains(number)) {
      return "leaving";
    }
    Peers.Standing standing = region.peers().standing(identity);
    return standing.disks().full() ? "full" : standing.disks().slow() ? "slow" : "here";
  }

  /// Returns all jobs, including running backups, restores and splits.
  @Override
  public List<Fleet.Work> jobs() {
    List<Fleet.Work> all = shown(jobs.all());
    backups.all().stream()
        .filter(backup -> backup.moment() == null && backup.state() == Backup.State.CREATING)
        .forEach(backup -> all.add(shown(backup)));
    return all;
  }

  private static Fleet.Work shown(Backup backup) {
    Table table = backup.table();
    return new Fleet.Work(
        table.id(),
        "backup",
        table.name(),
        0,
        0,
        0,
        backup.waits() ? "waiting" : "running",
        backup.parts().size(),
        table.schema().partitioning().count(),
        backup.createdMillis(),
        backup.waits() ? backup.problem() : backup.name());
  }

  /// Returns the jobs other than backups without blocking. The result may be a few seconds old.
  List<Fleet.Work> latestJobs() {
    return shown(jobs.latest());
  }

  private List<Fleet.Work> shown(List<Job> all) {
    List<Fleet.Work> shown = new ArrayList<>();
    all.forEach(job -> shown.add(shown(job)));
    for (Table table : region.catalogue().tables()) {
      Restoration restoration = table.restoration();
      if (restoration != null) {
        shown.add(
            new Fleet.Work(
                table.id(),
                "restore",
                table.name(),
                0,
                0,
                0,
                restoration.waits() ? "waiting" : "running",
                restoration.done(),
                restoration.total(),
                restoration.asked(),
                restoration.waits() ? restoration.problem() : source(restoration)));
      }
      for (Partitioning each : table.partitionings()) {
        for (Split split : each.planned()) {
          shown.add(
              new Fleet.Work(
                  split.first(),
                  "split",
                  table.name(),
                  split.parent(),
                  0,
                  0,
                  "running",
                  0,
                  0,
                  split.millis(),
                  "splitting into two partitions"));
        }
      }
    }
    return shown;
  }

  private static String source(Restoration restoration) {
    return restoration.backupArn().isEmpty()
        ? "from " + restoration.sourceArn() + " as of " + Instant.ofEpochMilli(restoration.asked())
        : "from " + restoration.backupArn();
  }

  private static Fleet.Work shown(Job job) {
    Subject subject = job.subject();
    return new Fleet.Work(
        job.number(),
        job.kind().name().toLowerCase(Locale.ROOT),
        subject.table(),
        subject.partition(),
        subject.from(),
        subject.to(),
        job.state().name().toLowerCase(Locale.ROOT),
        job.done(),
        job.total(),
        job.sinceMillis(),
        job.reason());
  }

  @Override
  public Plan restore(String id, @Nullable Long atMillis, boolean isDry) {
    if (restoration == null) {
      throw ApiException.validation(
          "This region has no archive: start its nodes with the lost region's --archive");
    }
    try {
      return new Plan(0, restoration.restore(id, atMillis, isDry));
    } catch (IOException e) {
      throw ApiException.validation("The archive cannot be used: " + e.getMessage());
    }
  }

  @Override
  public Plan drain(int node, boolean isDry) {
    requireKnown(node);
    RegionView.Counting counting = region.counting(surveyor.survey(), node);
    int left = counting.groups();
    String sentence =
        count(left, "replica")
            + " of node "
            + node
            + (left == 1 ? " moves" : " move") + " to other nodes"
            + (counting.stuck() > 0
                ? "; " + counting.stuck() + " of them must wait until a suitable node is available"
                : "");
    if (isDry) {
      return new Plan(0, sentence);
    }
    enrolment.change(roster -> roster.leaving(node, true));
    return new Plan(jobs.add(Kind.DRAIN, Subject.node(node), left, ASKED).number(), sentence);
  }

  @Override
  public Plan keep(int node, boolean isDry) {
    requireKnown(node);
    if (!isDry) {
      enrolment.change(roster -> roster.leaving(node, false));
    }
    return new Plan(0, "node " + node + " keeps its replicas");
  }

  private void requireKnown(int node) {
    if (!region.zones().places().containsKey(node)) {
      throw ApiException.validation("The region has no node " + node);
    }
  }

  @Override
  public Plan remove(int node, boolean isLost, boolean isDry) {
    requireKnown(node);
    Survey survey = surveyor.survey();
    Set<Long> running = region.there();
    survey.nodes().values().forEach(inventory -> running.addAll(inventory.peers()));
    if (running.stream().anyMatch(each -> NodeIdentity.node(each) == node)) {
      throw ApiException.validation("Node " + node + " is running: stop it first");
    }
    List<Survey.Group> counting =
        survey.groups().stream().filter(group -> group.hasMember(node)).toList();
    if (!counting.isEmpty() && !isLost) {
      throw ApiException.validation(
          count(counting.size(), "group")
              + (counting.size() == 1 ? " depends" : " depend") + " on node " + node + ": wait until other nodes have replaced it, or add a node. If its disk is" + " permanently lost, pass --lost");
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
              + " would lose quorum: first bring nodes back with their data directories");
    }
    if (!isDry) {
      enrolment.change(roster -> roster.without(node));
    }
    return new Plan(
        0,
        "node "
            + node
            + " is removed from the cluster"
            + (counting.isEmpty()
                ? ""
                : "; " + count(counting.size(), "group") + " had a replica there"));
  }

  private static String count(int number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }

  @Override
  public Plan move(long partition, int from, int to, boolean isDry) {
    Configuration configuration = route(partition).configuration();
    if (RegionView.member(configuration, from) == 0) {
      throw ApiException.validation("Node " + from + " has no replica of partition " + partition);
    }
    @Nullable String objection = region.objection(configuration, from, to);
    if (objection != null) {
      throw ApiException.validation("Partition " + partition + " cannot move there: " + objection);
    }
    String sentence =
        "the replica of partition " + partition + " on node " + from + " moves to node " + to;
    if (isDry) {
      return new Plan(0, sentence);
    }
    Subject subject = new Subject(region.table(partition), partition, from, to);
    return new Plan(
        jobs.add(Kind.MOVE, subject, router.bytes(partition), ASKED).number(), sentence);
  }

  @Override
  public Plan forgetRoutes(boolean isDry) {
    RouteMap routes = region.here().getFirst().routes();
    int known = routes.used();
    if (!isDry) {
      routes.forgetAll();
    }
    return new Plan(
        0, "this node clears the cached routes of " + count(known, "partition"));
  }

  private Route route(long partition) {
    @Nullable Route route = region.routes().get(partition);
    if (route == null) {
      throw ApiException.validation(
          "Partition " + partition + " does not exist or has no leader");
    }
    return route;
  }

  @Override
  public Plan lead(long partition, int to, boolean isDry) {
    Route route = route(partition);
    long member = RegionView.member(route.configuration(), to);
    if (!route.configuration().isStorage(member)) {
      throw ApiException.validation("Node " + to + " has no replica of partition " + partition);
    }
    Plan done = new Plan(0, "node " + to + " leads partition " + partition);
    if (isDry) {
      return done;
    }
    for (int looks = 0; looks < LOOKS_MAX && route.leader() != member; looks++) {
      region.ask(partition, route, 0, member);
      pause();
      route = route(partition);
    }
    if (route.leader() != member) {
      throw ApiException.validation(
          "Node " + to + " did not become leader: it is unreachable, lagging or slow");
    }
    return done;
  }

  private void pause() {
    try {
      environment.tasks().pause(LOOK);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw ApiException.internal("the node is shutting down");
    }
  }
}
