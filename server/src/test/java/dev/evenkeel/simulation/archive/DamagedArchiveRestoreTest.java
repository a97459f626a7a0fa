package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores a lost region from a damaged archive. The operator gets every archived write, or a
/// message about the damage.
@ExtendWith(Silence.class)
@Tag("extended")
class DamagedArchiveRestoreTest {
  private final RecoverableRegion region = new RecoverableRegion(1);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noJournalIsLostSilently(boolean deletes) {
    List<String> earlier = region.archive.names("/journal/");
    region.startTransactions();
    region.calls.sleep(SECOND / 10);
    region.stopTransactions();
    region.put(5);
    region.calls.sleep(4 * SECOND);
    region.calls.ok("iam:CreateUser", "Action=&UserName=alice");
    region.calls.sleep(4 * SECOND);
    region.calls.region.nodes().forEach(ZonedNode::stop);
    List<String> journals = new ArrayList<>(region.archive.names("/journal/"));
    journals.removeAll(earlier);

    int losses = 0;
    int rescues = 0;
    for (String journal : journals) {
      ObservedObjects archive = copyOfArchive();
      if (deletes) {
        archive.objects.delete(List.of(journal));
      } else {
        archive.flip(journal);
      }
      Calls next = region.replace(archive);
      ClientResponse response = next.okOr("ValidationException", "RestoreRegion", "{}");
      if (response.body().contains("evenkeel restore from")) {
        assertThat(response.body().contains(journal)).isEqualTo(!deletes);
        response = followAdvice(next, response.body());
        rescues += hasEveryWrite(next) ? 1 : 0;
      }
      if (!response.isOk() || !hasEveryWrite(next)) {
        assertThat(response.body()).as(journal).containsAnyOf("is missing", "is damaged");
        losses++;
      }
      next.region.nodes().forEach(ZonedNode::stop);
    }
    assertThat(losses).as("restores without some writes").isPositive();
    assertThat(rescues).as("complete restores despite a hole in the catalogue's log").isPositive();
  }

  /// The groups are the catalogue, the table's first partition and the ledger.
  @ParameterizedTest
  @ValueSource(strings = {"0000000000000001", "0000000000000003", "4000000000000001"})
  void damagedSnapshotsAreSkippedAndReported(String group) {
    snapshotAfterWrites();
    snapshotAfterWrites();
    region.startTransactions();
    region.calls.sleep(SECOND / 10);
    region.stopTransactions();
    region.calls.sleep(4 * SECOND);
    region.calls.region.nodes().forEach(ZonedNode::stop);
    List<String> objects = snapshotObjects(group);

    for (int count = 1; count <= objects.size(); count++) {
      for (boolean deletes : List.of(false, true)) {
        ObservedObjects archive = copyOfArchive();
        List<String> damaged = objects.reversed().subList(0, count);
        if (deletes) {
          archive.objects.delete(damaged);
        } else {
          damaged.forEach(archive::flip);
        }
        Calls next = region.replace(archive);

        String response = next.ok("RestoreRegion", "{}").body();

        assertThat(hasEveryWrite(next)).as(response).isTrue();
        // The ledger is read only for transactions that still hold locks.
        if (deletes || !group.startsWith("4")) {
          next.until(
              "DescribeArchive",
              "{}",
              status -> (response + status.body()).contains(damaged.getLast()));
        }
        next.region.nodes().forEach(ZonedNode::stop);
      }
    }
  }

  @Test
  void parentReplacesTheDamagedSnapshotsOfItsChildren() {
    region.put(10);
    List<String> before = region.archive.names("/pairs/");
    region.calls.ok("SplitPartition", "{'TableName':'tab','At':'4000'}");
    region.calls.sleep(5 * SECOND);
    region.put(10);
    long time = region.quietTime();
    region.calls.sleep(5 * SECOND);
    List<String> ofChildren = snapshotObjects("");
    ofChildren.removeAll(before);
    ofChildren.forEach(region.archive::flip);

    assertThat(ofChildren).hasSizeGreaterThan(1);
    assertThat(region.restore(time)).isEqualTo(region.written);
    assertThat(region.restoreRegion()).isEqualTo(region.written);
  }

  @Test
  void auditReplacesADamagedSnapshotAndKeepsItsTimesRestorable() throws IOException {
    snapshotAfterWrites();
    region.put(10);
    long time = region.quietTime();
    Set<String> then = Set.copyOf(region.written);
    region.put(10);
    List<String> objects = snapshotObjects("0000000000000003");
    region.archive.flip(objects.getLast());

    assertThat(region.export()).isEqualTo(region.written);
    assertThat(region.verify()).contains("table tab can still be restored", objects.getLast());
    region.calls.sleep(5 * SECOND);

    assertThat(snapshotObjects("0000000000000003")).hasSizeGreaterThan(objects.size());
    assertThat(region.restore(time)).isEqualTo(then);
    assertThat(region.verify()).doesNotContain("known gap", "cannot be restored");
  }

  /// The first items of a restored table are in no log, so nothing can replace its only snapshot.
  @Test
  void restoreNamesAnIrreplaceableSnapshotAndContinuesOnceItIsPutBack() {
    region.put(10);
    region.restoreLatest();
    region.calls.sleep(5 * SECOND);
    Calls next = region.replace();
    // The new table has the highest IDs, apart from the ledger.
    String object = snapshotObjects("0").getLast();
    region.archive.flip(object);

    next.ok("RestoreRegion", "{}");

    next.until("ListJobs", "{}", jobs -> jobs.body().contains(object));
    assertThat(next.ok("DescribeTable", Calls.named("copy0")).body()).contains("CREATING");
    region.archive.flip(object);
    next.awaitActive("copy0");
    assertThat(next.scan("copy0")).isEqualTo(region.written);
  }

  private void snapshotAfterWrites() {
    region.startTransactions();
    region.calls.sleep(SECOND / 10);
    region.stopTransactions();
    region.calls.ok("SnapshotArchive", "{}");
    region.calls.sleep(5 * SECOND);
  }

  /// Returns the first object of each snapshot of the groups whose ID has a prefix, oldest first.
  private List<String> snapshotObjects(String group) {
    return new ArrayList<>(
        region.archive.names("/pairs/" + group).stream()
            .filter(name -> name.endsWith("/000000"))
            .toList());
  }

  private static ClientResponse followAdvice(Calls next, String advice) {
    String request =
        "{'Source':'lost','Region':'%s',"
            .formatted(advice.replaceAll(".*--region-id (\\w+).*", "$1"));
    for (String option : List.of("", "'Backup':'latest',", "'At':2000000000,")) {
      String unknown = request + option + "'Tables':{'later':'later'}}";
      assertThat(next.okOr("ValidationException", "RestoreFromSource", unknown).body())
          .as("a table may have been created after the hole")
          .contains("table later", "is missing the log of the catalogue");
    }
    return next.ok("RestoreFromSource", request + "'Tables':{'tab':'tab'}}");
  }

  private boolean hasEveryWrite(Calls restored) {
    restored.awaitActive("tab");
    Set<String> keys = restored.scan("tab");
    RecoverableRegion.assertWhole(keys);
    return keys.equals(region.written);
  }

  private ObservedObjects copyOfArchive() {
    ObservedObjects copy = new ObservedObjects();
    for (String name : region.archive.names("")) {
      copy.objects.put(name, Objects.requireNonNull(region.archive.objects.get(name)));
    }
    return copy;
  }
}
