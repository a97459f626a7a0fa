package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(Silence.class)
@Tag("extended")
class TimelineDeletionTest {
  private static final long HOUR_MICROS = 3_600_000_000L;

  private final ObservedObjects archive = new ObservedObjects();
  private final Calls lost = start(1, 0);
  private final String timeline;

  TimelineDeletionTest() {
    lost.create("one");
    lost.ok("PutItem", "{'TableName':'one','Item':{'p':{'S':'k'}}}");
    lost.ok("CreateBackup", "{'TableName':'one','BackupName':'monday'}");
    lost.sleep(10 * SECOND);
    timeline = Calls.member(lost.ok("DescribeArchive", "{}"), "timeline");
  }

  private Calls start(long seed, long clockError) {
    return new Calls(
        Calls.start(
                seed,
                3,
                1,
                region -> {
                  region.archiveAll(archive);
                  region.clockError(clockError);
                })
            .region);
  }

  private ClientResponse delete(Calls calls, String id, String code) {
    return calls.okOr(
        "ValidationException",
        "DeleteTimeline",
        "{'Timeline':'%s'%s}".formatted(id, code.isEmpty() ? "" : ",'Code':'" + code + "'"));
  }

  private void confirm(Calls calls) {
    confirm(calls, timeline);
  }

  private void confirm(Calls calls, String id) {
    String code = Calls.member(delete(calls, id, ""), "code");
    // A monotonic clock can be 5% slow.
    calls.sleep(632 * SECOND);
    assertThat(delete(calls, id, code).body()).contains("deleted timeline");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBackupKeepsItsObjectsWhileAnotherTimelineListsIt(boolean originalDeletesFirst)
      throws IOException {
    Calls drill = startDrill();
    Calls first = originalDeletesFirst ? lost : drill;
    Calls second = originalDeletesFirst ? drill : lost;

    first.ok("DeleteBackup", "{" + backup(first) + "}");
    first.sleep(10 * SECOND);
    second.ok("RestoreTableFromBackup", "{" + backup(second) + ",'TargetTableName':'copy'}");
    second.awaitActive("copy");
    assertThat(second.scan("copy")).containsExactly("k");

    second.ok("DeleteBackup", "{" + backup(second) + "}");
    second.sleep(10 * SECOND);
    assertThat(archive.list("backups/", "")).isEmpty();
  }

  private Calls startDrill() {
    Calls drill = start(2, 0);
    drill.ok("RestoreRegion", "{}");
    drill.awaitActive("one");
    drill.sleep(10 * SECOND);
    return drill;
  }

  private static String backup(Calls calls) {
    return "'BackupArn':'%s'".formatted(Calls.member(calls.ok("ListBackups", "{}"), "BackupArn"));
  }

  @Test
  void aRestoreReportsATableWhoseNameIsTakenButNotOneThatItHasRestored() {
    Calls next = start(2, HOUR_MICROS);
    next.create("one");
    assertThat(next.ok("RestoreRegion", "{}").body())
        .contains("\"problems\":[\"table one is not restored: exists");

    next.delete("one");
    next.ok("RestoreRegion", "{}");
    assertThat(next.ok("RestoreRegion", "{}").body()).contains("exists").doesNotContain("problems");
  }

  @Test
  void theRestoredClusterKeepsItsTablesAndBackups() throws IOException {
    Calls next = start(2, HOUR_MICROS);
    next.ok("RestoreRegion", "{}");
    assertThat(delete(next, "", "").body()).contains("The restore of table one may still need");
    next.awaitActive("one");
    next.sleep(10 * SECOND);
    assertThat(delete(next, "", "").body())
        .contains("these tables goes: one")
        .doesNotContain("monday", "warning");

    confirm(next);

    assertThat(archive.list("regions/" + timeline + "/", "")).isEmpty();
    next.ok(
        "RestoreTableFromBackup",
        "{'TargetTableName':'copy','BackupArn':'%s'}"
            .formatted(Calls.member(next.ok("ListBackups", "{}"), "BackupArn")));
    next.awaitActive("copy");
    assertThat(next.scan("copy")).containsExactly("k");
    Calls third = start(3, 2 * HOUR_MICROS);
    third.ok("RestoreRegion", "{}");
    third.awaitActive("one");
    assertThat(third.scan("one")).containsExactly("k");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, HOUR_MICROS, -HOUR_MICROS})
  @Tag("slow")
  @Tag("long")
  void aTimelineThatIsStillWrittenStaysWhateverTheClocksShow(long clockError) {
    assertThat(delete(lost, timeline, "").body()).contains("current timeline");
    Calls other = start(2, clockError);
    assertThat(delete(other, "..", "").body()).contains("Specify one of", timeline);
    String code = Calls.member(delete(other, timeline, ""), "code");
    assertThat(delete(other, timeline, code).body()).contains("may still be running");
    assertThat(delete(other, timeline, code.replaceFirst(".*-", "1-")).body())
        .contains("does not belong to the present");

    lost.sleep(10 * SECOND);
    other.sleep(601 * SECOND);
    assertThat(delete(other, timeline, code).body()).contains("does not belong to the present");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void aBackupGoesWithTheLastTimelineThatListsIt() throws IOException {
    Calls unrelated = start(2, HOUR_MICROS);
    assertThat(delete(unrelated, "", "").body())
        .contains("lists them: monday", "does not have these tables: one");
    Calls heir = start(3, 0);
    heir.ok("RestoreRegion", "{'Region':'%s'}".formatted(timeline));
    heir.awaitActive("one");
    heir.sleep(10 * SECOND);

    confirm(unrelated);
    assertThat(archive.list("backups/", "")).isNotEmpty();

    confirm(unrelated, "");
    assertThat(archive.list("backups/", "")).isEmpty();
  }

  @Test
  void anInterruptedDeletionCanBeRepeated() throws IOException {
    Calls next = start(2, HOUR_MICROS);
    archive.deleteAll("regions/" + timeline + "/snapshots/");
    archive.deleteAll("regions/" + timeline + "/journal/");

    confirm(next);

    assertThat(archive.list("regions/" + timeline + "/", "")).isEmpty();
  }
}
