package dev.evenkeel.simulation.global;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.service.globaltable.peer.PeerCodec;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.MonitoringKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests each rule of global tables with a history that would break it.
@Tag("extended")
@ExtendWith(Silence.class)
class GlobalTableRulesTest extends ThreeRegions {
  @Test
  void theLastWriterWinsEvenIfItsWriteChangesNothing() {
    world.cut(east, west);
    east.put("old", "earlier");
    east.put("absent", "earlier");
    west.jumpClock(10 * SECOND_MICROS);
    west.put("old", "original");
    west.delete("absent");
    world.heal();
    east.awaitValue("old", "original");
    east.awaitValue("absent", null);
  }

  @Test
  void aWriteBeatsTheValueThatItReplacesDespiteASlowClock() {
    west.jumpClock(3_600 * SECOND_MICROS);
    west.put("k", "fast clock");
    east.awaitValue("k", "fast clock");
    east.put("k", "slow clock");
    west.awaitValue("k", "slow clock");
    assertThat(east.get("k")).isEqualTo("slow clock");
  }

  @Test
  void aNewReplicaWithASlowClockWritesAboveEveryFloor() {
    sleep(3);
    north.jumpClock(-3_600 * SECOND_MICROS);
    east.addReplica(north);
    north.put("k", "slow clock");
    east.awaitValue("k", "slow clock");
    west.awaitValue("k", "slow clock");
  }

  @Test
  void anUnreachableReplicaIsNeverReportedWithoutLag() {
    world.cut(east, west);

    assertThat(
            east.calls
                .until(
                    "DescribeReplicas",
                    Site.NAMED,
                    response -> response.body().contains("no response"))
                .body())
        .containsPattern("\"lagMillis\":[1-9]");
  }

  @Test
  void aRegionDoesNotSendBackWhatItHasReceived() {
    List<World.Delivery> echoes =
        world.record(request -> isReplicate(request) && request.from().equals("west"));

    east.put("k", "v");
    west.awaitValue("k", "v");
    sleep(1);
    assertThat(echoes).isEmpty();
  }

  @Test
  void aReplicatedWriteWaitsForATransactionThatHasCheckedTheItem() {
    east.jumpClock(60 * SECOND_MICROS);
    west.calls.create("other");
    // The replicated write meets the lock only in some rounds.
    for (int round = 0; round < 60; round++) {
      String key = "k" + round;
      west.put(key, "checked");
      east.awaitValue(key, "checked");
      east.calls.send(
          east.calls.anyProcess(),
          "PutItem",
          "{" + Site.item(key, "replicated", "") + "}",
          _ -> {});
      west.calls.until(
          "TransactWriteItems",
          """
          {'TransactItems':[{'Put':{'TableName':'other','Item':{'p':{'S':'p'}}}},
           {'Update':{%s,'UpdateExpression':'SET seen = v','ConditionExpression':'v = :v',
            'ExpressionAttributeValues':{':v':{'S':'checked'}}}}]}\
          """
              .formatted(Site.key(key)),
          response -> response.body().contains("ConditionalCheckFailed"));
      assertThat(
              west.calls
                  .ok("GetItem", "{" + Site.key(key) + ",'ConsistentRead':true}")
                  .string("seen"))
          .isNull();
    }
  }

  @Test
  void aLateRequestDoesNotReviveAnItemWhoseTombstoneIsGone() {
    List<World.Delivery> sent = world.record(ThreeRegions::isReplicate);
    east.put("k", "v");
    west.awaitValue("k", "v");
    List<World.Delivery> late = List.copyOf(sent);
    west.delete("k");
    awaitCollected(east, west);
    redeliver(late);
    assertThat(west.get("k")).isNull();
  }

  @Test
  void tombstonesStayWhileARegionIsAway() {
    east.addReplica(north);
    world.isolate(north);
    east.delete("old");
    sleep(1);
    east.calls.ok("VerifyReplicas", Site.NAMED);
    sleep(10);
    assertThat(List.of(east, west)).allMatch(Site::hasTombstones);
    assertThat(east.calls.ok("DescribeReplicas", Site.NAMED).body())
        .contains("no response from north");
    world.heal();
    north.awaitValue("old", null);
    awaitCollected(east, west, north);
  }

  @Test
  void aSplitParentsWritesAreSentAndHoldBackTheFloor() {
    // There is no floor until every region has confirmed a time.
    sleep(3);
    // West keeps confirming its own writes, so only east holds back the floor.
    world.drop(request -> isReplicate(request) && request.from().equals("east"));
    IntStream.range(0, 12).forEach(key -> east.put("k" + key, "v"));
    east.calls.ok("SplitPartition", "{'TableName':'global','At':'80'}");
    east.calls.ok("SplitPartition", "{'TableName':'global','At':'40'}");
    sleep(10);
    world.heal();
    IntStream.range(0, 12).forEach(key -> west.awaitValue("k" + key, "v"));
    assertThat(east.hits("global.parent-read")).isPositive();
  }

  @Test
  void droppingASplitParentKeepsTheVersionsOfItsChildren() {
    east.put("k", "v");
    west.awaitValue("k", "v");
    east.calls.ok("SplitPartition", "{'TableName':'global','At':'80'}");
    sleep(3);
    world.sites().forEach(site -> site.passTime(25 * 3_600 * SECOND_MICROS));
    east.calls.await(
        "the parent is dropped", () -> east.table().schema().partitioning().retained().isEmpty());
    sleep(10);
    assertThat(east.versionRecords()).hasSize(1);
    assertThat(west.hits("global.damage-found")).isZero();
  }

  @Test
  void aBacklogThatTheStreamHasDroppedIsSentByAPass() {
    sleep(2);
    world.cut(east, west);
    east.put("k", "v");
    east.delete("old");
    east.passTime(25 * 3_600 * SECOND_MICROS);
    west.passTime(25 * 3_600 * SECOND_MICROS);
    sleep(15);
    world.heal();
    world.drop(request -> request.operation().equals("Compare"));
    sleep(10);
    world.heal();
    west.awaitValue("k", "v");
    west.awaitValue("old", null);
    assertThat(east.hits("global.backlog-dropped")).isPositive();
  }

  @Test
  void aPassWaitsUntilEveryRegionKnowsTheNewReplica() {
    world.drop(request ->
        request.operation().equals("Exchange") && involves(request, "west") && listsNorth(request));
    List<World.Delivery> pages =
        world.record(request ->
            request.to().region().equals("north") && request.operation().equals("Compare"));
    east.startAdding(north);
    world.cut(east, west);
    sleep(10);
    assertThat(pages).isEmpty();
    assertThat(north.once("GetItem", "{" + Site.key("old") + "}").error())
        .isEqualTo("ResourceNotFoundException");
    assertThat(Calls.member(north.describe(), "TableStatus")).isEqualTo("CREATING");
    world.heal();
    north.awaitValue("old", "original");
  }

  private static boolean involves(World.Delivery request, String region) {
    return request.from().equals(region) || request.to().region().equals(region);
  }

  private static boolean listsNorth(World.Delivery request) {
    return new String(request.body(), UTF_8).contains("north");
  }

  @Test
  void verificationNamesAlteredRemovedAndRevivedItemsAndARepairFixesThem() {
    List.of("altered", "removed").forEach(key -> east.put(key, "right"));
    west.awaitValue("removed", "right");
    sleep(4);
    west.damage("altered", "wrong");
    west.damage("removed", null);
    west.damage("revived", "wrong");
    assertThat(east.verify().body())
        .contains(
            "\"kind\":\"different\",\"region\":\"west\",\"comparedWith\":\"east\",\"key\":{\"p\":{\"S\":\"altered\"}}")
        .contains(
            "\"kind\":\"missing\",\"region\":\"west\",\"comparedWith\":\"east\",\"key\":{\"p\":{\"S\":\"removed\"}}")
        .contains(
            "\"kind\":\"missing\",\"region\":\"east\",\"comparedWith\":\"west\",\"key\":{\"p\":{\"S\":\"revived\"}}");
    assertThat(MonitoringKey.call(east.calls.region, "DescribeReplicas", Site.NAMED))
        .contains("\"key\":{}")
        .doesNotContain("altered", "revived");
    east.calls.until("ListAlarms", "{}", response -> response.body().contains("ReplicaDamage"));
    Map<String, String> damaged = west.items();
    assertThat(west.calls.ok("RepairReplicas", Site.NAMED).integer("damaged")).isEqualTo(3);
    assertThat(west.items()).as("counting changes nothing").isEqualTo(damaged);
    assertThat(east.items())
        .as("damage does not spread")
        .containsOnlyKeys("old", "altered", "removed")
        .doesNotContainValue("wrong");
    assertThat(
            west.calls
                .ok("RepairReplicas", "{'TableName':'global','From':'east'}")
                .integer("rewritten"))
        .isEqualTo(3);
    west.awaitValue("revived", null);
    assertThat(east.verify().body()).contains("\"findings\":[]");
    assertThat(west.items()).isEqualTo(east.items());
  }

  @Test
  void aPassOverwritesAnOutdatedItemAndReportsIt() {
    east.put("old", "new");
    west.awaitValue("old", "new");
    sleep(4);
    west.damage("old", "original");
    west.write(
        StoredKeys.version(StoredKeys.item(west.table().id(), new AttributeValue.S("old"), null)),
        null);
    assertThat(east.verify().body()).contains("\"kind\":\"outdated\",\"region\":\"west\"");
    assertThat(west.get("old")).isEqualTo("new");
  }

  @Test
  void eachStreamShowsTheChangesOfAllRegionsAndNoUnchangedWrite() {
    east.addIndex();
    west.calls.awaitActive(Site.TABLE);
    west.put("k", "one");
    east.awaitValue("k", "one");
    east.put("k", "one");
    east.delete("absent");
    east.put("k", "two");
    assertThat(Calls.members(records(east), "eventName")).containsExactly("INSERT", "MODIFY");
    for (Site site : List.of(east, west)) {
      site.calls.until(
          "Scan",
          "{'TableName':'global','IndexName':'byValue'}",
          response ->
              response.isOk()
                  && Site.items(response).equals(Map.of("old", "original", "k", "two")));
    }
  }

  @Test
  void itemsOfTheMaximumSizeAreReplicatedAndFilled() {
    String large = "x".repeat(Limits.ITEM_BYTES_MAX - 10);
    List<String> keys = IntStream.range(0, 14).mapToObj(key -> "k" + key).toList();
    keys.forEach(key -> east.put(key, large));
    east.addReplica(north);
    keys.forEach(key -> north.awaitValue(key, large));
    // One small batch replaces more than fits in a log entry.
    String deletions =
        keys.stream()
            .map("{'DeleteRequest':{'Key':{'p':{'S':'%s'}}}}"::formatted)
            .collect(Collectors.joining(","));
    assertThat(
            east.calls
                .ok("BatchWriteItem", "{'RequestItems':{'global':[" + deletions + "]}}")
                .body())
        .doesNotContain("DeleteRequest");
    keys.forEach(key -> north.awaitValue(key, null));
  }

  @Test
  void sharedSettingsReachAllRegionsAndRegionalOnesStay() {
    west.calls.ok(
        "UpdateTable",
        "{'TableName':'global','BillingMode':'PROVISIONED','ProvisionedThroughput':{'ReadCapacityUnits':7,'WriteCapacityUnits':9}}");
    east.calls.until(
        "DescribeTable",
        Site.NAMED,
        response -> response.body().contains("\"ReadCapacityUnits\":7,\"WriteCapacityUnits\":9"));
    east.calls.ok(
        "UpdateTable",
        "{'TableName':'global','ReplicaUpdates':[{'Update':{'RegionName':'west','ProvisionedThroughputOverride':{'ReadCapacityUnits':20}}}]}");
    west.calls.until(
        "DescribeTable",
        Site.NAMED,
        response -> response.body().contains("\"ReadCapacityUnits\":20,\"WriteCapacityUnits\":9"));
    east.calls.awaitActive(Site.TABLE);
    assertThat(east.describe().body())
        .contains(
            "\"ProvisionedThroughputOverride\":{\"ReadCapacityUnits\":20}",
            "\"ReadCapacityUnits\":7");
    assertThat(east.once("UpdateTable", Site.replicaUpdate("Create", north)).body())
        .contains("Pay-Per-Request or AutoScaled");
    east.calls.ok(
        "UpdateTableReplicaAutoScaling",
        """
        {'TableName':'global','ProvisionedWriteCapacityAutoScalingUpdate':{'MinimumUnits':5,'MaximumUnits':50,
         'ScalingPolicyUpdate':{'TargetTrackingScalingPolicyConfiguration':{'TargetValue':60}}}}\
        """);
    west.addReplica(north);
    assertThat(
            north
                .calls
                .ok("DescribeTableReplicaAutoScaling", Site.NAMED)
                .body()
                .split("\"MaximumUnits\":50", -1))
        .hasSize(4);
    north.calls.ok("UpdateTable", "{'TableName':'global','DeletionProtectionEnabled':true}");
    east.calls.awaitActive(Site.TABLE);
    assertThat(east.describe().body()).contains("\"DeletionProtectionEnabled\":false");
    assertThat(east.once("UpdateTable", Site.replicaUpdate("Delete", north)).body())
        .contains("protected against deletion");
    world.isolate(north);
    assertThat(
            east.once(
                    "UpdateTable",
                    "{'TableName':'global','TableClass':'STANDARD_INFREQUENT_ACCESS'}")
                .body())
        .contains("north is unreachable");
  }

  @Test
  void invalidUpdatesGetTheErrorsOfAws() {
    Map.of(
            "'ReplicaUpdates':[{'Create':{'RegionName':'north'}}],'TableClass':'STANDARD'",
            "Replica modification must be the only operation in the request",
            "'ReplicaUpdates':[{'Create':{'RegionName':'north'}},{'Delete':{'RegionName':'west'}}]",
            "more than one create or delete replica actions not allowed",
            "'ReplicaUpdates':[{'Delete':{'RegionName':'east'}}]",
            "Cannot add or delete the local region",
            "'ReplicaUpdates':[{'Create':{'RegionName':'west'}}]",
            "already exist",
            "'ReplicaUpdates':[{'Update':{'RegionName':'west'}}]",
            "no actions specified",
            "'ReplicaUpdates':[{'Create':{'RegionName':'south'}}]",
            "south is not paired",
            "'ReplicaUpdates':[{'Create':{'RegionName':'north'}}],'MultiRegionConsistency':'STRONG'",
            "strong consistency) is not supported",
            "'StreamSpecification':{'StreamEnabled':false}",
            "Disabling Stream is not allowed for a Global Table replica.")
        .forEach((members, message) ->
            assertThat(east.once("UpdateTable", "{'TableName':'global'," + members + "}").body())
                .contains("ValidationException", message));
  }

  @Test
  void aTokenPairsOneRegionAndARemovedKeyOpensNothing() {
    String token = east.invite();
    String request = "{'Url':'https://%s','Token':'" + token + "'}";
    assertThat(north.once("AddPeer", request.formatted("north")).isOk()).isTrue();
    assertThat(north.once("AddPeer", request.formatted("north")).isOk()).as("a retry").isTrue();
    assertThat(west.once("AddPeer", request.formatted("west")).body())
        .contains("already been used");
    assertThat(east.once("RemovePeer", "{'Region':'west'}").body())
        .contains("has a replica in west");
    east.calls.ok("RemovePeer", "{'Region':'north'}");
    assertThat(north.once("AddPeer", request.formatted("north")).isOk())
        .as("a token of a removed peer")
        .isFalse();
    assertThat(north.calls.ok("ListPeers", "{}").body()).contains("no response from east");
    assertThat(east.once("InvitePeer", "{'Url':'http://example.com'}").body())
        .contains("works only on loopback");
  }

  @Test
  void malformedRequestsOfAPeerAreRejectedWithoutHarm() {
    List<World.Delivery> recorded = world.record(request -> request.to().region().equals("west"));
    east.put("k", "v");
    east.verify();
    List<World.Delivery> samples =
        List.copyOf(
            recorded.stream()
                .collect(
                    Collectors.toMap(
                        World.Delivery::operation, each -> each, (first, _) -> first, TreeMap::new))
                .values());
    RandomGenerator random = world.simulator.stream("mutations");
    List<PeerMessage> responses = new ArrayList<>();
    // A changed definition can be valid, and a paired region is trusted with those.
    for (World.Delivery sample :
        samples.stream().filter(each -> !each.operation().equals("Exchange")).toList()) {
      for (int i = 0; i < 300; i++) {
        byte[] body =
            Arrays.copyOf(
                sample.body(),
                sample.body().length - (i % 10 == 0 ? random.nextInt(sample.body().length) : 0));
        body[random.nextInt(body.length)] = (byte) random.nextInt();
        world.deliver(
            new World.Delivery("east", sample.to(), sample.operation(), body),
            bytes -> responses.add(decode(bytes)));
      }
    }
    east.calls.await("every request has a response", () -> responses.size() == 600);
    assertThat(responses).anyMatch(PeerMessage.Failure.class::isInstance);
    assertThat(west.calls.region.incarnations()).isOne();
  }

  private static PeerMessage decode(byte[] response) {
    try {
      return PeerCodec.decode(response);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
