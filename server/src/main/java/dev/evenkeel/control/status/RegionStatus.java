package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.data.admin.JobList;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.rpc.UnreachablePeer;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.Rebuild;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.QuorumHealth;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.index.Propagator;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reports this process's view of the region, as a [StatusReport] and as gauges.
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
    return node.replicas().stream()
        .filter(replica ->
            Optional.ofNullable(Rebuild.of(replica)).filter(Rebuild::isRunning).isPresent());
  }

  public String json(HealthVerdict verdict, StatusReport.@Nullable Settings settings) {
    return json(verdict, settings, listed(nodes.stream().map(this::localNode)));
  }

  /// Like [#json], but without `nodes`, which takes several passes over the local replicas, and
  /// without `settings`.
  public String summaryJson(HealthVerdict verdict) {
    return json(verdict, null, null);
  }

  private String json(
      HealthVerdict verdict,
      StatusReport.@Nullable Settings settings,
      @Nullable List<StatusReport.LocalNode> local) {
    RegionHealth.Report report = health.report(verdict);
    return JsonOut.of(
            new StatusReport(
                region,
                local,
                listed(fleet.nodes().stream()),
                listed(fleet.cachedJobs().stream().map(RegionStatus::job)),
                listed(indexes.get().stream().map(RegionStatus::index)),
                disaster.describe(),
                disaster.backups().describe(),
                disaster.archive().describe(),
                encryption.describe(),
                settings,
                scrub.describe(),
                ClockOperations.describe(nodes),
                replication.describe(),
                verdict.tolerates().name().toLowerCase(Locale.ROOT),
                report.state().toString(),
                listed(report.problems().stream().map(each -> JsonOut.singleLine(each.message())))))
        .toText();
  }

  private StatusReport.LocalNode localNode(StorageNode node) {
    QuorumHealth quorumHealth = node.quorumHealth(zones);
    return new StatusReport.LocalNode(
        NodeIdentity.node(node.self()),
        NodeIdentity.text(node.self()),
        zones.of(node.self()),
        listed(node.messenger().connected().stream().map(NodeIdentity::text)),
        node.replicas().size(),
        leading(node).count(),
        listed(leading(node).map(StorageReplica::group)),
        node.healer().underReplicated().size(),
        listed(node.messenger().unreachablePeers().stream().map(this::unreachable)),
        listed(quorumHealth.unavailable().stream()),
        listed(
            quorumHealth.atRisk().entrySet().stream()
                .map(zone ->
                    new StatusReport.AtRisk(zone.getKey(), listed(zone.getValue().stream())))),
        listed(node.healer().inProgress().stream().map(group -> repair(node, group))),
        listed(
            restoring(node)
                .map(each -> new StatusReport.Rebuild(each.group(), each.restoredBytes()))));
  }

  private StatusReport.Unreachable unreachable(UnreachablePeer peer) {
    return new StatusReport.Unreachable(
        peer.node(),
        zones.zones().getOrDefault(peer.node(), ""),
        peer.since().toString(),
        peer.cause().kind().toString(),
        JsonOut.singleLine(peer.cause().message()));
  }

  private static StatusReport.Repair repair(StorageNode node, long group) {
    StorageReplica replica = node.replica(group);
    return new StatusReport.Repair(
        group, replica == null ? List.of() : listed(members(replica.configuration())));
  }

  private static Stream<String> members(Configuration configuration) {
    return configuration.members().stream()
        .map(member ->
            NodeIdentity.text(member.node())
                + (member.kind() == Member.Kind.STORAGE ? " storage" : " log"));
  }

  private static JobList.Job job(JobStatus job) {
    return new JobList.Job(
        job.number(),
        job.kind(),
        job.subject().table(),
        job.subject().partition() == 0 ? "" : Long.toString(job.subject().partition()),
        job.subject().from(),
        job.subject().to(),
        job.state().label(),
        job.done(),
        job.total(),
        Instant.ofEpochMilli(job.sinceMillis()).toString(),
        JsonOut.singleLine(job.reason()),
        job.isCancelled() ? true : null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private static StatusReport.Index index(Propagator.IndexProgress index) {
    return new StatusReport.Index(
        index.index(),
        index.table(),
        JsonRecords.decimal(index.backfillProgress(), 3),
        index.backlog());
  }

  private static <T> List<T> listed(Stream<T> elements) {
    return elements.limit(LISTED_MAX).toList();
  }
}
