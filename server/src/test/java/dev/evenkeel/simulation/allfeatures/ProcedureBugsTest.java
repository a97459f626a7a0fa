package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import dev.evenkeel.simulation.mutant.Patch;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// A checker that tolerates failures amid trouble can come to tolerate all of them. This suite
/// breaks each procedure, and its own step must notice that in a plan without trouble.
@Tag("slow")
@Tag("mutants")
class ProcedureBugsTest extends MutantSuite {
  private static final String INJECTED = "injected failure";

  /// @param steps how often the procedure must run for its random choices to meet the bug
  private record Bug(String name, Patch patch, String failure, int steps) {
    Bug(String name, String file, String right, String wrong, String failure) {
      this(name, new Patch(file, right, wrong), failure, 1);
    }

    Bug within(int count) {
      return new Bug(name, patch, failure, count);
    }
  }

  @Override
  protected List<Mutant> mutants() {
    return Stream.of(Procedure.values()).map(ProcedureBugsTest::mutantFor).toList();
  }

  private static Mutant mutantFor(Procedure procedure) {
    Bug bug = bugIn(procedure);
    List<Plan.Step> steps = Collections.nCopies(bug.steps, new Plan.Step(0, procedure, List.of()));
    int regions = procedure.needsPeers() ? 2 : 1;
    return mutant(procedure + ": " + bug.name)
        .patch(bug.patch)
        .caughtBy(
            simulation(
                    "the steps of " + procedure,
                    seed ->
                        AllFeaturesScenario.runSteps(
                            new Plan(seed, regions, false, steps, Set.of())))
                .seed(1),
            bug.failure);
  }

  private static Bug bugIn(Procedure procedure) {
    return switch (procedure) {
      case BACK_UP -> rejected("RestoreTableFromBackup");
      case RESTORE_TABLE -> rejected("RestoreTableToPointInTime");
      case EXPORT_AND_IMPORT -> rejected("ImportTable");
      case EXPORT_CHANGES ->
          new Bug(
                  "every incremental export fails",
                  "frontend/api/transfer/ExportTableToPointInTime.java",
                  "|| !request.need(INCREMENTAL).has(FROM)",
                  "|| request.need(INCREMENTAL).has(FROM)",
                  "FAILED_INCREMENTAL_EXPORT of")
              .within(4);
      case BULK_PUT -> rejected("StartBulkPutItems");
      case RESTORE_REGION ->
          new Bug(
                  "a table is skipped, and reported",
                  "service/archive/LostRegion.java",
                  "tables.get(i); List<LogEnd> ends = found.get(i);",
                  """
                  tables.get(i); List<LogEnd> ends = found.get(i);
                  if (table.name().equals("plain")) { losses.put(table.id(), "injected failure"); continue; }
                  """,
                  INJECTED)
              .within(3);
      case CLONE, PUT_BACK, FAIL_OVER, ROLLING_RESTART, BE_ABSENT, MISTYPE_ARCHIVE ->
          new Bug(
              "a node cannot restart",
              "replication/storagenode/NodeFile.java",
              "Map<String, String> known = isNew ? Map.of() : read(disk);",
              "if (!isNew) throw new IOException(\"injected failure\"); Map<String, String> known = Map.of();",
              INJECTED);
      case REMOVE_REPLICA ->
          new Bug(
              "the request is accepted and ignored",
              "frontend/api/table/ReplicaChanges.java",
              "coordination.propose(table, global, next(global, replica, update));",
              "",
              "DescribeTable");
      case LOSE_REGION, LOSE_REGION_DURING_FILL -> rejected("RemoveLostReplicas").within(3);
      case PAIR_AND_REPAIR -> rejected("RepairReplicas").within(3);
      case RECREATE_TABLE -> rejected("DeleteTable");
      case CHANGE_INDEX ->
          new Bug(
              "the request is accepted and ignored",
              "frontend/api/table/ReplicaChanges.java",
              "settings().changed(before, after)",
              "settings()",
              "a change of an index is lost");
      case CHANGE_ACCESS -> rejected("DeleteBackup").within(4);
      case CHANGE_CAPACITY -> rejected("UpdateTable");
      case CREATE_OVERSIZED_TABLE ->
          new Bug(
              "the limit is not named",
              "control/memory/HeapLimits.java",
              "\"Not enough memory for \" + added",
              "\"injected failure\" + added",
              INJECTED);
      case ROLL_OUT ->
          new Bug(
              "no rollout can start",
              "tools/rollout/Preflight.java",
              "obstacles = new ArrayList<>();",
              "obstacles = new ArrayList<>(List.of(\"injected failure\"));",
              INJECTED);
      case ROTATE_SECRET -> rejected("ListOldCredentials");
      case COMPETING_RESTARTS ->
          new Bug(
              "ReserveStop is rejected",
              rejected("ReserveStop").patch,
              "every node gets permission to stop",
              1);
      case DRAIN -> rejected("DrainNode");
      case REPLACE_NODE -> rejected("DecommissionNode").within(3);
      case FREE_DISK_SPACE ->
          new Bug(
              "a full disk rejects deletions",
              "replication/replica/Growth.java",
              "return after > 0 &&",
              "return !effects.isEmpty() ||",
              "DeleteItem");
      case RECOVER ->
          new Bug(
              "the recovery fails",
              "control/recovery/Recovery.java",
              "List<Integer> lost = lostNodes(system);",
              "List<Integer> lost = lostNodes(system); if (!lost.isEmpty()) throw new IOException(\"injected failure\");",
              INJECTED);
      case RECOVER_BY_MISTAKE -> rejected("RejoinReplica");
      case PROMOTE_REPLICA -> rejected("PromoteReplica");
      case SCRUB_REPAIR -> rejected("RepairPartition").within(2);
      case CHANGE_PACE ->
          new Bug(
                  "a pause never ends",
                  "cluster/catalogue/JobPaceStore.java",
                  "&& now < stored.untilMillis",
                  "",
                  "Every job ends")
              .within(3);
      case ROTATE_KEY ->
          new Bug(
                  "only the active key decrypts",
                  "platform/encryption/EncryptionKeys.java",
                  "find(String id) {",
                  "find(String id) { if (!isActive(id)) return null;",
                  "key")
              .within(2);
      case SCHEDULE_BACKUPS, KEEP_BACKUPS ->
          new Bug(
              "a schedule never runs",
              "control/backups/ScheduleRunner.java",
              "!schedule.isPaused() && step(schedule)",
              "false",
              "backup:");
      case RESTORE_ELSEWHERE ->
          new Bug(
                  "the restored time is long ago",
                  "service/archive/ForeignRegion.java",
                  "end.completeUntil() - lookahead",
                  "end.completeUntil() - 5 * lookahead",
                  "Healthy means restorable")
              .within(2);
      case MISTYPE_RETENTION, PRUNE_UNDER_WRONG_CLOCKS -> rejected("DescribeExpiredData");
      case RETIRE_KEY ->
          new Bug(
              "no key can be retired",
              "platform/encryption/KeyCensus.java",
              "active == null || keys.isActive(id)",
              "active == null || !keys.isActive(id)",
              "keeps a key from retiring");
      case MOVE_ARCHIVE -> rejected("AdoptArchive");
      case RESTORE_DAMAGED -> rejected("RestoreFromSource");
      case CHANGE_SETTINGS -> rejected("ResetSetting");
      case DELETE_RUNNING_TIMELINE ->
          new Bug(
              "the timeline is deleted without a watch",
              "control/backups/TimelineDeletion.java",
              "requireQuiet(id, issued);",
              "",
              "a running cluster's history is gone");
    };
  }

  private static Bug rejected(String operation) {
    String call = "called.operation.authorizeAndRun(";
    return new Bug(
        operation + " is rejected",
        "frontend/api/Operations.java",
        call,
        "if (called.operation.name().equals(\"%s\")) throw ApiException.validation(\"%s\"); %s"
            .formatted(operation, INJECTED, call),
        INJECTED);
  }
}
