package dev.evenkeel.simulation.trigger;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.Shards;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks what the consumers of a stream see over hours, with the default shard lifetime.
@ExtendWith(Silence.class)
class ShardRolloverTest {
  private static final String LETTERS = "abcdefghijklmnopqrst";

  private TriggeredTable table = new TriggeredTable(1, 1);

  private record Shard(String id, String parent, String first, String last) {}

  private List<Shard> shards() {
    return table.calls.describeStream(table.stream).stream()
        .flatMap(page -> Shards.of(page).stream())
        .map(each ->
            new Shard(
                Responses.text(each.get("ShardId")),
                Responses.text(each.get("ParentShardId")),
                Shards.bound(each, "StartingSequenceNumber"),
                Shards.bound(each, "EndingSequenceNumber")))
        .toList();
  }

  /// Sets all clocks to this long after their start.
  private void advanceTo(long hours, long minutes) {
    table.calls.advanceClocksTo(TimeUnit.MINUTES.toMicros(60 * hours + minutes));
    table.calls.sleep(4 * SECOND);
  }

  /// @param number empty if the type needs none
  private ClientResponse open(Shard shard, String type, String number) {
    return table.calls.until(
        "GetShardIterator",
        "{'StreamArn':'%s','ShardId':'%s','ShardIteratorType':'%s'%s}"
            .formatted(
                table.stream,
                shard.id,
                type,
                number.isEmpty() ? "" : ",'SequenceNumber':'" + number + "'"),
        response -> !response.isServerError());
  }

  private ClientResponse read(ClientResponse opened) {
    return table.calls.ok(
        "GetRecords", "{'ShardIterator':'%s'}".formatted(Calls.member(opened, "ShardIterator")));
  }

  private ClientResponse read(Shard shard) {
    return read(open(shard, "TRIM_HORIZON", ""));
  }

  private static String letters(ClientResponse page) {
    return String.join("", page.strings("v"));
  }

  private static List<String> numbers(ClientResponse page) {
    return Calls.members(page, "SequenceNumber");
  }

  private static boolean isLast(ClientResponse page) {
    return Calls.member(page, "NextShardIterator").isEmpty();
  }

  @Test
  void aNodeWithAWrongClockAcceptsTheIteratorsOfOthers() {
    table.calls.anyProcess().machine().jumpClock(TimeUnit.DAYS.toMicros(2));
    table.calls.sleep(5 * SECOND);
    for (int round = 0; round < 10; round++) {
      String iterator = Calls.member(open(shards().getFirst(), "LATEST", ""), "ShardIterator");
      for (ZonedNode node : table.region.nodes()) {
        ClientResponse page =
            table.calls.once(node, "GetRecords", "{'ShardIterator':'%s'}".formatted(iterator));
        assertThat(page.isOk()).as(page.body()).isTrue();
      }
    }
  }

  @Test
  void aShardClosesFourHoursAfterItsFirstRecord() {
    advanceTo(10, 0);
    table.putAll("ab");
    advanceTo(13, 58);
    assertThat(shards()).singleElement().extracting(Shard::last).isEqualTo("");
    ClientResponse before = read(shards().getFirst());
    advanceTo(14, 0);
    table.putAll("c");

    assertThat(shards()).hasSize(2);
    Shard parent = shards().getFirst();
    Shard child = shards().getLast();
    assertThat(child.parent).isEqualTo(parent.id);
    assertThat(numbers(read(parent))).isEqualTo(numbers(before)).endsWith(parent.last);
    assertThat(new BigInteger(child.first)).isGreaterThan(new BigInteger(parent.last));
    for (ClientResponse opened :
        List.of(open(parent, "AFTER_SEQUENCE_NUMBER", parent.last), open(parent, "LATEST", ""))) {
      assertThat(read(opened)).matches(page -> isLast(page) && letters(page).isEmpty());
    }
    assertThat(read(child)).matches(page -> !isLast(page) && letters(page).equals("c"));
    assertThat(open(parent, "AT_SEQUENCE_NUMBER", numbers(read(child)).getFirst()).error())
        .isEqualTo("ValidationException");
    ClientResponse children =
        table.calls.ok(
            "DescribeStream",
            "{'StreamArn':'%s','ShardFilter':{'Type':'CHILD_SHARDS','ShardId':'%s'}}"
                .formatted(table.stream, parent.id));
    assertThat(Calls.members(children, "ShardId")).containsExactly(child.id);

    table.calls.ok(
        "UpdateTable", "{'TableName':'orders','StreamSpecification':{'StreamEnabled':false}}");
    advanceTo(20, 0);
    assertThat(shards()).hasSize(2).noneMatch(shard -> shard.last.isEmpty());
  }

  @Test
  void anIdlePartitionGetsNoMoreShards() {
    table.putAll("a");
    advanceTo(5, 0);
    List<String> ids = shards().stream().map(Shard::id).toList();
    for (int hours : List.of(10, 20, 30)) {
      advanceTo(hours, 0);
    }
    assertThat(shards()).extracting(Shard::id).hasSize(2).isEqualTo(ids);
  }

  /// Lets time pass for the monotonic clocks too.
  private void useShortLifetime() {
    table.calls.ok("SetSetting", "{'Name':'shard-lifetime','Value':'20s'}");
  }

  @Test
  void anEmptyShardEndsOnlyAfterItWasRead() {
    useShortLifetime();
    table.calls.sleep(45 * SECOND);
    assertThat(shards()).as("nobody has read it").hasSize(1);
    Shard first = shards().getFirst();
    assertThat(isLast(read(open(first, "LATEST", "")))).isFalse();

    table.calls.sleep(70 * SECOND);
    table.putAll("a");

    assertThat(isLast(read(open(first, "LATEST", "")))).isTrue();
    assertThat(shards()).hasSize(2);
    assertThat(letters(read(shards().getLast()))).isEqualTo("a");
  }

  @Test
  void anEmptyShardThatWasReadEndsAfterARestart() {
    Shard first = shards().getFirst();
    table.calls.stopRegion();
    table.region.clockError(TimeUnit.DAYS.toMicros(3));
    table.calls.startRegion();
    table.calls.sleep(3 * SECOND);
    table.putAll("a");

    assertThat(read(first)).matches(page -> isLast(page) && letters(page).isEmpty());
    assertThat(letters(read(shards().getLast()))).isEqualTo("a");
  }

  @Test
  void emptyShardsExpire() {
    table.calls.ok("SetSetting", "{'Name':'shard-lifetime','Value':'1s'}");
    for (int i = 1; i <= 12; i++) {
      assertThat(shards()).hasSizeBetween(Math.min(i, 8), 9);
      advanceTo(5L * i, 0);
    }
    table.calls.ok("SetSetting", "{'Name':'shard-lifetime','Value':'0'}");
    table.putAll("a");

    List<Shard> shards = shards();
    assertThat(shards).hasSize(8);
    for (int i = 1; i < shards.size(); i++) {
      assertThat(shards.get(i).parent).isEqualTo(shards.get(i - 1).id);
    }
    assertThat(letters(read(shards.getLast()))).isEqualTo("a");
  }

  @Test
  void shardsRollOverAgainAfterAClockWasAhead() {
    useShortLifetime();
    table.region.clockError(TimeUnit.DAYS.toMicros(40));
    table.calls.sleep(2 * SECOND);
    table.putAll("a");
    table.region.clockError(0);
    for (String letter : List.of("b", "c")) {
      table.calls.sleep(25 * SECOND);
      table.putAll(letter);
    }

    assertThat(shards().stream().map(each -> letters(read(each))))
        .containsSubsequence("a", "b", "c");
  }

  @Test
  void aConsumerThatGivesUpATrimmedShardGetsAllLaterRecords() {
    table.putAll("ab");
    Shard first = shards().getFirst();
    String checkpoint = numbers(read(first)).getFirst();
    advanceTo(25, 0);
    assertThat(open(first, "AFTER_SEQUENCE_NUMBER", checkpoint).error())
        .isEqualTo("TrimmedDataAccessException");
    table.putAll("cd");
    advanceTo(30, 0);
    table.putAll("e");
    assertThat(
            shards().stream()
                .filter(each -> !each.id.equals(first.id))
                .map(each -> letters(read(each))))
        .containsExactly("cd", "e");

    advanceTo(50, 0);
    assertThat(shards()).extracting(Shard::id).doesNotContain(first.id);
    assertThat(shards().getFirst().parent).isEqualTo(first.id);
    assertThat(open(first, "AFTER_SEQUENCE_NUMBER", checkpoint).error())
        .isEqualTo("ResourceNotFoundException");
  }

  @Test
  void theStartOfABusyStreamCanBeReadSlowly() {
    for (int i = 0; i < LETTERS.length(); i++) {
      advanceTo(0, 10L * i);
      table.putAll(LETTERS.substring(i, i + 1));
    }
    advanceTo(24, 63);
    Shard shard = shards().getFirst();
    ClientResponse oldest = open(shard, "TRIM_HORIZON", "");
    advanceTo(24, 77);
    assertThat(letters(read(oldest))).isEqualTo(LETTERS.substring(7));
    assertThat(letters(read(open(shard, "AFTER_SEQUENCE_NUMBER", shard.first))))
        .isEqualTo(LETTERS.substring(7));
    assertThat(letters(read(shard))).isEqualTo(LETTERS.substring(8));
    advanceTo(24, 95);
    assertThat(open(shard, "AT_SEQUENCE_NUMBER", shard.first).error())
        .isEqualTo("TrimmedDataAccessException");
  }

  @Test
  void sequenceNumbersAreUniqueAndBeginAfterTheStartingNumber() {
    table = new TriggeredTable(1, 4);
    List<Shard> shards = shards();
    table.putAll(LETTERS);
    List<String> all = new ArrayList<>();
    for (Shard shard : shards) {
      List<String> numbers = numbers(read(open(shard, "AFTER_SEQUENCE_NUMBER", shard.first)));
      assertThat(numbers)
          .allMatch(each -> new BigInteger(each).compareTo(new BigInteger(shard.first)) > 0);
      all.addAll(numbers);
    }
    assertThat(all).hasSize(LETTERS.length()).doesNotHaveDuplicates();
    assertThat(open(shards.getLast(), "AT_SEQUENCE_NUMBER", all.getFirst()).error())
        .isEqualTo("ValidationException");
  }

  @Test
  void pagesListEveryShardOnceAndAfterItsParent() {
    table = new TriggeredTable(1, 3);
    for (int hours : List.of(5, 10, 15)) {
      LETTERS.chars().forEach(key -> table.put(Character.toString(key), "at " + hours));
      advanceTo(hours, 0);
      table.calls.ok("SplitPartition", Calls.named("orders"));
      table.calls.sleep(10 * SECOND);
    }
    List<String> paged = new ArrayList<>();
    for (String from = ""; paged.isEmpty() || !from.isEmpty(); ) {
      ClientResponse page =
          table.calls.ok(
              "DescribeStream",
              "{'StreamArn':'%s','Limit':2%s}"
                  .formatted(
                      table.stream,
                      from.isEmpty() ? "" : ",'ExclusiveStartShardId':'" + from + "'"));
      paged.addAll(Calls.members(page, "ShardId"));
      from = Calls.member(page, "LastEvaluatedShardId");
    }
    List<Shard> shards = shards();
    assertThat(paged)
        .isEqualTo(shards.stream().map(Shard::id).toList())
        .hasSizeGreaterThan(15)
        .isSorted();
    for (Shard shard : shards) {
      assertThat(
              shard.parent.isEmpty()
                  || paged.subList(0, paged.indexOf(shard.id)).contains(shard.parent))
          .isTrue();
      assertThat(shards.stream().anyMatch(each -> each.parent.equals(shard.id)))
          .isEqualTo(!shard.last.isEmpty());
    }
  }

  @Test
  void aDiscardedBatchNamesTheShardOfItsRecords() throws IOException {
    table.putAll("ab");
    advanceTo(5, 0);
    table.putAll("cd");
    table.handler =
        call ->
            TriggeredTable.letters(call).contains("c") ? TriggeredTable.ERROR : TriggeredTable.OK;
    table.map(
        "audit",
        "TRIM_HORIZON",
        ",'MaximumRetryAttempts':0,'DestinationConfig':{'OnFailure':{'Destination':'arn:aws:s3:::failed'}}");
    table.expectBatches("ab", "cd");
    Shard child = shards().getLast();
    assertThat(table.discarded().values())
        .singleElement()
        .asString()
        .contains(
            "\"shardId\":\"%s\",\"startSequenceNumber\":\"%s\""
                .formatted(child.id, numbers(read(child)).getFirst()));
  }

  @Test
  void aRecoveryThatLosesARolloverDoesNotReopenTheShard() {
    table.putAll("a");
    table.calls.sleep(5 * SECOND);
    ZonedNode survivor = table.region.nodes().iterator().next();
    survivor.stopGracefully();
    advanceTo(5, 0);
    table.putAll("b");
    Shard closed = shards().getFirst();
    assertThat(closed.last).isNotEmpty();
    table.region.nodes().forEach(ZonedNode::stop);
    SimulatedRecovery recovery = new SimulatedRecovery(table.calls, List.of(survivor));
    recovery.confirm(null);
    // Otherwise the shard would soon roll over again.
    table.region.shardLifetime = Duration.ZERO;
    recovery.startSurvivors();
    table.putAll("c");
    assertThat(shards()).hasSize(2).startsWith(closed);
    assertThat(letters(read(shards().getLast()))).isEqualTo("c");
  }

  /// A recovery skips 2^44 slots.
  @Test
  void theEndOfAShardIsFoundWithFewReadsAfterARecovery() {
    table.putAll("ab");
    String last = numbers(read(shards().getFirst())).getLast();
    table.calls.sleep(5 * SECOND);
    table.region.nodes().forEach(ZonedNode::stop);
    ZonedNode survivor = table.region.nodes().iterator().next();
    SimulatedRecovery recovery = new SimulatedRecovery(table.calls, List.of(survivor));
    recovery.confirm(null);
    recovery.startSurvivors();
    recovery.replaceLost();
    table.putAll("c");
    table.region.network().everyWire(wire -> wire.delay(5 * Calls.MILLI, 5 * Calls.MILLI + 1));

    for (ZonedNode node : table.region.nodes()) {
      long start = table.calls.simulator.nowNanos();
      ClientResponse described =
          table.calls.once(node, "DescribeStream", "{'StreamArn':'%s'}".formatted(table.stream));
      assertThat(Calls.member(described, "EndingSequenceNumber")).isEqualTo(last);
      assertThat((table.calls.simulator.nowNanos() - start) / (10 * Calls.MILLI))
          .as("round trips")
          .isLessThan(20);
    }
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void aShortLifetimeSlowsDownBeforeThePartitionHasTooManyShards() {
    table.calls.ok("SetSetting", "{'Name':'shard-lifetime','Value':'1s'}");
    for (int i = 0; i < 1_100; i++) {
      table.put("a", "value" + i);
      table.calls.sleep(2 * SECOND);
    }
    int before = shards().size();

    table.putAll("a");
    table.calls.sleep(240 * SECOND);

    assertThat(before).isBetween(500, 520);
    assertThat(shards()).hasSizeGreaterThan(before);
  }

  @Test
  void ttlDelayKeepsAnExpiredItem() {
    table.calls.ok("SetSetting", "{'Name':'ttl-delay','Value':'15m'}");
    table.calls.ok(
        "UpdateTimeToLive",
        "{'TableName':'orders','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'t'}}");
    table.calls.sleep(5 * SECOND);
    table.calls.ok(
        "PutItem",
        "{'TableName':'orders','Item':{'p':{'S':'a'},'t':{'N':'%d'}}}"
            .formatted(table.calls.seconds()));
    advanceTo(0, 14);
    assertThat(table.calls.scan("orders")).containsExactly("a");
    advanceTo(0, 15);
    assertThat(table.calls.scan("orders")).isEmpty();
  }
}
