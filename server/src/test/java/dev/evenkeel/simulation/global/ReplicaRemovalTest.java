package dev.evenkeel.simulation.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the planned and forced removal of replicas from a global table.
@Tag("extended")
@ExtendWith(Silence.class)
class ReplicaRemovalTest extends ThreeRegions {
  @Test
  void aLateRequestForAFormerReplicaDoesNotReachItsSuccessor() {
    List<World.Delivery> sent = world.record(ThreeRegions::isReplicate);
    east.put("k", "v");
    west.awaitValue("k", "v");
    List<World.Delivery> late = List.copyOf(sent);
    east.removeReplica(west);
    east.delete("k");
    world.drop(request -> request.operation().equals("Compare"));
    east.startAdding(west);
    sleep(3);
    redeliver(late);
    world.heal();
    west.calls.awaitActive(Site.TABLE);
    assertThat(west.items()).containsOnlyKeys("old");
  }

  @Test
  void survivorsAgreeOnALostRegionsLastWritesAndFenceIt() {
    east.addReplica(north);
    // No regular verification may bring the item to the other survivor.
    world.drop(request -> request.operation().equals("Compare"));
    world.cut(east, north);
    east.put("k", "reached one survivor");
    west.awaitValue("k", "reached one survivor");
    world.isolate(east);
    List<World.Delivery> late =
        world.record(request -> isReplicate(request) && request.from().equals("east"));
    east.put("unsent", "v");
    sleep(5);
    west.removeLost(east);
    sleep(10);
    world.drop(_ -> false);
    north.awaitValue("k", "reached one survivor");
    redeliver(List.copyOf(late));
    world.heal();
    east.calls.until(
        "PutItem",
        "{" + Site.item("k", "late", "") + "}",
        response -> response.body().contains("has been removed"));
    assertThat(east.get("unsent")).isEqualTo("v");
    assertThat(west.items()).isEqualTo(north.items()).containsOnlyKeys("old", "k");
    assertThat(west.hits("global.damage-found") + north.hits("global.damage-found")).isZero();
    east.calls.delete(Site.TABLE);
    west.addReplica(east);
    assertThat(east.items()).isEqualTo(west.items());
  }

  @Test
  void aPlannedRemovalWaitsForTheLastWrites() {
    world.drop(ThreeRegions::isReplicate);
    west.put("k", "last");
    west.calls.ok("DeleteTable", Site.NAMED);
    sleep(10);
    assertThat(Calls.member(west.describe(), "TableStatus")).isEqualTo("DELETING");
    world.heal();
    west.awaitGone();
    east.awaitReplicas(west, false);
    assertThat(east.get("k")).isEqualTo("last");
    assertThat(east.describe().body()).doesNotContain("GlobalTableVersion");
    assertThat(east.versionRecords()).isEmpty();
  }

  @Test
  void aRegionLostDuringItsPlannedRemovalReturnsWithItsUnsentWrites() {
    world.drop(ThreeRegions::isReplicate);
    west.put("k", "unsent");
    west.calls.ok("DeleteTable", Site.NAMED);
    sleep(5);
    world.isolate(west);
    east.removeLost(west);
    world.heal();
    sleep(10);

    assertThat(Calls.member(west.describe(), "TableStatus")).isEqualTo("ACTIVE");
    assertThat(west.items()).containsOnlyKeys("old", "k");
    assertThat(west.once("PutItem", "{" + Site.item("k", "late", "") + "}").body())
        .contains("has been removed");
    west.calls.delete(Site.TABLE);
    assertThat(east.items()).containsOnlyKeys("old");
  }

  @Test
  void anUnfilledReplicaThatIsTheLastCopyKeepsItsItems() {
    loseAllOthersDuringAFill();
    assertThat(north.items()).containsOnlyKeys("k");
    assertThat(north.once("PutItem", "{" + Site.item("k", "late", "") + "}").body())
        .contains("has been removed");

    north.calls.ok("UpdateTable", "{'TableName':'global','DisassociationProtectionEnabled':false}");
    north.calls.ok(
        "UpdateTable",
        "{'TableName':'global','ReplicaUpdates':[{'Disassociate':{'RegionName':'north','DisassociationMode':'WAIT_FOR_REPLICATION'}}]}");
    north.put("new", "regional");
    assertThat(north.items()).containsOnlyKeys("k", "new");
  }

  @Test
  void completeReplicasThatReturnContinueWithoutTheUnfilledOne() {
    loseAllOthersDuringAFill();
    world.heal();
    east.awaitReplicas(north, false);
    east.put("new", "v");
    west.awaitValue("new", "v");
    sleep(10);
    assertThat(west.items()).containsOnlyKeys("old", "k", "new");
    assertThat(north.items()).containsOnlyKeys("k");
  }

  /// Leaves the north with the item `k`, but without the item `old`.
  private void loseAllOthersDuringAFill() {
    world.drop(request -> request.operation().equals("Compare"));
    east.startAdding(north);
    sleep(5);
    east.put("k", "v");
    sleep(2);
    world.isolate(north);
    String request = "{'TableName':'global','Regions':['east','west']}";
    String response = north.calls.ok("RemoveLostReplicas", request).body();
    sleep(5);
    assertThat(north.calls.ok("ListTables", "{}").body()).contains(Site.TABLE);
    assertThat(response).contains("\"incomplete\":true");
  }

  @Test
  void aDisassociatedReplicaKeepsItsItemsAndStopsReplicating() {
    String request =
        "{'TableName':'global','ReplicaUpdates':[{'Disassociate':{'RegionName':'east','DisassociationMode':'WAIT_FOR_REPLICATION'}}]}";
    assertThat(east.once("UpdateTable", request).body()).contains("currently protected");
    east.calls.ok("UpdateTable", "{'TableName':'global','DisassociationProtectionEnabled':false}");
    east.calls.ok("UpdateTable", request);
    east.awaitReplicas(west, false);
    west.awaitReplicas(east, false);
    east.put("k", "regional");
    sleep(2);
    assertThat(east.items()).containsOnlyKeys("old", "k");
    assertThat(west.items()).containsOnlyKeys("old");
    assertThat(east.once("UpdateTable", Site.replicaUpdate("Create", west)).body())
        .contains("already existed as tables");
  }

  @Test
  void aClockThatWasAheadDoesNotHideTheWritesAtRisk() {
    sleep(5);
    east.jumpClock(7_200 * SECOND_MICROS);
    sleep(5);
    east.jumpClock(-7_200 * SECOND_MICROS);
    sleep(5);

    assertThat(west.calls.ok("DescribeReplicas", Site.NAMED).body())
        .contains("\"receivedUpTo\":\"\"");
  }
}
