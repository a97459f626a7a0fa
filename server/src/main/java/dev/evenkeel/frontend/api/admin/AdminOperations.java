package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.ReplicaLocations;
import dev.evenkeel.data.admin.NodeList;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Creates the operator API's operations, which run on virtual threads.
public final class AdminOperations {
  /// The `X-Amz-Target` service prefix of admin operations.
  public static final String SERVICE = "EvenkeelAdmin_1";

  /// Maps each admin URL path to its equivalent `X-Amz-Target`.
  public static final Map<String, String> PATHS =
      Map.ofEntries(
          Map.entry("/admin/v1/partitions", SERVICE + ".ListPartitions"),
          Map.entry("/admin/v1/split", SERVICE + ".SplitPartition"),
          Map.entry("/admin/v1/slow", SERVICE + ".DescribeSlowRequests"),
          Map.entry("/admin/v1/hot", SERVICE + ".ListHotKeys"),
          Map.entry("/admin/v1/nodes", SERVICE + ".ListNodes"),
          Map.entry("/admin/v1/drain", SERVICE + ".DrainNode"),
          Map.entry("/admin/v1/keep", SERVICE + ".KeepNode"),
          Map.entry("/admin/v1/decommission", SERVICE + ".DecommissionNode"),
          Map.entry("/admin/v1/safe-to-stop", SERVICE + ".DescribeSafeToStop"),
          Map.entry("/admin/v1/reserve-stop", SERVICE + ".ReserveStop"),
          Map.entry("/admin/v1/health", SERVICE + ".DescribeHealth"),
          Map.entry("/admin/v1/jobs", SERVICE + ".ListJobs"),
          Map.entry("/admin/v1/job-pace", SERVICE + ".SetJobPace"),
          Map.entry("/admin/v1/move", SERVICE + ".MovePartition"),
          Map.entry("/admin/v1/transfer", SERVICE + ".TransferPartition"),
          Map.entry("/admin/v1/forget-routes", SERVICE + ".ForgetRoutes"),
          Map.entry("/admin/v1/upgrade-status", SERVICE + ".DescribeUpgrade"),
          Map.entry("/admin/v1/upgrade-finalize", SERVICE + ".FinalizeUpgrade"),
          Map.entry("/admin/v1/clock", SERVICE + ".DescribeClock"),
          Map.entry("/admin/v1/clock-accept", SERVICE + ".AcceptClock"),
          Map.entry("/admin/v1/archive", SERVICE + ".DescribeArchive"),
          Map.entry("/admin/v1/archive-verify", SERVICE + ".VerifyArchive"),
          Map.entry("/admin/v1/archive-snapshot", SERVICE + ".SnapshotArchive"),
          Map.entry("/admin/v1/archive-adopt", SERVICE + ".AdoptArchive"),
          Map.entry("/admin/v1/scrub", SERVICE + ".DescribeScrub"),
          Map.entry("/admin/v1/scrub-start", SERVICE + ".StartScrub"),
          Map.entry("/admin/v1/scrub-repair", SERVICE + ".RepairPartition"),
          Map.entry("/admin/v1/availability", SERVICE + ".DescribeAvailability"),
          Map.entry("/admin/v1/activity", SERVICE + ".DescribeActivity"),
          Map.entry("/admin/v1/canaries", SERVICE + ".DescribeCanaries"),
          Map.entry("/admin/v1/observations", SERVICE + ".ReportObservations"),
          Map.entry("/admin/v1/log-levels", SERVICE + ".ListLogLevels"),
          Map.entry("/admin/v1/log-level-set", SERVICE + ".SetLogLevel"),
          Map.entry("/admin/v1/settings", SERVICE + ".ListSettings"),
          Map.entry("/admin/v1/setting-set", SERVICE + ".SetSetting"),
          Map.entry("/admin/v1/setting-reset", SERVICE + ".ResetSetting"),
          Map.entry("/admin/v1/alarms", SERVICE + ".ListAlarms"),
          Map.entry("/admin/v1/alarm-silence", SERVICE + ".SilenceAlarm"),
          Map.entry("/admin/v1/alarm-test", SERVICE + ".TestAlarms"),
          Map.entry("/admin/v1/policy-check", SERVICE + ".CheckPolicy"),
          Map.entry("/admin/v1/oidc-keys", SERVICE + ".PutOidcKeys"),
          Map.entry("/admin/v1/old-credentials", SERVICE + ".ListOldCredentials"),
          Map.entry("/admin/v1/peers", SERVICE + ".ListPeers"),
          Map.entry("/admin/v1/peer-invite", SERVICE + ".InvitePeer"),
          Map.entry("/admin/v1/peer-add", SERVICE + ".AddPeer"),
          Map.entry("/admin/v1/peer-remove", SERVICE + ".RemovePeer"),
          Map.entry("/admin/v1/link", SERVICE + ".SetLink"),
          Map.entry("/admin/v1/replicas", SERVICE + ".DescribeReplicas"),
          Map.entry("/admin/v1/replica-verify", SERVICE + ".VerifyReplicas"),
          Map.entry("/admin/v1/replica-repair", SERVICE + ".RepairReplicas"),
          Map.entry("/admin/v1/replica-remove-lost", SERVICE + ".RemoveLostReplicas"),
          Map.entry("/admin/v1/replica-unsent", SERVICE + ".ListUnsentWrites"),
          Map.entry("/admin/v1/replica-rejoin", SERVICE + ".RejoinReplica"),
          Map.entry("/admin/v1/replica-promote", SERVICE + ".PromoteReplica"),
          Map.entry("/admin/v1/triggers", SERVICE + ".DescribeTriggers"),
          Map.entry("/admin/v1/reset", SERVICE + ".Reset"),
          Map.entry("/admin/v1/faults", SERVICE + ".ListFaults"),
          Map.entry("/admin/v1/fault-add", SERVICE + ".AddFault"),
          Map.entry("/admin/v1/save", SERVICE + ".Save"),
          Map.entry("/admin/v1/requests", SERVICE + ".ListRequests"),
          Map.entry("/admin/v1/test-report", SERVICE + ".ReportOutcome"),
          Map.entry("/admin/v1/sweep-start", SERVICE + ".StartSweep"),
          Map.entry("/admin/v1/sweep-check", SERVICE + ".CheckSweep"),
          Map.entry("/admin/v1/sweep-continue", SERVICE + ".ContinueSweep"),
          Map.entry("/admin/v1/action-begin", SERVICE + ".BeginAction"),
          Map.entry("/admin/v1/action-end", SERVICE + ".EndAction"),
          Map.entry("/admin/v1/advice", SERVICE + ".GetAdvice"),
          Map.entry("/admin/v1/role", SERVICE + ".UseRole"),
          Map.entry("/admin/v1/close-shards", SERVICE + ".CloseShards"),
          Map.entry("/admin/v1/fault-clear", SERVICE + ".ClearFaults"),
          Map.entry("/admin/v1/import-errors", SERVICE + ".ListImportErrors"),
          Map.entry("/admin/v1/expired-data", SERVICE + ".DescribeExpiredData"),
          Map.entry("/admin/v1/expired-data-keep", SERVICE + ".KeepExpiredData"),
          Map.entry("/admin/v1/expired-data-release", SERVICE + ".ReleaseExpiredData"),
          Map.entry("/admin/v1/expired-data-delete", SERVICE + ".DeleteExpiredData"),
          Map.entry("/admin/v1/backup-schedules", SERVICE + ".DescribeBackupSchedules"),
          Map.entry("/admin/v1/backup-schedule-put", SERVICE + ".PutBackupSchedule"),
          Map.entry("/admin/v1/backup-schedule-pause", SERVICE + ".PauseBackupSchedule"),
          Map.entry("/admin/v1/backup-schedule-delete", SERVICE + ".DeleteBackupSchedule"),
          Map.entry("/admin/v1/timeline-delete", SERVICE + ".DeleteTimeline"),
          Map.entry("/admin/v1/restore-from", SERVICE + ".RestoreFromSource"),
          Map.entry("/admin/v1/restore-tables", SERVICE + ".RestoreRegion"));

  private AdminOperations() {}

  /// Looks up this process's view of where a partition's replicas are.
  @FunctionalInterface
  public interface ReplicaLookup {
    ReplicaLocations of(long group);
  }

  /// Plans splits, which are carried out later.
  @FunctionalInterface
  public interface Planner {
    /// @param number the ID of the table or global index
    /// @return null if the partition no longer exists or is already being split
    @Nullable Split plan(Table table, long number, long group, Bytes at);
  }

  public static List<Operation> of(
      Environment environment,
      Catalogue catalogue,
      RequestRouter router,
      ReplicaLookup replicaLookup,
      Planner planner,
      Fleet fleet,
      Upgrades upgrades,
      Archives archives,
      ScrubOperations scrub,
      List<? extends AdminOperation> others) {
    List<Operation.Blocking> all = new ArrayList<>(FleetOperation.all(fleet, upgrades));
    all.addAll(ArchiveOperations.all(archives));
    all.addAll(scrub.all());
    all.addAll(others);
    all.add(new DescribeUpgrade(upgrades));
    all.add(new ListPartitions(catalogue, router, replicaLookup));
    all.add(new SplitPartition(environment, catalogue, router, planner));
    all.add(
        new JsonOperation(
            "ListNodes",
            Structure.of("ListNodesInput").build(),
            _ -> JsonOut.of(new NodeList(fleet.nodes()))));

    all.add(new DescribeSafeToStop(fleet));
    all.add(new ReserveStop(fleet));
    all.add(new DescribeHealth(fleet));
    return all.stream()
        .map(operation -> Operation.onVirtualThread(operation, environment.tasks()))
        .toList();
  }
}
