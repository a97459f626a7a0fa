package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that damage to the archive is found, reported truthfully and repaired.
@ExtendWith(Silence.class)
@Tag("extended")
class ArchiveAuditTest {
  private static final String CLEAN = "\"findings\":[]";

  private final ArchivedRegion region = new ArchivedRegion(1);
  private final Calls calls = region.calls;
  private final ObservedObjects archive = region.archive;

  private String restoreError(long seconds) {
    return calls.once("RestoreTableToPointInTime", Calls.asOf("tab", "early", seconds)).error();
  }

  /// Returns the log of the table's first partition, whose ID follows the table's.
  private List<String> log() {
    return archive.names("/log/0000000000000003/");
  }

  @Test
  void intactArchiveHasNoFindingsDespiteForeignFiles() {
    region.backUp();
    calls.ok("SplitPartition", "{\"TableName\":\"tab\"}");
    region.put("second", 10);
    for (String name : archive.names("")) {
      for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
        archive.objects.put(name.substring(0, slash) + "/.DS_Store", new byte[] {1});
        archive.objects.put(name.substring(0, slash) + "/@eaDir/thumbs", new byte[] {1});
      }
    }
    region.put("third", 10);

    assertThat(region.verify()).contains(CLEAN, "\"problem\":\"\"").doesNotContain("\"objects\":0");
    region.assertRestoresLatest("restored");
    Calls other = Calls.start(2, 3, 2, each -> each.archiveAll(archive.objects));
    other.ok("RestoreRegion", "{}");
    other.awaitActive("tab");
    assertThat(other.items("tab")).isEqualTo(calls.items("tab"));
  }

  @Test
  void emptiedArchiveIsReportedAndRefilled() {
    String backup = region.backUp();
    long before = region.now();
    region.put("second", 10);

    archive.objects.deleteAll("");

    region.awaitStatus("evenkeel archive adopt");
    calls.ok("AdoptArchive", "{}");
    calls.untilOk("DescribeBackup", "{" + backup + "}", "DAMAGED");
    calls.sleep(5 * SECOND);
    assertThat(restoreError(before)).isEqualTo("InvalidRestoreTimeException");
    assertThat(
            calls
                .once("RestoreTableFromBackup", "{\"TargetTableName\":\"copy\"," + backup + "}")
                .body())
        .contains("The backup is damaged");
    region.assertRestoresLatest("restored");
    calls.ok("DeleteBackup", "{" + backup + "}");
    assertThat(region.verify()).contains(CLEAN);
    region.awaitStatus("\"problem\":\"\"");
  }

  @Test
  void aLostSplitIsRepairedBeforeTheArchiveCountsAsIntact() {
    String items = calls.items("tab");
    List<String> before = archive.names("");
    calls.ok("SplitPartition", "{\"TableName\":\"tab\"}");
    calls.sleep(5 * SECOND);
    archive.objects.delete(
        archive.names("").stream()
            .filter(name ->
                !before.contains(name) && name.matches(".*/(log/0+[34]|snapshots|pairs)/.*"))
            .toList());

    String status = region.verify();
    while (status.contains("cannot be restored to")) {
      status = region.verify();
    }
    region.stop();
    Calls other = Calls.start(2, 3, 2, each -> each.archiveAll(archive.objects));
    assertThat(other.ok("RestoreRegion", "{}").body()).contains("restoring 1 table");
    other.awaitActive("tab");
    assertThat(other.items("tab")).isEqualTo(items);
    assertThat(status).contains("known gap in table tab");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/log/0000000000000003/", "/gaps/"})
  void theLostEndOfADeletedTableStaysReported(String directory) {
    region.put("second", 10);
    calls.ok("DeleteTable", "{\"TableName\":\"tab\"}");
    calls.await(() ->
        calls
            .once("DescribeTable", "{\"TableName\":\"tab\"}")
            .error()
            .equals("ResourceNotFoundException"));
    calls.sleep(5 * SECOND);
    assertThat(region.verify()).contains(CLEAN);

    archive.objects.delete(archive.names(directory));

    assertThat(region.verify()).doesNotContain(CLEAN);
    assertThat(region.verify()).contains("known gap in the deleted table tab");
  }

  @Test
  void damagedBatchIsExcludedFromTheRecoveryWindow() {
    region.put("second", 10);
    long lost = region.now();
    String batch = log().getLast();
    region.put("third", 10);

    archive.flip(batch);

    assertThat(region.verify()).contains("table tab cannot be restored", "is damaged");
    calls.sleep(SECOND);
    assertThat(restoreError(lost)).isEqualTo("InvalidRestoreTimeException");
    region.assertRestoresLatest("latest");
    assertThat(region.verify())
        .containsPattern("\"findings\":\\[\"known gap in table tab[^\"]*\"]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/log/0000000000000001/",
        "/log/4000000000000001/",
        "/pairs/0000000000000003/",
        "backups/"
      })
  void flippedBitIsFoundWithoutARequest(String directory) {
    for (int i = 0; i < 10; i++) {
      String put = "{\"Put\":{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%d\"}}}}".formatted(i);
      calls.ok(
          "TransactWriteItems",
          "{\"ClientRequestToken\":\"%d\",\"TransactItems\":[%s]}".formatted(i, put));
    }
    region.backUp();
    if (directory.contains("pairs")) {
      region.snapshot();
    }
    calls.sleep(5 * SECOND);

    archive.flip(
        archive.names(directory).stream()
            .filter(name -> !name.endsWith("manifest"))
            .toList()
            .getLast());

    calls.await(() -> region.faults("audit") > 0);
    region.awaitStatus("is damaged");
    region.assertRestoresLatest("restored");
  }

  @Test
  void backupIsAvailableAgainOnceItsObjectIsBack() {
    String backup = "{" + region.backUp() + "}";
    String chunk = archive.names("backups/").getFirst();
    archive.flip(chunk);
    assertThat(region.verify()).contains("backup monday of table tab");
    assertThat(calls.ok("ListBackups", "{}").body()).contains("DAMAGED");

    archive.flip(chunk);

    assertThat(region.verify()).contains(CLEAN);
    assertThat(calls.ok("DescribeBackup", backup).body()).contains("AVAILABLE");
  }

  @Test
  void lostJournalObjectIsFoundAtCompaction() {
    calls.ok("PutItem", "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"last\"}}}");
    Predicate<String> hasBatches = name -> !name.contains("-0000000000000000-");
    calls.await(() -> archive.names("/journal/").stream().anyMatch(hasBatches));

    archive.objects.delete(archive.names("/journal/").stream().filter(hasBatches).toList());

    region.awaitStatus("table tab cannot be restored");
    calls.sleep(SECOND);
    region.assertRestoresLatest("restored");
  }

  @Test
  void damagedManifestCostsNothing() {
    region.snapshot();
    archive.names("/snapshots/").forEach(archive::flip);

    region.assertRestoresLatest("restored");
  }
}
