package dev.evenkeel.simulation.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that TTL deletes the expired version from every region, and no other version.
@Tag("extended")
@ExtendWith(Silence.class)
class GlobalExpiryTest extends ThreeRegions {

  private static final int LIFETIME_SECONDS = 15;

  @Test
  void aWriteAfterTheExpiryTimeSurvivesTheExpiry() {
    putExpiring("k", "other");
    // The floor passes the expiry time while nothing is swept.
    sleep(LIFETIME_SECONDS + 5);
    world.drop(request -> isReplicate(request) && request.from().equals("west"));
    west.put("k", "written again");
    // The sweep comes later by any clock.
    sleep(10);
    east.enableExpiry();
    east.awaitValue("k", null);
    west.awaitValue("other", null);
    sleep(2);
    assertThat(west.get("k")).isEqualTo("written again");
    world.heal();
    east.awaitValue("k", "written again");
    awaitCollected(east, west);
    assertNoDamage();
  }

  @Test
  void aWriteWithTheSameTimeAsTheExpiredVersionSurvives() {
    east.enableExpiry();
    west.jumpClock(3_600 * SECOND_MICROS);
    west.put("k", "fast clock");
    east.addReplica(north);
    world.drop(request -> isReplicate(request) && request.from().equals("north"));
    // Both writes get the replaced version's time plus one.
    north.put("k", "wins the tie");
    put("k", east.seconds() - 60);
    sleep(10);
    world.heal();
    assertThat(north.get("k")).isEqualTo("wins the tie");
    east.awaitValue("k", "wins the tie");
  }

  @Test
  void aRenewalThatIsStillInFlightKeepsAnItemFromExpiring() {
    west.enableExpiry();
    putExpiring("k", "other");
    // The floor passes the versions, but not the expiry time.
    sleep(LIFETIME_SECONDS / 2);
    world.cut(east, west);
    west.put("k", "renewed");
    sleep(LIFETIME_SECONDS + 5);
    assertThat(east.get("k")).isEqualTo("expiring");
    world.heal();
    west.awaitValue("other", null);
    assertThat(List.of(east, west)).allSatisfy(site -> site.awaitValue("k", "renewed"));
    assertThat(records(east).body())
        .containsOnlyOnce("REMOVE")
        .containsOnlyOnce("dynamodb.amazonaws.com");
    assertThat(west.hits("expiry.item-deleted")).isZero();
  }

  @Test
  void anExpiryOutlastsASplitADroppedBacklogAndLateRequests() {
    List<World.Delivery> sent = world.record(ThreeRegions::isReplicate);
    putExpiring("k");
    List<World.Delivery> late = List.copyOf(sent);
    expireUnseenBy(west);
    east.calls.ok("SplitPartition", "{'TableName':'global','At':'80'}");
    world.sites().forEach(site -> site.passTime(25 * 3_600 * SECOND_MICROS));
    east.calls.await("the backlog is dropped", () -> east.hits("global.backlog-dropped") > 0);
    world.heal();
    west.awaitValue("k", null);
    awaitCollected(east, west);
    redeliver(late);
    assertThat(west.items()).isEqualTo(east.items()).containsOnlyKeys("old");
    assertNoDamage();
  }

  @Test
  void aLostCoordinatorsExpiryReachesAllSurvivors() {
    east.addReplica(north);
    putExpiring("k");
    north.awaitValue("k", "expiring");
    expireUnseenBy(north);
    west.awaitValue("k", null);
    world.isolate(east);
    west.removeLost(east);
    world.drop(_ -> false);
    north.awaitValue("k", null);
    awaitCollected(west, north);
    assertNoDamage();
  }

  @Test
  void anExpiredItemDoesNotReturnThroughAFill() {
    putExpiring("k");
    expireUnseenBy(west);
    east.startAdding(north);
    sleep(10);
    world.heal();
    north.calls.awaitActive(Site.TABLE);
    assertThat(north.items()).containsOnlyKeys("old");
    awaitCollected(east, west, north);
    assertThat(west.items()).isEqualTo(east.items()).containsOnlyKeys("old");
    assertNoDamage();
  }

  /// Expires the item `k` and runs a verification, while one region receives no writes.
  private void expireUnseenBy(Site site) {
    sleep(3);
    world.drop(request -> isReplicate(request) && request.to().region().equals(site.name()));
    east.enableExpiry();
    east.awaitValue("k", null);
    sleep(10);
    assertThat(site.get("k")).isEqualTo("expiring");
  }

  private void putExpiring(String... keys) {
    for (String key : keys) {
      put(key, east.seconds() + LIFETIME_SECONDS);
      west.awaitValue(key, "expiring");
    }
  }

  private void put(String key, long expiry) {
    east.calls.ok(
        "PutItem", "{" + Site.item(key, "expiring", ",'ttl':{'N':'" + expiry + "'}") + "}");
  }

  private void assertNoDamage() {
    assertThat(world.sites()).allMatch(site -> site.hits("global.damage-found") == 0);
  }
}
