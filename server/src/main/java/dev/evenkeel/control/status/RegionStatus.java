package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.rpc.UnreachablePeer;
import dev.evenkeel.frontend.api.admin.Fleet;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.QuorumHealth;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.index.Propagator;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reports this process's view of the region, as JSON and as gauges.
///
/// ```
/// {"region":"local","nodes":[
///   {"node":1,"identity":"1-00000000002a","zone":"a","peers":["2-…","3-…"],
///    "groups":3,"leads":1,"leading":[7],"lacking":1,
///    "away":[{"node":4,"zone":"a","since":"2026-05-01T12:00:00Z","why":"refused","sentence":"…"}],
///    "stopped":[9],"endangered":[{"zone":"b","groups":[7]}],
///    "repairs":[{"group":7,"members":["1-… storage","2-… log"]}],
///    "restores":[{"group":9,"fetchedBytes":1048576}]}],
///  "fleet":[{"node":1,"zone":"a","state":"here","replicas":3,"leads":1,"bytes":52428800,
///    "address":"10.0.0.1:9000"}],
///  "jobs":[{"job":5,"kind":"drain","table":"","partition":0,"from":1,"to":0,"state":"running",
///    "done":2,"total":9,"since":"2026-05-01T12:00:00Z","reason":"requested by operator"}],
///  "indexes":[{"group":12,"table":7,"filled":0.43,"backlog":12}],
///  "archive":{"behindSeconds":3,"rehearsed":"2026-05-01T12:00:00Z","compared":9,"problem":""},
///  "tolerates":"zone","state":"failing","problems":["node 4 (zone a) has been unreachable …"]}
/// ```
///
/// - `state` and `tolerates` come from the [HealthVerdict]. `problems` describes what is wrong and
///   how to fix it.
/// - `away` lists the nodes that are not connected.
/// - `stopped` lists the groups with a local replica that cannot reach a quorum. `endangered`
///   lists, by zone, the groups that would become unavailable without that zone.
/// - `lacking` counts the locally led groups that are missing a storage replica, because a member
///   has long been silent with no replacement or a log replica holds its place.
/// - `repairs` lists the locally led groups in which a member is being replaced or rebuilt.
/// - `restores` lists the local replicas that are being rebuilt.
/// - `indexes` lists the global indexes that follow a locally led partition, with their backfill
///   progress and backlog.
/// - `fleet` lists all nodes of the region, and `jobs` its long-running changes. They may be a few
///   seconds old.
///
/// Lists are truncated at [#LISTED_MAX] entries.
public final class RegionStatus {
  /// Maximum number of entries per list. The accompanying counts are not truncated.
  static final int LISTED_MAX = 100;

  private final String region;
  private final Zones zones;
  private final List<StorageNode> nodes;
  private final RegionHealth health;
  private final Supplier<List<Propagator.IndexProgress>> indexes;
  private final RegionFleet fleet;
  private final ArchiveStatus archive;

  public RegionStatus(
      String region,
      Zones zones,
      List<StorageNode> nodes,
      Supplier<List<Propagator.IndexProgress>> indexes,
      RegionFleet fleet,
      ArchiveStatus archive) {
    this.region = region;
    this.zones = zones;
    this.nodes = nodes;
    this.indexes = indexes;
    this.fleet = fleet;
    this.archive = archive;
    this.health = new RegionHealth(zones, nodes, fleet);
  }

  public RegionHealth health() {
    return health;
  }

  public void registerGauges(Telemetry telemetry) {
    registerGauges(telemetry, nodes, zones);
  }

  public static void registerGauges(Telemetry telemetry, List<StorageNode> nodes, Zones zones) {
    for (int index = 0; index < nodes.size(); index++) {
      int nodeIndex = index;
      // Look the node up on each use, because a reopened node replaces its predecessor in the list.
      Supplier<StorageNode> node = () -> nodes.get(nodeIndex);
      registerGauges(telemetry.ofNode(NodeIdentity.node(node.get().self())), node, zones);
    }
  }

  private static void registerGauges(Telemetry telemetry, Supplier<StorageNode> node, Zones zones) {
    telemetry.gauge(
        "rpc.peers.away",
        "Peers that are unreachable.",
        () -> node.get().messenger().unreachablePeers().size());
    telemetry.gauge(
        "replica.stopped",
        "Groups with a local replica that are unavailable because no quorum is reachable.",
        () -> node.get().quorumHealth(zones).unavailable().size());
    telemetry.gauge(
        "replica.endangered",
        "Groups with a local replica that would become unavailable if one zone failed.",
        () ->
            node.get().quorumHealth(zones).atRisk().values().stream()
                .flatMap(List::stream)
                .distinct()
                .count());
    telemetry.gauge("replica.groups", "Replicas on this node.", () -> node.get().replicas().size());
    telemetry.gauge(
        "replica.leaders", "Groups led by this node.", () -> leading(node.get()).count());
    telemetry.gauge(
        "replica.repairs",
        "Groups led by this node in which a member is being replaced or rebuilt.",
        () -> node.get().healer().inProgress().size());
    telemetry.gauge(
        "replica.lacking",
        "Under-replicated groups led by this node.",
        () -> node.get().healer().underReplicated().size());
    telemetry.gauge(
        "replica.restoring",
        "Local replicas that are being rebuilt.",
        () -> restoring(node.get()).count());
  }

  private static Stream<StorageReplica> leading(StorageNode node) {
    return node.replicas().stream().filter(StorageReplica::serves);
  }

  private static Stream<StorageReplica> restoring(StorageNode node) {
    return node.replicas().stream().filter(replica -> !replica.state().isServing());
  }

  public String json(HealthVerdict verdict) {
    RegionHealth.Report report = health.report(verdict);
    return "{\"region\":\""
        + region
        + "\",\"nodes\":"
        + list(nodes.stream().map(this::json))
        + ",\"fleet\":"
        + list(fleet.nodes().stream().map(RegionStatus::node))
        + ",\"jobs\":"
        + list(fleet.cachedJobs().stream().map(RegionStatus::job))
        + ",\"indexes\":"
        + list(indexes.get().stream().map(RegionStatus::index))
        + ",\"archive\":"
        + archive.json()
        + ",\"tolerates\":"
        + text(verdict.tolerates().name().toLowerCase(Locale.ROOT))
        + ",\"state\":"
        + text(report.state().toString())
        + ",\"problems\":"
        + list(report.problems().stream().map(problem -> text(problem.message())))
        + "}";
  }

  private String json(StorageNode node) {
    Set<Long> repairs = node.healer().inProgress();
    QuorumHealth quorumHealth = node.quorumHealth(zones);
    return "{\"node\":"
        + NodeIdentity.node(node.self())
        + ",\"identity\":"
        + text(NodeIdentity.text(node.self()))
        + ",\"zone\":"
        + text(zones.of(node.self()))
        + ",\"peers\":"
        + list(
            node.messenger().connected().stream().map(NodeIdentity::text).map(RegionStatus::text))
        + ",\"groups\":"
        + node.replicas().size()
        + ",\"leads\":"
        + leading(node).count()
        + ",\"leading\":"
        + list(leading(node).map(replica -> Long.toString(replica.group())))
        + ",\"lacking\":"
        + node.healer().underReplicated().size()
        + ",\"away\":"
        + list(node.messenger().unreachablePeers().stream().map(this::unreachable))
        + ",\"stopped\":"
        + groups(quorumHealth.unavailable())
        + ",\"endangered\":"
        + list(
            quorumHealth.atRisk().entrySet().stream()
                .map(zone ->
                    "{\"zone\":"
                        + text(zone.getKey())
                        + ",\"groups\":"
                        + groups(zone.getValue())
                        + "}"))
        + ",\"repairs\":"
        + list(repairs.stream().map(group -> repair(node, group)))
        + ",\"restores\":"
        + list(restoring(node).map(RegionStatus::restore))
        + "}";
  }

  private String unreachable(UnreachablePeer peer) {
    return "{\"node\":"
        + peer.node()
        + ",\"zone\":"
        + text(zones.zones().getOrDefault(peer.node(), ""))
        + ",\"since\":"
        + text(peer.since().toString())
        + ",\"why\":"
        + text(peer.cause().kind().toString())
        + ",\"sentence\":"
        + text(peer.cause().message())
        + "}";
  }

  private static String groups(List<Long> groups) {
    return list(groups.stream().map(String::valueOf));
  }

  private static String repair(StorageNode node, long group) {
    StorageReplica replica = node.replica(group);
    Stream<String> members =
        replica == null ? Stream.of() : members(replica.configuration()).map(RegionStatus::text);
    return "{\"group\":" + group + ",\"members\":" + list(members) + "}";
  }

  private static Stream<String> members(Configuration configuration) {
    return configuration.members().stream()
        .map(member ->
            NodeIdentity.text(member.node())
                + (member.kind() == Member.Kind.STORAGE ? " storage" : " log"));
  }

  private static String restore(StorageReplica replica) {
    return "{\"group\":" + replica.group() + ",\"fetchedBytes\":" + replica.restoredBytes() + "}";
  }

  private static String node(Fleet.Node node) {
    return String.format(
        Locale.ROOT,
        "{\"node\":%d,\"zone\":%s,\"state\":%s,\"replicas\":%d,\"leads\":%d,\"bytes\":%d,\"address\":%s}",
        node.number(),
        text(node.zone()),
        text(node.state()),
        node.replicas(),
        node.leads(),
        node.bytes(),
        text(node.address()));
  }

  private static String job(JobStatus job) {
    return String.format(
        Locale.ROOT,
        "{\"job\":%d,\"kind\":%s,\"table\":%s,\"partition\":%d,\"from\":%d,\"to\":%d,\"state\":%s,\"done\":%d,\"total\":%d,\"since\":%s,\"reason\":%s}",
        job.number(),
        text(job.kind()),
        text(job.subject().table()),
        job.subject().partition(),
        job.subject().from(),
        job.subject().to(),
        text(job.state().label()),
        job.done(),
        job.total(),
        text(Instant.ofEpochMilli(job.sinceMillis()).toString()),
        text(job.reason()));
  }

  private static String index(Propagator.IndexProgress index) {
    return String.format(
        Locale.ROOT,
        "{\"group\":%d,\"table\":%d,\"filled\":%.3f,\"backlog\":%d}",
        index.index(),
        index.table(),
        index.backfillProgress(),
        index.backlog());
  }

  private static String list(Stream<String> parts) {
    return parts.limit(LISTED_MAX).collect(Collectors.joining(",", "[", "]"));
  }

  static String text(String plain) {
    StringBuilder json = new StringBuilder("\"");
    plain
        .chars()
        .forEach(each -> {
          if (each == '"' || each == '\\') {
            json.append('\\');
          }
          json.append(each < ' ' ? ' ' : (char) each);
        });
    return json.append('"').toString();
  }
}
