package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sets all clocks of a cluster, or the clock of a single process, ahead.
@ExtendWith(Silence.class)
class WrongClockTest {
  private static final long HOUR = 3_600;
  private static final long DAY = 24 * HOUR;
  private static final String STREAM =
      ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}";

  @SuppressWarnings("NullAway.Init")
  private Calls calls;

  private void start(int nodes) {
    calls = Calls.start(new ZonedRegion(new Simulator(1), nodes), 1, it -> it.clockError(0));
    calls.create("orders", STREAM);
    enableTtl("orders");
    put("orders", "hour", HOUR);
    put("orders", "month", 30 * DAY);
  }

  private void enableTtl(String table) {
    calls.ok(
        "UpdateTimeToLive",
        "{'TableName':'%s','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'t'}}"
            .formatted(table));
    calls.untilOk("DescribeTimeToLive", Calls.named(table), "ENABLED");
  }

  private void put(String table, String key, long lifeSeconds) {
    calls.ok(
        "PutItem",
        "{'TableName':'%s','Item':{'p':{'S':'%s'},'t':{'N':'%d'}}}"
            .formatted(table, key, calls.seconds() + lifeSeconds));
  }

  private void setClocks(long errorSeconds, boolean restarts) {
    if (restarts) {
      calls.stopRegion();
    }
    calls.region.clockError(errorSeconds * 1_000_000);
    if (restarts) {
      calls.startRegion();
    }
    calls.sleep(5 * SECOND);
  }

  private String streamArn() {
    return Calls.member(calls.ok("DescribeTable", Calls.named("orders")), "LatestStreamArn");
  }

  private long records(String arn) {
    return calls.readStream(arn).stream()
        .mapToLong(page -> Calls.members(page, "eventName").size())
        .sum();
  }

  private void setStream(String specification) {
    calls.ok("UpdateTable", "{'TableName':'orders'" + specification + "}");
    calls.awaitActive("orders");
  }

  @ParameterizedTest
  @CsvSource({"1,false", "1,true", "3,false", "3,true"})
  void nothingExpiresUntilTheClockIsAccepted(int nodes, boolean restarts) {
    start(nodes);
    String arn = streamArn();

    setClocks(40 * DAY, restarts);

    assertThat(calls.scan("orders")).containsExactly("hour", "month");
    assertThat(records(arn)).isEqualTo(2);
    assertThat(calls.ok("DescribeClock", "{}"))
        .matches(clock -> Math.abs(clock.integer("lagSeconds") - 40 * DAY) < 120)
        .matches(clock -> clock.integer("lagEndsInSeconds") > DAY - 60)
        .matches(clock -> clock.body().contains("\"jumped\":" + !restarts));

    setClocks(2 * HOUR, false);
    calls.acceptClock();
    setClocks(2 * HOUR, true);
    assertThat(calls.scan("orders")).containsExactly("month");
  }

  @Test
  void disabledAndDeletedStreamsStayReadable() {
    start(1);
    String arn = streamArn();
    setStream(",'StreamSpecification':{'StreamEnabled':false}");

    setClocks(40 * DAY, false);
    setStream(STREAM);
    calls.delete("orders");
    calls.sleep(40 * SECOND);
    setClocks(0, false);

    assertThat(records(arn)).isEqualTo(2);
  }

  @Test
  void aJumpRaisesAnAlarmUntilItIsCorrected() {
    start(1);
    setClocks(40 * DAY, false);
    calls.sleep(60 * SECOND);
    calls.untilOk("ListAlarms", "{}", "has jumped ahead by ");
    setClocks(0, false);
    assertThat(calls.ok("DescribeClock", "{}").body()).contains("\"jumped\":false");
  }

  @Test
  void aNodeThatWasDownTakesTheTimeOfItsPeers() {
    start(3);
    ZonedNode absent = calls.region.nodes().iterator().next();
    absent.stop();
    calls.advanceClocksTo(Duration.ofHours(3).toNanos() / 1_000);
    absent.resume(false);

    calls.until(
        () -> absent,
        "DescribeClock",
        "{}",
        clock -> clock.isOk() && clock.integer("lagSeconds") == 0);
    assertThat(calls.scan("orders")).containsExactly("month");
  }

  @Test
  void whatADeveloperWritesInTheMorningExpiresOnTime() {
    start(1);
    setClocks(14 * HOUR, true);
    calls.create("fresh");
    put("fresh", "before TTL", -HOUR);
    enableTtl("fresh");
    put("orders", "soon", 3);
    put("orders", "renewed", 3);
    put("orders", "renewed", HOUR);
    calls.sleep(5 * SECOND);

    assertThat(calls.scan("fresh")).isEmpty();
    assertThat(calls.scan("orders")).containsExactly("hour", "month", "renewed");

    put("fresh", "later", HOUR);
    setClocks(40 * DAY, false);
    assertThat(calls.scan("fresh")).containsExactly("later");
    assertThat(calls.scan("orders")).containsExactly("hour", "month", "renewed");
  }

  @Test
  void aDevelopersServerKeepsTheItemsOfAClientWithAnEarlierClock() {
    start(1);
    Instant right = Instant.ofEpochSecond(calls.seconds());
    setClocks(40 * DAY, true);
    calls.create("fresh");
    enableTtl("fresh");
    Objects.requireNonNull(calls.anyProcess().storage())
        .peers()
        .trustedTime()
        .onRequest(() -> right);
    for (String table : List.of("fresh", "orders")) {
      put(table, "hour", -35 * DAY);
      put(table, "by the wall clock", 1);
    }
    calls.sleep(5 * SECOND);

    assertThat(calls.scan("fresh")).containsExactly("hour");
    assertThat(calls.scan("orders")).containsExactly("hour", "month");
  }

  @Test
  void aClusterMakesNoExceptionForNewItems() {
    start(3);
    setClocks(40 * DAY, false);
    put("orders", "from a client with the right time", -39 * DAY);
    calls.sleep(3 * SECOND);
    assertThat(calls.scan("orders")).hasSize(3);
  }

  @Test
  void theShardsOfADevelopersServerDoNotRollOver() {
    start(1);
    setClocks(5 * HOUR, false);
    assertThat(calls.readShards(streamArn())).hasSize(1);
    calls.ok("SetSetting", "{'Name':'shard-lifetime','Value':'4h'}");
    calls.sleep(3 * SECOND);
    assertThat(calls.readShards(streamArn())).hasSize(2);
  }
}
