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
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.QuorumHealth;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.index.Propagator;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Reports this process's view of the region, as JSON and as gauges.
///
/// ```
/// {"region":"local","nodes":[
///   {"node":1,"identity":"1-00000000002a","zone":"a","peers":["2-…","3-…"],
///    "groups":3,"leads":1,"leading":[7],"lacking":1,
///    "away":[{"node":4,"zone":"a","since":"2026-05-01T12:00:00Z","why":"refused","sentence":"…",
///      "message":"…"}],
///    "stopped":[9],"endangered":[{"zone":"b","groups":[7]}],
///    "repairs":[{"group":7,"members":["1-… storage","2-… log"]}],
///    "restores":[{"group":9,"fetchedBytes":1048576}]}],
///  "fleet":[{"node":1,"zone":"a","state":"here","replicas":3,"leads":1,"bytes":52428800,
///    "address":"10.0.0.1:9000"}],
///  "jobs":[{"job":5,"kind":"drain","table":"","partition":0,"from":1,"to":0,"state":"running",
///    "done":2,"total":9,"since":"2026-05-01T12:00:00Z","reason":"requested by operator"}],
///  "indexes":[{"group":12,"table":7,"filled":0.43,"backlog":12}],
///  "disaster":{"loss":"bounded","lossSeconds":4,"archiveImpaired":false},
///  "backups":{"scheduled":2,"missing":1,"tables":[{"table":"users"},
///    {"table":"orders","created":"2026-05-01T03:00:00Z","ageSeconds":32400}]},
///  "archive":{"behindSeconds":3,"rehearsed":"2026-05-01T12:00:00Z","compared":9,"problem":"",
///   "full":false},
///  "scrub":{"schedule":"on","verified":"2026-04-30T12:00:00Z","ageSeconds":90000,"cycle":{"number":2},
///   "findings":[]},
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
/// - `globalTables` lists the replicas of global tables, with their lag and verification.
/// - `fleet` lists all nodes of the region, and `jobs` its long-running changes. They may be a few
///   seconds old.
///
/// Lists are truncated at [#LISTED_MAX] entries.
public final class RegionStatus {
  /// Maximum number of entries per list. The accompanying counts are not truncated.
  static final int LISTED_MAX = 100;

  private final String region;
  private final Zones zones;
  private final LocalNodes nodes;
  private final RegionHealth health;
  private final Supplier<List<Propagator.IndexProgress>> indexes;
  private final RegionFleet fleet;
  private final DisasterStatus disaster;
  private final ScrubStatus scrub;
  private final EncryptionStatus encryption;
  private final ReplicationStatus replication;

  public RegionStatus(
      String region,
      Zones zones,
      LocalNodes nodes,
      Supplier<List<Propagator.IndexProgress>> indexes,
      RegionFleet fleet,
      DisasterStatus disaster,
      ScrubStatus scrub,
      ReplicationStatus replication,
      LimitWarnings limits,
      EncryptionStatus encryption) {
    this.encryption = encryption;
    this.replication = replication;
    this.scrub = scrub;
    this.region = region;
    this.zones = zones;
    this.nodes = nodes;
    this.indexes = indexes;
    this.fleet = fleet;
    this.disaster = disaster;
    this.health = new RegionHealth(zones, nodes, fleet, limits, disaster, scrub, replication);
  }

  public RegionHealth health() {
    return health;
  }

  public void registerGauges(Telemetry telemetry) {
    registerGauges(telemetry, nodes, zones);
    scrub.registerGauges(telemetry);
    disaster.registerGauges(telemetry);
  }

  public static void registerGauges(Telemetry telemetry, LocalNodes nodes, Zones zones) {
    telemetry.collect("stores", () -> StoreMetrics.collect(nodes, zones));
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
    JsonOut out = JsonOut.start().string("region", region);
    objects(out, "nodes", nodes.stream(), this::localNode);
    return finish(out, verdict);
  }

  /// Like [#json], but without `nodes`, which takes several passes over the local replicas.
  public String summaryJson(HealthVerdict verdict) {
    return finish(JsonOut.start().string("region", region), verdict);
  }

  private String finish(JsonOut out, HealthVerdict verdict) {
    RegionHealth.Report report = health.report(verdict);
    objects(out, "fleet", fleet.nodes().stream(), RegionStatus::fleetNode);
    objects(out, "jobs", fleet.cachedJobs().stream(), RegionStatus::job);
    objects(out, "indexes", indexes.get().stream(), RegionStatus::index);
    disaster.write(out);
    disaster.archive().write(out.object("archive"));
    encryption.write(out.end().object("encryption"));
    scrub.write(out.end().object("scrub"));
    replication.write(out.end().array("globalTables"));
    return out.endArray()
        .string("tolerates", verdict.tolerates().name().toLowerCase(Locale.ROOT))
        .string("state", report.state().toString())
        .strings(
            "problems",
            listed(report.problems().stream().map(each -> JsonOut.singleLine(each.message()))))
        .toText();
  }

  private void localNode(JsonOut out, StorageNode node) {
    QuorumHealth quorumHealth = node.quorumHealth(zones);
    out.number("node", NodeIdentity.node(node.self()))
        .string("identity", NodeIdentity.text(node.self()))
        .string("zone", zones.of(node.self()))
        .strings("peers", listed(node.messenger().connected().stream().map(NodeIdentity::text)))
        .number("groups", node.replicas().size())
        .number("leads", leading(node).count())
        .numbers("leading", listed(leading(node).map(StorageReplica::group)))
        .number("lacking", node.healer().underReplicated().size());
    objects(out, "away", node.messenger().unreachablePeers().stream(), this::unreachable);
    out.numbers("stopped", listed(quorumHealth.unavailable().stream()));
    objects(out, "endangered", quorumHealth.atRisk().entrySet().stream(), RegionStatus::atRisk);
    objects(
        out,
        "repairs",
        node.healer().inProgress().stream(),
        (_, group) -> repair(out, node, group));
    objects(out, "restores", restoring(node), RegionStatus::restore);
  }

  private void unreachable(JsonOut out, UnreachablePeer peer) {
    out.number("node", peer.node())
        .string("zone", zones.zones().getOrDefault(peer.node(), ""))
        .string("since", peer.since().toString())
        .string("why", peer.cause().kind().toString())
        .string("sentence", JsonOut.singleLine(peer.cause().message()))
        .string("message", JsonOut.singleLine(peer.cause().message()));
  }

  private static void atRisk(JsonOut out, Map.Entry<String, List<Long>> zone) {
    out.string("zone", zone.getKey()).numbers("groups", listed(zone.getValue().stream()));
  }

  private static void repair(JsonOut out, StorageNode node, long group) {
    StorageReplica replica = node.replica(group);
    out.number("group", group)
        .strings("members", replica == null ? List.of() : listed(members(replica.configuration())));
  }

  private static Stream<String> members(Configuration configuration) {
    return configuration.members().stream()
        .map(member ->
            NodeIdentity.text(member.node())
                + (member.kind() == Member.Kind.STORAGE ? " storage" : " log"));
  }

  private static void restore(JsonOut out, StorageReplica replica) {
    out.number("group", replica.group()).number("fetchedBytes", replica.restoredBytes());
  }

  private static void fleetNode(JsonOut out, Fleet.Node node) {
    out.number("node", node.number())
        .string("zone", node.zone())
        .string("state", node.state())
        .number("replicas", node.replicas())
        .number("leads", node.leads())
        .number("bytes", node.bytes())
        .string("address", node.address());
  }

  private static void job(JsonOut out, JobStatus job) {
    out.number("job", job.number())
        .string("kind", job.kind())
        .string("table", job.subject().table())
        .number("partition", job.subject().partition())
        .number("from", job.subject().from())
        .number("to", job.subject().to())
        .string("state", job.state().label())
        .number("done", job.done())
        .number("total", job.total())
        .string("since", Instant.ofEpochMilli(job.sinceMillis()).toString())
        .string("reason", JsonOut.singleLine(job.reason()));
  }

  private static void index(JsonOut out, Propagator.IndexProgress index) {
    out.number("group", index.index())
        .number("table", index.table())
        .decimal("filled", index.backfillProgress(), 3)
        .number("backlog", index.backlog());
  }

  /// Writes an array with one object per element.
  private static <T> void objects(
      JsonOut out, String name, Stream<T> elements, BiConsumer<JsonOut, T> members) {
    out.array(name);
    for (T element : listed(elements)) {
      members.accept(out.object(), element);
      out.end();
    }
    out.endArray();
  }

  private static <T> List<T> listed(Stream<T> elements) {
    return elements.limit(LISTED_MAX).toList();
  }
}
