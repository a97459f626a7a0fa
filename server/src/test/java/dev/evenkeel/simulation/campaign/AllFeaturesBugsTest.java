package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.allfeatures.AllFeaturesScenario;
import dev.evenkeel.simulation.allfeatures.Plan;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Reverts the fixes of past faults, and checks that seeds of the all-features simulation find
/// each.
@ExtendWith(Silence.class)
class AllFeaturesBugsTest {

  /// It needs an idle table, an outage during its deletion, and a restore to just before that.
  static final InjectedBug RARE =
      new InjectedBug(
          "forgets how far a deleted table was archived",
          "service/archive/ArchiveSession.java",
          "unended.contains(group) &&",
          "group < 0 &&");

  private static final int SEEDS_MAX = 2_000;

  private static final String RESTORABLE_TIMES = "frontend/api/backup/RestorableTimes.java";
  private static final String LATEST_BY_POSITION =
      "cuts == null ? latestByTime(use) : cuts.of(table, use)";

  /// @param steps the kinds of step without which a seed is not worth running. Spaces separate the
  ///   steps, and `+` joins the procedure and the trouble of one.
  record Fault(String steps, List<InjectedBug> bugs) {

    Fault(String steps, String name, String file, String right, String wrong) {
      this(steps, List.of(new InjectedBug(name, file, right, wrong)));
    }

    /// Reverts a further part of the fix.
    Fault and(String file, String right, String wrong) {
      return new Fault(
          steps,
          Stream.concat(bugs.stream(), Stream.of(new InjectedBug(toString(), file, right, wrong)))
              .toList());
    }

    @Override
    public String toString() {
      return bugs.getFirst().name();
    }
  }

  static Stream<Fault> faults() {
    return Stream.of(
        new Fault(
            "CUT_LINK",
            "an expiry beats later writes",
            "replication/partition/Versioning.java",
            "change instanceof ItemWrite.Change.Expire",
            "false"),
        new Fault(
            "CLONE",
            "a peer accepts a clone",
            "service/globaltable/HistoryGate.java",
            "!callBack(sender).contains(request.run())",
            "callBack(sender).isEmpty()"),
        new Fault(
            "PUT_BACK",
            "a region that was put back is not fenced",
            "service/globaltable/Fencing.java",
            "fences.add(tables,",
            "fences.add(List.of(),"),
        new Fault(
            "PUT_BACK",
            "a region that was put back reuses event IDs",
            "service/stream/StreamReader.java",
            "global += timeAndItem(record);",
            ""),
        new Fault(
                "CLOCKS_AHEAD",
                "the latest state is a time on the clock",
                RESTORABLE_TIMES,
                LATEST_BY_POSITION,
                "archive.at(now + SECOND / 2)")
            .and(
                "service/backup/PointInTime.java",
                "reader.requireUnambiguous(moment.micros());",
                ""),
        new Fault(
            "BACK_UP+UNREACHABLE_BUCKET",
            "a backup that waits has later writes",
            "service/backup/BackupWriter.java",
            "if (backup.isFinal()) {",
            "if (backup.moment() == null) {"),
        new Fault(
                "EXPORT_AND_IMPORT+SLOW_BUCKET",
                "the latest state is a cached time",
                RESTORABLE_TIMES,
                LATEST_BY_POSITION,
                "now - window.latest() <= LAG_MAX ? cuts.of(table, use) : archive.at(window.latest())")
            .and("service/archive/RecoveryWindowCache.java", "Duration.ofSeconds(15)", "TIMEOUT"),
        new Fault(
            "EXPORT_CHANGES",
            "an export's time has a fraction",
            "service/archive/LiveCuts.java",
            "Math.ceilDiv(now, SECOND) * SECOND",
            "Math.ceilDiv(now, MILLI) * MILLI"),
        new Fault(
            "DRAIN+FULL_BUCKET",
            "a leader gives up the log that its members hold",
            "service/archive/GroupArchiver.java",
            "case YES -> isMissed || requirement.sinceMicros() == 0;",
            "case YES -> isMissed && !position.hasStalledFor(wait);"),
        new Fault(
            "LOSE_REGION_DURING_FILL",
            "remove-lost deletes the last copy",
            "service/globaltable/Definitions.java",
            "table.withGlobal(removed)",
            "table.with(Table.Status.DELETING)"),
        new Fault(
            "LOSE_REGION",
            "a replica that was lost while leaving stays DELETING",
            "data/model/GlobalTable.java",
            "&& (isMember() || phase == Phase.DRAINED)",
            ""),
        new Fault(
            "SCRUB_REPAIR",
            "a later scrub ends an open finding",
            "service/scrub/ScrubCoordinator.java",
            "&& !open.isEmpty()",
            "&& open.size() < 0"),
        new Fault(
            "RESTORE_REGION",
            "a repeated restore revives what was deleted",
            "control/fleet/RestoredResources.java",
            "unrecorded.contains(key) || !receipts.allows(key, time)",
            "key.isEmpty()"),
        new Fault(
            "RESTORE_REGION",
            "a graceful stop leaves writes unarchived",
            "service/archive/LogArchiver.java",
            "drain(failure::isDone);",
            "drain(() -> true);"),
        new Fault(
            "CLOCKS_AHEAD LOSE_REGION",
            "a region claims writes up to a future time",
            "service/globaltable/ReplicaStatus.java",
            "> reportedAt",
            "< -reportedAt"),
        new Fault(
            "EXPORT_AND_IMPORT+CLOCKS_BEHIND DRAIN",
            "an import ends before its table is loaded",
            "service/transfer/ShareRunner.java",
            "if (isReady(transfer)) {",
            "if (number >= 0) {"));
  }

  /// See [BugHunt].
  static String verdict(long seed, String steps) {
    try {
      if (Stream.of(steps.split(" "))
          .allMatch(step -> Plan.of(seed).hasStepWith(step.split("\\+")))) {
        AllFeaturesScenario.run(seed);
      }
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource("faults")
  @Tag("slow")
  @Tag("mutants")
  void isFoundBySomeSeed(Fault fault) throws Exception {
    assertThat(
            BugHunt.requireCaught(fault.bugs, AllFeaturesBugsTest.class, 1, SEEDS_MAX, fault.steps))
        .startsWith("broken guarantee");
  }

  @Test
  @Tag("slow")
  @Tag("mutants")
  void aRareFaultIsFoundByItsScript() throws Exception {
    BugHunt.requireCaughtByTests(
        RARE, ArchiveOutageTest.class, name -> name.startsWith("tableThatIsDeleted"));
  }
}
