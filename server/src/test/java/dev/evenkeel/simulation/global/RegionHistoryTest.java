package dev.evenkeel.simulation.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.RegionCopy;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests global tables with regions that run on copies of their data directories.
@ExtendWith(Silence.class)
@Tag("extended")
class RegionHistoryTest {
  private static final long HOUR_MICROS = 3_600_000_000L;

  private final World world = new World(new Simulator(1));
  private final Site east = connect("east", 1);
  private final Site west = connect("west", 1);

  /// What the clients have written last.
  private final Map<String, String> expected = new TreeMap<>();

  private Site connect(String name, int nodes) {
    ZonedRegion region =
        new ZonedRegion(name, world.simulator, nodes, ZonedRegion.LOG, new Telemetry());
    region.partitions(2);
    region.clockError(0);
    return world.connect(region, new Calls(region));
  }

  /// Starts all regions, and creates the table in the east, which coordinates it.
  private void start(Site... others) {
    world.sites().forEach(site -> site.calls.region.start());
    world.sites().forEach(RegionHistoryTest::awaitServing);
    world.pairAll();
    east.calls.create(Site.TABLE);
    put(east, "from before", "old");
    List.of(others).forEach(east::addReplica);
    List.of("kept", "changed", "deleted 1").forEach(key -> put(east, key, "old"));
    put(west, "deleted 2", "old");
    sleep(2);
  }

  private static void awaitServing(Site site) {
    site.calls.await(site + " serves", site.calls.region::serves);
  }

  private void sleep(int seconds) {
    east.calls.sleep(seconds * Calls.SECOND);
  }

  private void put(Site site, String key, String value) {
    site.put(key, value);
    expected.put(key, value);
  }

  private void delete(Site site, String key) {
    site.delete(key);
    expected.remove(key);
  }

  private static RegionCopy copy(Site site) {
    site.calls.stopRegion();
    RegionCopy copy = new RegionCopy(site.calls.region);
    site.calls.startRegion();
    return copy;
  }

  private static void putBack(Site site, RegionCopy copy) {
    site.calls.stopRegion();
    copy.startIn(site.calls.region);
    awaitServing(site);
  }

  private Site startClone(Site original, RegionCopy copy) {
    ZonedRegion region = original.calls.region.namesake();
    region.archiveAll(original.calls.region.archive());
    Site clone = world.connectOutbound(region, new Calls(region));
    copy.startIn(region);
    awaitServing(clone);
    return clone;
  }

  /// Changes items in both regions, and waits until the first tombstones are gone.
  private void writeMore() {
    for (int i = 0; i < 30; i++) {
      put(i % 2 == 0 ? east : west, "new " + i, "new");
    }
    put(west, "changed", "new");
    delete(west, "from before");
    delete(west, "deleted 1");
    sleep(8);
    delete(east, "deleted 2");
    sleep(3);
  }

  private static String awaitStatus(Site site, String text) {
    return site.calls
        .until("DescribeReplicas", Site.NAMED, response -> response.body().contains(text))
        .body();
  }

  private void assertComplete(Site... sites) {
    for (Site site : sites) {
      site.calls.until(
          "Scan",
          "{'TableName':'global','ConsistentRead':true}",
          response -> response.isOk() && Site.items(response).equals(expected));
    }
    sleep(4);
    for (Site site : sites) {
      site.calls.awaitActive(Site.TABLE);
    }
    assertThat(sites[0].verify().body()).contains("\"findings\":[]").doesNotContain("put back");
    for (Site site : sites) {
      assertThat(site.items()).isEqualTo(expected);
    }
  }

  private long generation() {
    return Objects.requireNonNull(east.table().global()).definition().generation();
  }

  @Test
  void recoveredRegionIsRefilledWithWhatOnlyItsLostNodesHad() {
    Site north = connect("north", 3);
    List<ZonedNode> nodes = List.copyOf(north.calls.region.nodes());
    world.sites().forEach(site -> site.calls.startRegion());
    world.pairAll();
    north.calls.create(Site.TABLE);
    put(north, "deleted", "old");
    sleep(1);
    north.addReplica(west);
    nodes.getFirst().stop();
    put(north, "own", "new");
    put(west, "received", "new");
    delete(north, "deleted");
    sleep(5);
    nodes.forEach(ZonedNode::stop);
    SimulatedRecovery recovery = new SimulatedRecovery(north.calls, nodes.subList(0, 1));
    recovery.confirm(null);
    recovery.startSurvivors();
    recovery.bringBack(nodes.subList(1, 3));
    put(north, "later", "new");
    north.awaitValue("deleted", null);
    for (Site site : List.of(north, west)) {
      expected.forEach(site::awaitValue);
      assertThat(site.items()).isEqualTo(expected);
    }
  }

  @Test
  void aCloneChangesNothingAndCanBecomeRegional() {
    start(west);
    long generation = generation();
    Site clone = startClone(west, copy(west));
    clone.delete("kept");
    clone.put("test", "clone");
    assertThat(clone.once("DeleteTable", Site.NAMED).body()).contains("as a clone");
    awaitStatus(clone, "rejects this cluster as a clone");
    writeMore();
    clone.removeLost(east);
    clone.calls.awaitActive(Site.TABLE);
    assertThat(clone.get("test")).isEqualTo("clone");
    clone.calls.delete(Site.TABLE);

    assertComplete(east, west);
    assertThat(generation()).isEqualTo(generation);
  }

  @Test
  void aCloneThatStartsFirstOnTheSameArchiveChangesNothing() {
    east.calls.region.archiveAll(new MemoryObjectStore());
    start(west);
    long generation = generation();
    east.calls.stopRegion();
    Site clone = startClone(east, new RegionCopy(east.calls.region));
    clone.delete("kept");
    assertThat(clone.once("DeleteTable", Site.NAMED).isOk()).isFalse();
    sleep(3);
    east.calls.startRegion();
    writeMore();

    assertComplete(east, west);
    assertThat(generation()).isEqualTo(generation);
  }

  @Test
  void aRegionThatIsPutBackIsRefilledAndKeepsItsNewWrites() {
    start(west);
    RegionCopy copy = copy(west);
    writeMore();
    world.isolate(west);
    putBack(west, copy);
    put(west, "after", "acknowledged");
    delete(west, "new 3");
    sleep(3);
    world.heal();
    assertComplete(east, west);

    putBack(west, copy);
    assertComplete(east, west);
  }

  @Test
  void aRegionIsRefilledEachTimeThatItsCloneHasTakenItsPlace() {
    start(west);
    Site clone = startClone(west, copy(west));
    for (int i = 0; i < 2; i++) {
      // A floor that has risen would reveal the other history.
      world.drop(request -> request.operation().equals("Exchange"));
      sleep(1);
      world.route(clone);
      put(east, "missed " + i, "new");
      clone.awaitValue("missed " + i, "new");
      sleep(1);
      world.route(west);
      world.heal();
      assertComplete(east, west);
    }
  }

  @Test
  void aCopyThatIsOnlyOneWriteOldIsRefilled() {
    start(west);
    world.drop(request -> request.operation().equals("Exchange"));
    RegionCopy copy = copy(west);
    put(east, "new", "new");
    west.awaitValue("new", "new");
    sleep(1);
    world.isolate(west);
    putBack(west, copy);
    world.heal();
    // The floor must not pass the write before a pass has sent it again.
    world.drop(request -> request.operation().equals("Compare"));
    sleep(8);
    world.heal();

    assertComplete(east, west);
  }

  @Test
  void aCoordinatorThatIsPutBackExpiresNothingAndCannotRemoveTheCompleteReplica() {
    start(west);
    east.enableExpiry();
    String expiry = ",'ttl':{'N':'%d'}".formatted(east.seconds() + 10);
    east.calls.ok("PutItem", "{" + Site.item("renewed", "old", expiry) + "}");
    RegionCopy copy = copy(east);
    put(east, "renewed", "new");
    writeMore();
    world.drop(request -> request.operation().equals("Compare"));
    putBack(east, copy);
    for (int i = 0; i < 3; i++) {
      assertThat(east.once("UpdateTable", Site.replicaUpdate("Delete", west)).isOk()).isFalse();
      assertThat(west.once("DeleteTable", Site.NAMED).isOk()).isFalse();
      assertThat(west.once("RepairReplicas", "{'TableName':'global','From':'east'}").isOk())
          .isFalse();
      sleep(1);
    }
    assertThat(awaitStatus(east, "east was put back")).doesNotContain("lagMillis");
    world.heal();

    assertComplete(east, west);
    east.removeReplica(west);
  }

  @Test
  void regionsThatAreBothPutBackEndWithTheLaterCopy() {
    start(west);
    RegionCopy earlier = copy(east);
    writeMore();
    RegionCopy later = copy(west);
    west.put("in neither copy", "lost");
    sleep(3);
    world.cut(east, west);
    putBack(east, earlier);
    putBack(west, later);
    put(east, "east", "after");
    put(west, "west", "after");
    world.heal();

    assertComplete(east, west);
  }

  @Test
  void twoRegionsAreRefilledFromAThirdThatWasUnreachable() {
    Site north = connect("north", 1);
    start(west, north);
    east.calls.stopRegion();
    RegionCopy ofWest = copy(west);
    RegionCopy ofEast = copy(east);
    writeMore();
    world.sites().forEach(world::isolate);
    putBack(east, ofEast);
    putBack(west, ofWest);
    world.heal();
    world.isolate(north);
    put(west, "after", "acknowledged");
    sleep(5);
    world.heal();
    world.setUnreliable(true);
    sleep(10);
    world.setUnreliable(false);

    assertComplete(east, west, north);
  }

  @Test
  void aCoordinatorThatIsPutBackLearnsOfANewReplica() {
    Site north = connect("north", 1);
    start(west);
    RegionCopy copy = copy(east);
    east.addReplica(north);
    put(north, "north", "new");
    writeMore();
    putBack(east, copy);

    assertComplete(east, west, north);
  }

  @Test
  void aRegionThatWasRemovedSinceTheCopyKeepsItsItemsToItself() {
    start(west);
    RegionCopy copy = copy(west);
    writeMore();
    east.removeReplica(west);
    putBack(west, copy);

    awaitStatus(west, "REMOVED");
    assertThat(west.get("deleted 1")).isEqualTo("old");
    assertThat(east.items()).isEqualTo(expected);
  }

  @Test
  void aRemovalIsCancelledIfTheRemainingRegionIsPutBack() {
    start(west);
    RegionCopy copy = copy(west);
    writeMore();
    world.drop(ThreeRegions::isReplicate);
    put(east, "unsent", "new");
    east.calls.ok("DeleteTable", Site.NAMED);
    world.cut(east, west);
    putBack(west, copy);
    sleep(5);
    world.heal();

    assertComplete(east, west);
  }

  @Test
  void aDrainedReplicaIsKeptIfTheRemainingRegionIsPutBack() {
    start(west);
    RegionCopy copy = copy(west);
    writeMore();
    long generation = generation();
    world.drop(_ -> generation() > generation);
    east.calls.ok("DeleteTable", Site.NAMED);
    sleep(15);
    putBack(west, copy);
    world.heal();
    sleep(5);

    awaitStatus(east, "REMOVED");
    assertThat(east.items()).isEqualTo(expected);
  }

  @Test
  void aWriteWithASlowClockIsReportedInsteadOfDeleted() {
    start(west);
    RegionCopy copy = copy(west);
    writeMore();
    world.isolate(west);
    west.calls.region.clockError(-HOUR_MICROS);
    putBack(west, copy);
    put(west, "slow", "acknowledged");
    world.heal();

    awaitStatus(east, "slow");
    west.calls.until(
        "RepairReplicas", "{'TableName':'global','From':'west'}", ClientResponse::isOk);
    assertComplete(east, west);
  }

  @Test
  void aWriteThatIsNewerThanTheCopyLosesToATombstoneBelowTheFloor() {
    start(west);
    RegionCopy copy = copy(east);
    sleep(5);
    // A pass collects tombstones after it has compared their page.
    world.drop(request -> request.from().equals("west") && request.operation().equals("Compare"));
    sleep(1);
    delete(west, "kept");
    sleep(2);
    Runnable reconnect = world.isolate(east);
    east.calls.region.clockError(-HOUR_MICROS);
    putBack(east, copy);
    east.put("kept", "older than the deletion");
    assertThat(west.hasTombstones()).isTrue();
    reconnect.run();

    east.calls.until(
        "Scan", Site.NAMED, response -> response.isOk() && !response.body().contains("kept"));
    world.heal();
    assertComplete(east, west);
  }

  @Test
  void restartsLostDisksAndANewPairingFenceNothing() {
    Site north = connect("north", 3);
    start(west, north);
    long generation = generation();
    north.calls.stopRegion();
    north.calls.startRegion();
    put(north, "restarted", "new");
    north.calls.region.machines().forEach(SimulatedNode::kill);
    put(north, "crashed", "new");
    north.calls.anyProcess().loseDisk();
    north.pairWith(east);
    put(north, "paired", "new");

    assertComplete(east, west, north);
    assertThat(generation()).isEqualTo(generation);
  }

  @Test
  void oneRepairRewritesEveryDamagedItem() {
    start(west);
    IntStream.range(0, 250).forEach(i -> put(east, "k" + i, "right"));
    sleep(4);
    IntStream.range(0, 250).forEach(i -> west.damage("k" + i, i % 2 == 0 ? null : "wrong"));
    west.damage("revived", "wrong");

    assertThat(
            west.calls
                .ok("RepairReplicas", "{'TableName':'global','From':'east'}")
                .integer("rewritten"))
        .isEqualTo(251);
    assertComplete(east, west);
  }
}
