package dev.evenkeel.simulation.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.RegionCopy;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedFork;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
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
    copy.forkIn(site.calls, ForkNotice.Way.PUT_BACK);
  }

  private static void putBackSnapshot(Site site, RegionCopy copy) {
    site.calls.stopRegion();
    copy.startAsSnapshotIn(site.calls.region);
    awaitServing(site);
  }

  /// Returns the keys of the unsent puts, and then those of the unsent deletions.
  private static List<List<String>> unsent(Site site) {
    ClientResponse page = site.calls.ok("ListUnsentWrites", Site.NAMED);
    Map<String, List<String>> keys =
        new TreeMap<>(Map.of("items", new ArrayList<>(), "deletions", new ArrayList<>()));
    while (true) {
      Map<String, AttributeValue> json = page.json();
      keys.forEach((name, list) ->
          Responses.objects(json.get(name))
              .forEach(key -> list.add(Responses.text(Responses.members(key.get("p")).get("S")))));
      String token = Calls.member(page, "nextToken");
      if (token.isEmpty()) {
        return List.of(keys.get("items").stream().sorted().toList(), keys.get("deletions"));
      }
      page =
          site.calls.ok(
              "ListUnsentWrites", "{'TableName':'global','NextToken':'%s'}".formatted(token));
    }
  }

  private Site cloneOf(Site original) {
    ZonedRegion region = original.calls.region.namesake();
    return world.connectOutbound(region, new Calls(region));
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
  void aRecoveredRegionRejoinsWithWhatOnlyItsLostNodesHad() {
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
    north.rejoin();
    put(north, "later", "new");
    north.awaitValue("deleted", null);
    for (Site site : List.of(north, west)) {
      expected.forEach(site::awaitValue);
      assertThat(site.items()).isEqualTo(expected);
    }
  }

  @Test
  void aForkedCloneIsRegionalAndChangesNothing() {
    start(west);
    long generation = generation();
    Site clone = cloneOf(west);
    copy(west).forkIn(clone.calls, ForkNotice.Way.CLONE);
    assertThat(clone.replicas()).isEmpty();
    clone.delete("kept");
    writeMore();
    clone.calls.delete(Site.TABLE);
    assertComplete(east, west);
    assertThat(generation()).isEqualTo(generation);
  }

  @Test
  void aSnapshotThatRunsBesideItsOriginalChangesNothing() {
    start(west);
    long generation = generation();
    Site clone = cloneOf(west);
    copy(west).startAsSnapshotIn(clone.calls.region);
    awaitServing(clone);
    clone.once("DeleteItem", "{" + Site.key("kept") + "}");
    assertThat(clone.once("DeleteTable", Site.NAMED).isOk()).isFalse();
    writeMore();
    assertComplete(east, west);
    assertThat(generation()).isEqualTo(generation);
  }

  @Test
  void aPeerStopsASnapshotWhoseWritesAreThenListed() {
    start(west);
    RegionCopy copy = copy(west);
    writeMore();
    world.isolate(west);
    west.calls.region.clockError(-HOUR_MICROS);
    putBackSnapshot(west, copy);
    west.put("after", "acknowledged");
    west.delete("kept");
    world.heal();

    SimulatedFork.runOnceStopped(west.calls, ForkNotice.Way.PUT_BACK);
    assertThat(unsent(west).getFirst()).contains("after");
    assertThat(unsent(west).getLast()).containsExactly("kept");
    west.calls.region.clockError(0);
    west.rejoin();
    assertComplete(east, west);

    putBack(west, copy);
    west.rejoin();
    assertComplete(east, west);
  }

  @Test
  void aSnapshotThatIsOnlyOneWriteOldIsStopped() {
    start(west);
    world.drop(request -> request.operation().equals("Exchange"));
    RegionCopy copy = copy(west);
    put(east, "new", "new");
    west.awaitValue("new", "new");
    sleep(1);
    world.isolate(west);
    putBackSnapshot(west, copy);
    world.heal();
    SimulatedFork.runOnceStopped(west.calls, ForkNotice.Way.PUT_BACK);
    west.rejoin();
    assertComplete(east, west);
  }

  @Test
  void aRejoinListsOnlyWhatWasNotSentAndKeepsTheLocalSettings() {
    start(west);
    west.calls.recovery(Site.TABLE, true);
    west.calls.ok("UpdateTable", "{'TableName':'global','DeletionProtectionEnabled':true}");
    world.isolate(west);
    List<String> keys = IntStream.range(100, 400).mapToObj(i -> "unsent " + i).toList();
    keys.forEach(key -> west.put(key, "new"));
    west.calls.stopRegion();
    new RegionCopy(west.calls.region).forkIn(west.calls, ForkNotice.Way.PUT_BACK);
    world.heal();

    assertThat(west.once("PutItem", "{" + Site.item("a", "b", "") + "}").body())
        .contains("replicas rejoin");
    assertThat(unsent(west)).containsExactly(keys, List.of());
    west.rejoin();
    assertComplete(east, west);
    assertThat(west.describe().body()).contains("\"DeletionProtectionEnabled\":true");
    assertThat(west.calls.ok("DescribeContinuousBackups", Site.NAMED).body())
        .doesNotContain("DISABLED");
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
    putBack(east, copy);

    for (int i = 0; i < 3; i++) {
      assertThat(east.once("UpdateTable", Site.replicaUpdate("Delete", west)).isOk()).isFalse();
      assertThat(west.once("DeleteTable", Site.NAMED).isOk()).isFalse();
      assertThat(west.once("RepairReplicas", "{'TableName':'global','From':'east'}").isOk())
          .isFalse();
      sleep(1);
    }
    awaitStatus(east, "OUTDATED");
    east.rejoin();
    assertComplete(east, west);
    east.removeReplica(west);
  }

  @Test
  void regionsThatAreBothPutBackEndWithThePromotedCopy() {
    start(west);
    RegionCopy earlier = copy(east);
    writeMore();
    RegionCopy later = copy(west);
    west.put("in neither copy", "lost");
    sleep(3);
    world.cut(east, west);
    putBack(east, earlier);
    putBack(west, later);
    world.heal();
    west.promote();
    put(west, "west", "after");
    east.rejoin();
    put(east, "east", "after");
    assertComplete(east, west);
  }

  @Test
  void whatAPromotedCopyLacksIsListed() {
    start(west);
    RegionCopy earlier = copy(east);
    writeMore();
    RegionCopy later = copy(west);
    world.cut(east, west);
    putBack(east, earlier);
    putBack(west, later);
    world.heal();
    east.promote();

    List<List<String>> unsent = unsent(west);
    assertThat(unsent.getFirst()).hasSize(31).contains("changed", "new 0", "new 1");
    assertThat(unsent.getLast()).containsExactlyInAnyOrder("from before", "deleted 1", "deleted 2");
  }

  @Test
  void twoRegionsRejoinAThirdThatWasUnreachable() {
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
    assertThat(
            west.calls
                .until(
                    "RejoinReplica",
                    Site.NAMED,
                    response -> response.body().contains("east: outdated"))
                .body())
        .contains("replicas promote");
    world.heal();
    assertThat(
            west.calls
                .until(
                    "PromoteReplica",
                    "{'TableName':'global','DryRun':true}",
                    response -> !response.isOk())
                .body())
        .contains("north is up to date");
    world.setUnreliable(true);
    List.of(west.startRejoining(), east.startRejoining()).forEach(Runnable::run);
    world.setUnreliable(false);

    assertComplete(east, west, north);
  }

  @Test
  void aReplicaIsNotDeletedBeforeItsUnsentWritesAreListed() {
    start(west);
    RegionCopy copy = copy(west);
    writeMore();
    putBack(west, copy);

    for (String request : List.of(Site.NAMED, "{'TableName':'global','Code':'0'}")) {
      ClientResponse response =
          west.calls.until(
              "RejoinReplica",
              request,
              each -> each.isOk() || each.body().contains("ValidationException"));
      assertThat(response.body()).contains("may have the only copy");
    }
    assertThat(west.get("deleted 1")).isEqualTo("old");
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
    east.rejoin();
    assertComplete(east, west, north);
  }

  @Test
  void aRegionThatWasRemovedSinceTheCopyKeepsItsItemsToItself() {
    start(west);
    RegionCopy copy = copy(west);
    writeMore();
    east.removeReplica(west);
    putBack(west, copy);

    west.calls.until(
        "RejoinReplica", Site.NAMED, response -> response.body().contains("east has removed"));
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
    west.rejoin();
    sleep(5);
    assertThat(west.items()).isEqualTo(expected);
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
  void restartsLostDisksAndANewPairingStopNothing() {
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
