package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import dev.evenkeel.simulation.global.World;
import dev.evenkeel.simulation.scrub.ScrubbedRegion;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that repeating a region restore completes it, and undoes no deletion.
@ExtendWith(Silence.class)
@Tag("extended")
class RepeatedRestoreTest {
  private static final String ALICE = "Action=&UserName=alice";

  private final ObjectStore archive = new MemoryObjectStore();
  private String backup = "";
  private long seconds;

  private Calls start(long seed) {
    return Calls.start(
        seed,
        3,
        1,
        region -> {
          region.archiveAll(archive);
          region.expectFindings();
        });
  }

  private void loseRegion() {
    Calls lost = start(1);
    Calls calls = new Calls(lost.region);
    calls.create("one");
    calls.create("two");
    calls.ok("PutItem", "{'TableName':'one','Item':{'p':{'S':'k'}}}");
    calls.ok("iam:CreateUser", ALICE);
    ClientResponse created = calls.ok("CreateBackup", "{'TableName':'one','BackupName':'monday'}");
    backup = "{'BackupArn':'%s'}".formatted(Calls.member(created, "BackupArn"));
    calls.sleep(10 * SECOND);
    seconds = lost.seconds() - 6;
  }

  /// Returns whether the user, the backup and the first table exist.
  private List<Boolean> existing(Calls calls) {
    calls.sleep(3 * SECOND);
    return List.of(
        calls.okOr("NoSuchEntity", "iam:GetUser", ALICE).isOk(),
        calls.okOr("BackupNotFoundException", "DescribeBackup", backup).isOk(),
        calls.okOr("ResourceNotFoundException", "DescribeTable", Calls.named("one")).isOk());
  }

  private void deleteAll(Calls calls) {
    calls.okOr("NoSuchEntity", "iam:DeleteUser", ALICE);
    calls.okOr("BackupNotFoundException", "DeleteBackup", backup);
    calls.delete("one");
    calls.sleep(3 * SECOND);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void deletedResourcesStayDeleted(boolean byEarlierRelease) throws IOException {
    loseRegion();
    Calls calls = new Calls(start(2).region);
    calls.ok("RestoreRegion", "{}");
    assertThat(existing(calls)).containsOnly(true);
    if (byEarlierRelease) {
      removeReceipts(calls.region);
    }
    deleteAll(calls);

    assertThat(calls.ok("RestoreRegion", "{}").body())
        .contains("one (deleted since", "user alice, backup monday");
    assertThat(existing(calls)).containsOnly(false);

    calls.ok("RestoreRegion", "{'At':%d}".formatted(seconds));
    assertThat(existing(calls)).containsExactly(false, false, true);
    deleteAll(calls);
    calls.ok("RestoreRegion", "{'At':%d}".formatted(seconds));
    assertThat(existing(calls)).containsOnly(false);
  }

  @Test
  void deletionsSurviveTheLossOfTheRestoredCluster() {
    loseRegion();
    Calls second = new Calls(start(2).region);
    // The new cluster's clock must be the later one.
    second.sleep(20 * SECOND);
    String first = regionIn(second.ok("RestoreRegion", "{}").body());
    assertThat(existing(second)).containsOnly(true);
    deleteAll(second);
    second.sleep(10 * SECOND);
    Calls third = new Calls(start(3).region);
    String listed = third.okOr("ValidationException", "RestoreRegion", "{}").body();
    third.ok(
        "RestoreRegion", "{'Region':'%s'}".formatted(listed.replaceAll(".* has (\\w+).*", "$1")));

    third.ok("RestoreRegion", "{'Region':'%s'}".formatted(first));

    assertThat(existing(third)).containsOnly(false);
  }

  private static String regionIn(String summary) {
    return summary.replaceAll(".* of region (\\w+).*", "$1");
  }

  @Test
  void backupThatWasDeletedJustBeforeTheLossStaysDeleted() throws IOException {
    loseRegion();
    archive.deleteAll("backups/");
    Calls calls = new Calls(start(2).region);

    assertThat(calls.ok("RestoreRegion", "{}").body()).contains("no longer in the archive: monday");
    assertThat(existing(calls)).containsExactly(true, false, true);
  }

  private static void removeReceipts(ZonedRegion region) throws IOException {
    StoredKeys.Range range = StoredKeys.all(SystemPartition.ID, StoredKeys.Kind.ITEM);
    for (ZonedNode node : region.nodes()) {
      try (Cursor items = node.machine().store().scan(range.from(), range.to(), false)) {
        while (items.next()) {
          if (SystemTable.key(BinaryItem.wrap(items.value())).startsWith("restored/")) {
            ScrubbedRegion.set(node, items.key(), null);
          }
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"restored/user/alice", "iam/user/alice", "table/one"})
  void interruptedRestoreCreatesOnlyWhatItHadNotCreated(String lastWrite) {
    loseRegion();
    Calls calls = new Calls(start(2).region);
    ZonedNode node = Objects.requireNonNull(calls.region.leader(SystemPartition.ID));
    byte[] last = StoredKeys.item(SystemPartition.ID, new AttributeValue.S(lastWrite), null);
    boolean[] isWritten = new boolean[1];
    node.machine().store().whenPut((key, _) -> isWritten[0] |= Arrays.equals(key, last));
    calls.send(node, "RestoreRegion", "{}", _ -> {});
    calls.await("the item is written", () -> isWritten[0]);
    node.machine().kill();
    List<Boolean> missing = existing(calls).stream().map(exists -> !exists).toList();
    deleteAll(calls);

    calls.ok("RestoreRegion", "{}");

    assertThat(existing(calls)).isEqualTo(missing);
    calls.awaitActive("two");
  }

  @Test
  void globalTableThatBecomesRegionalIsNamed() {
    World world = new World(new Simulator(1));
    ZonedRegion region = new ZonedRegion(world.simulator, 1);
    region.archiveAll(archive);
    Site lost = world.connect(region, new Calls(region));
    region.start();
    Site west = world.start("west", 1, 1, false);
    lost.pairWith(west);
    lost.calls.create(Site.TABLE);
    lost.addReplica(west);
    lost.calls.sleep(10 * SECOND);
    Calls calls = new Calls(start(2).region);

    for (String request : List.of("{'DryRun':true}", "{}", "{}")) {
      assertThat(calls.ok("RestoreRegion", request).body())
          .contains("become regional: global (had replicas in west)", "replicas add");
    }
  }
}
