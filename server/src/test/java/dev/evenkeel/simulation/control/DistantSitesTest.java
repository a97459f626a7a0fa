package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.NodeDelay;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.http.Health;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests a cluster whose zones are 150 ms apart, with the real timeouts. Clients are in zone `b`.
@Tag("extended")
@ExtendWith(Silence.class)
class DistantSitesTest {
  private static final long ROUND_TRIP = 150 * MILLI;
  private static final String PUT = "{'TableName':'one','Item':{'p':{'S':'%d'},'v':{'S':'%s'}}}";
  private static final String GET = "{'TableName':'one','Key':{'p':{'S':'0'}},'ConsistentRead':%s}";

  private final ZonedRegion region =
      ZonedRegion.growing(new Simulator(1), 3, LogOptions.DEFAULT.inMemory());
  private final Calls calls = new Calls(region);
  private final ZonedNode far = List.copyOf(region.nodes()).get(0);
  private final ZonedNode near = List.copyOf(region.nodes()).get(1);
  private final ZonedNode second = List.copyOf(region.nodes()).get(2);

  DistantSitesTest() {
    region.partitions(1);
    region.storage(StorageOptions.DEFAULT);
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.spread(Duration.ofNanos(ROUND_TRIP), "b", "c");
    calls.startRegion();
    calls.create("one");
    calls.create("two");
    awaitLeader(near);
  }

  private void awaitLeader(ZonedNode node) {
    calls.await(
        "zone " + node.zone() + " leads every group",
        () -> {
          StorageNode storage = node.storage();
          return storage != null
              && node.serves()
              && storage.replicas().stream()
                  .allMatch(each -> each.state().isSplit() || each.leader() == storage.self());
        });
    calls.sleep(2 * SECOND);
  }

  private double roundTrips(ZonedNode node, String operation, String body) {
    long start = calls.simulator.nowNanos();
    assertThat(calls.once(node, operation, body)).matches(ClientResponse::isOk);
    return (double) (calls.simulator.nowNanos() - start) / ROUND_TRIP;
  }

  private boolean isReady(ZonedNode node) {
    List<Boolean> results = new ArrayList<>();
    node.machine()
        .fork(
            "probe",
            () ->
                Objects.requireNonNull(node.machine().service())
                    .readiness()
                    .check(health -> results.add(health.equals(Health.READY))));
    calls.sleep(5 * SECOND);
    return results.getFirst();
  }

  @Test
  void requestsTakeOnlyTheNecessaryRoundTrips() {
    List<Long> times = new ArrayList<>();
    for (int i = 0; i < 64; i++) {
      long start = calls.simulator.nowNanos();
      calls.send(
          near,
          "PutItem",
          PUT.formatted(i, "x".repeat(30_000)),
          response ->
              times.add(response.isOk() ? calls.simulator.nowNanos() - start : Long.MAX_VALUE));
      calls.sleep(2 * MILLI);
    }
    calls.sleep(2 * SECOND);

    assertThat(times.stream().sorted().toList().get(32)).isLessThan(ROUND_TRIP * 12 / 10);
    assertThat(roundTrips(near, "GetItem", GET.formatted(true))).isLessThan(0.2);
    assertThat(roundTrips(far, "GetItem", GET.formatted(false))).isLessThan(0.2);
    String put = PUT.formatted(0, "");
    assertThat(
            roundTrips(
                near,
                "TransactWriteItems",
                "{'TransactItems':[{'Put':%s},{'Put':%s}]}"
                    .formatted(put, put.replace("one", "two"))))
        .isLessThan(5);
    assertThat(calls.ok("DescribeHealth", "{}").body()).contains("\"sound\"");
    assertThat(Objects.requireNonNull(near.storage()).peers().delaysOf(near.number()))
        .noneMatch(each -> each.source() == NodeDelay.Source.LINK);
  }

  @Test
  void leadersLeaveALostSiteAndReturn() {
    calls.ok("PutItem", PUT.formatted(0, "kept"));
    region.network().cutZone("b", true);
    long lost = calls.simulator.nowNanos();
    while (!calls.once(far, "PutItem", PUT.formatted(1, "")).isOk()) {
      assertThat(calls.simulator.nowNanos() - lost).isLessThan(5 * SECOND);
    }
    assertThat(calls.simulator.nowNanos() - lost).isLessThan(5 * SECOND);
    assertThat(calls.once(far, "GetItem", GET.formatted(true)).body()).contains("kept");
    awaitLeader(second);

    region.network().heal();
    awaitLeader(near);
  }

  @Test
  void everyPartitionIsNearSoonAfterItsCreationAndAfterARestart() {
    region.partitions(8);
    calls.stopRegion();
    calls.startRegion();
    calls.sleep(25 * SECOND);
    calls.create("new");
    calls.sleep(5 * SECOND);

    for (int i = 0; i < 40; i++) {
      assertThat(
              roundTrips(
                  near, "PutItem", PUT.formatted(i, "").replace("one", i % 4 == 0 ? "one" : "new")))
          .as("write %d", i)
          .isLessThan(1.3);
    }
  }

  @Test
  void copyFillsTheLink() {
    for (int i = 0; i < 50; i++) {
      calls.ok("PutItem", PUT.formatted(i, "x".repeat(400_000)));
    }
    far.stop();
    far.resume(true);
    LongSupplier copied =
        () ->
            Stream.ofNullable(far.storage())
                .flatMap(node -> node.replicas().stream())
                .filter(each -> each.state().isServing())
                .mapToLong(each -> each.state().items().bytes())
                .sum();
    calls.await(
        "the copy starts",
        () ->
            Stream.ofNullable(far.storage())
                .flatMap(node -> node.replicas().stream())
                .anyMatch(each -> each.state().items().bytes() > 1_000_000));
    calls.sleep(3 * SECOND);

    assertThat(copied.getAsLong()).isGreaterThan(20_000_000);
  }

  @Test
  void leadersReturnAfterASlowSpell() {
    for (ZonedNode other : List.of(far, second)) {
      region.network().wire(near.number(), other.number()).delay(700 * MILLI, 700 * MILLI);
    }
    awaitLeader(second);

    region.network().heal();
    awaitLeader(near);
  }

  @Test
  void slowLinksLeaveNodesReadyUntilWritesFail() {
    region.network().everyWire(wire -> wire.delay(375 * MILLI, 375 * MILLI));
    calls.sleep(20 * SECOND);
    region.nodes().forEach(this::isReady);
    assertThat(region.nodes()).allMatch(this::isReady);

    region.network().cutZone("a", true);
    isReady(far);
    calls.sleep(5 * SECOND);
    assertThat(isReady(far)).isFalse();
  }
}
