package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.mutant.Check;
import dev.evenkeel.simulation.mutant.Mutant;
import dev.evenkeel.simulation.mutant.MutantSuite;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/// Shows that the all-features simulation detects broken guarantees, with one bug for each of
/// several guarantees.
@Tag("slow")
@Tag("mutants")
class AllFeaturesBugsTest extends MutantSuite {
  @Override
  protected List<Mutant> mutants() {
    Check.Seedable wrongClocks = plan(Procedure.PRUNE_UNDER_WRONG_CLOCKS);
    // Depending on the timing, a single read or a query notices it first.
    String missingItem = "orders of west [";
    return List.of(
        mutant("applies a transaction in only one of its groups")
            .patch(
                "service/transaction/TransactionResolver.java",
                "(group, id, commits, micros)",
                "(group, id, commits && entry.groups().getFirst() == group, micros)")
            .caughtBy(plan(Procedure.CLONE).seed(11), broken(Guarantee.READS)),
        mutant("a process serves before it has read the stored settings")
            .patch("cluster/catalogue/SettingStore.java", "    refresh();\n", "")
            .patch(
                "node/wiring/SettingsWiring.java",
                "runner.start(state.settings().task());",
                "environment.tasks().after(java.time.Duration.ofSeconds(1), () -> runner.start(state.settings().task()));")
            .caughtBy(plan(Procedure.CHANGE_SETTINGS).seed(1), broken(Guarantee.DURABLE)),
        mutant("a process does not follow the changes of the settings")
            .patch("cluster/catalogue/SettingStore.java", "KEY::equals", "_ -> false")
            .caughtBy(inLargeRegion(Procedure.CHANGE_SETTINGS).seed(1), broken(Guarantee.DURABLE)),
        mutant("a repeated restore revives what was deleted")
            .patch(
                "control/fleet/RestoredResources.java",
                "unrecorded.contains(key) || !receipts.allows(key, time)",
                "key.isEmpty()")
            .caughtBy(plan(Procedure.RESTORE_REGION).seed(1), broken(Guarantee.DELETED)),
        mutant("an encrypted archive does not keep the access keys")
            .patch(
                "frontend/auth/KeyEscrow.java", "if (!archiveKey.isEmpty()) {", "if (node < 0) {")
            .caughtBy(restoreAfterRotations().seed(2), "lost key"),
        mutant("a replica that was put back stays writable")
            .patch("control/epoch/EpochChanges.java", "null : global.outdated()", "null : global")
            .caughtBy(plan(Procedure.PUT_BACK).seed(4), "an outdated replica takes a write"),
        mutant("an iterator outlives its epoch")
            .patch("service/stream/StreamReader.java", "iterator.epoch() != epoch", "false")
            .caughtBy(inLargeRegion(Procedure.RECOVER).seed(1), broken(Guarantee.DERIVED)),
        mutant("records too early a commit time for a snapshot")
            .patch(
                "service/archive/PartitionSnapshot.java",
                "snapshot.state().newestCommit(), snapshot",
                "snapshot.state().newestCommit() / 2, snapshot")
            .caughtBy(plan(Procedure.CLONE).seed(1), broken(Guarantee.EXACT)),
        mutant("imports items from a damaged object")
            .patch("service/transfer/ImportStages.java", "found.size() > damaged.size()", "false")
            .caughtBy(plan(Procedure.EXPORT_AND_IMPORT).seed(1), broken(Guarantee.READS)),
        mutant("an incremental export omits deletions")
            .patch(
                "service/transfer/ExportStages.java",
                "if (!Objects.equals(before, after)) {",
                "if (after != null && !after.equals(before)) {")
            .caughtBy(plan(Procedure.EXPORT_CHANGES).seed(1), broken(Guarantee.EXACT)),
        mutant("a resumed bulk put writes its items again")
            .patch("replication/partition/BulkPutEvaluation.java", "record < next", "record < 0")
            .caughtBy(plan(Procedure.BULK_PUT).seed(1), broken(Guarantee.BULK)),
        mutant("a preload never ends")
            .patch(
                "replication/replica/Preload.java",
                "replica.progress().durableSlot() >= SLOT",
                "false")
            .caughtBy(plan(Procedure.CLONE).seed(1), broken(Guarantee.JOBS_END)),
        mutant("compacts a journal without its last group")
            .patch(
                "service/archive/JournalCompactor.java",
                "tail.forEach(this::add);",
                "tail.forEach(this::add); run.clear();")
            .caughtBy(plan(Procedure.CLONE).seed(1), broken(Guarantee.HONEST)),
        mutant("deletes expired data without a wait")
            .patch(
                "platform/deletion/DeferredDeletion.java",
                "long due = running + waitMillis;",
                "long due = running;")
            .caughtBy(plan(Procedure.MISTYPE_RETENTION).seed(1), broken(Guarantee.KEPT)),
        mutant("deletes expired history without a wait")
            .patch(
                "platform/deletion/DeferredDeletion.java",
                "long due = running + waitMillis;",
                "long due = candidate.boundary() == Candidate.WHOLE ? running + waitMillis : running;")
            .caughtBy(
                "ExpiredDataTest.aWrongClockThatWasAcceptedCanStillBeCorrected",
                "the history of table orders"),
        mutant("trusts the wall clock")
            .patch(
                "platform/deletion/TrustedTime.java", "state == null || isDisabled ||", "true ||")
            .caughtBy(wrongClocks.seed(2), missingItem),
        mutant("trusts the wall clock at a start")
            .patch(
                "replication/storagenode/TrustedTimeFile.java",
                "parse(disk.readText(NAME));",
                "null; newestCommitMicros = 0;")
            .caughtBy(wrongClocks.seed(2), missingItem),
        mutant("TTL trusts the wall clock")
            .patch(
                "service/expiry/ExpirySweeper.java",
                "isFresh ? time.wallMicros() : time.micros()",
                "time.wallMicros()")
            .caughtBy(wrongClocks.seed(2), missingItem),
        mutant("stream retention trusts the wall clock")
            .patch(
                "replication/storagenode/StreamRetention.java",
                "partition.trustedTime()",
                "partition.clocks()")
            .caughtBy(wrongClocks.seed(2), "a stream record has expired early"),
        mutant("tokens expire by the wall clock")
            .patch(
                "service/transaction/LedgerSweeper.java",
                "cutoffMillis(Ledger.RETENTION)",
                "wall().wallMillis() - Ledger.RETENTION.toMillis()")
            .caughtBy(wrongClocks.seed(2), "a token has expired early"),
        mutant("history expires by the wall clock")
            .patch("service/archive/HistoryNeeds.java", "context.trustedTime()", "context.time()")
            .caughtBy(wrongClocks.seed(2), broken(Guarantee.HONEST)),
        mutant("keeps every snapshot of an idle table")
            .patch("service/archive/Trim.java", "? snapshot.takenMicros()", "? Long.MAX_VALUE")
            .caughtBy(
                plan(Procedure.RETIRE_KEY).seed(1), "expired history keeps a key from retiring"),
        mutant("a node uses an archive that is not its cluster's")
            .patch(
                "service/archive/ArchiveGuard.java",
                "boolean isExempt = id.isEmpty() && !setup.options.archivesAll();",
                "boolean isExempt = true;")
            .caughtBy(inLargeRegion(Procedure.MISTYPE_ARCHIVE).seed(7), broken(Guarantee.DURABLE)),
        mutant("a region that was put back keeps its streams")
            .patch(
                "control/epoch/EpochChanges.java", "return replacesStream(table)", "return false")
            .caughtBy(plan(Procedure.PUT_BACK).seed(2), "a consumer of an abandoned history"),
        mutant("a record that Kinesis has throttled counts as delivered")
            .patch(
                "control/trigger/KinesisSender.java",
                "pending.removeIf(event -> event.isDone);",
                "pending.forEach(event -> event.isDone = true); pending.clear();")
            .caughtBy(plan(Procedure.BACK_UP).seed(1), broken(Guarantee.STREAMED)),
        mutant("a clone keeps its Kinesis destinations")
            .patch("control/epoch/EpochChanges.java", "withoutDestination(it)", "it")
            .patch(
                "control/epoch/EpochChanges.java",
                "trigger.isDestination()) {",
                "trigger.isDestination()) { if (true) return trigger;")
            .caughtBy(plan(Procedure.CLONE).seed(1), broken(Guarantee.STREAMED)),
        mutant("a rollover moves the end of the previous shard")
            .patch(
                "replication/partition/StreamBounds.java",
                "request.label(), millis, open)",
                "request.label(), open == 0 ? millis : open, span.lastShard().parentMillis())")
            .caughtBy(plan(Procedure.BACK_UP).seed(1), "has gained the record"),
        mutant("a query fetches its items from the live store")
            .patch(
                "engine/storage/MemoryCursor.java",
                "all.get(other), sequence",
                "all.get(other), Long.MAX_VALUE")
            .patch(
                "replication/partition/PageReader.java", "item instanceof Lookup.Absent", "false")
            .caughtBy(
                during(Trouble.SLOW_READS, Procedure.CHANGE_ACCESS).seed(8),
                broken(Guarantee.READS)),
        mutant("a campaign times out too early for a narrow link")
            .patch("engine/paxos/Candidate.java", "!awaitsLargeChunk(now)", "true")
            .patch(
                "engine/paxos/BallotTimeouts.java",
                "normal.toNanos() << doublings",
                "normal.toNanos()")
            .caughtBy(powerFailureOnNarrowLinks().seed(24), "no replica of the table's partition"));
  }

  /// Returns a plan that repeats one step in the region that has three nodes.
  private static Check.Seedable during(Trouble trouble, Procedure procedure) {
    List<Plan.Step> steps = Collections.nCopies(6, new Plan.Step(0, procedure, List.of(trouble)));
    return simulation(
        "all features with " + trouble,
        seed -> AllFeaturesScenario.run(new Plan(seed, 2, false, steps)));
  }

  private static Check.Seedable restoreAfterRotations() {
    List<Plan.Step> steps =
        Stream.of(
                Procedure.ROTATE_KEY,
                Procedure.ROTATE_SECRET,
                Procedure.CHANGE_ACCESS,
                Procedure.CHANGE_CAPACITY,
                Procedure.RESTORE_REGION)
            .map(each -> new Plan.Step(1, each, List.of()))
            .toList();
    return simulation(
        "all features with a restore after rotations",
        seed -> AllFeaturesScenario.run(new Plan(seed, 2, false, steps)));
  }

  private static Check.Seedable powerFailureOnNarrowLinks() {
    List<Plan.Step> steps =
        List.of(
            new Plan.Step(0, Procedure.CHANGE_ACCESS, List.of(Trouble.NARROW_LINKS)),
            new Plan.Step(0, Procedure.CHANGE_ACCESS, List.of(Trouble.POWER_FAILURE)));
    return simulation(
        "all features on narrow links",
        seed -> AllFeaturesScenario.run(new Plan(seed, 2, false, steps)));
  }

  /// Returns a plan of one step without trouble, in the region that has three nodes.
  private static Check.Seedable inLargeRegion(Procedure procedure) {
    List<Plan.Step> steps = List.of(new Plan.Step(0, procedure, List.of()));
    return simulation(
        "all features with " + procedure + " on three nodes",
        seed -> AllFeaturesScenario.run(new Plan(seed, 2, false, steps)));
  }

  /// Returns a plan of one step without trouble, in the region that has one node.
  private static Check.Seedable plan(Procedure procedure) {
    List<Plan.Step> steps = List.of(new Plan.Step(1, procedure, List.of()));
    return simulation(
        "all features with " + procedure,
        seed -> AllFeaturesScenario.run(new Plan(seed, 2, false, steps)));
  }

  private static String broken(Guarantee guarantee) {
    return "broken guarantee " + guarantee;
  }
}
