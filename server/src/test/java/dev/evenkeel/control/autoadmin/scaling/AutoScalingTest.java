package dev.evenkeel.control.autoadmin.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.ScalableTarget.Suspended;
import dev.evenkeel.data.model.ScalableTarget.TargetTracking;
import dev.evenkeel.data.model.Scaling.Activity;
import dev.evenkeel.data.model.ScheduledAction;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.frontend.api.TestTables;
import dev.evenkeel.kit.NewTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Drives a table with 50 to 2,000 WCU and a 70% utilization target, minute by minute in virtual
/// time.
final class AutoScalingTest {
  private static final int SEEDS = 100;
  private static final long MIN = 50;
  private static final long MAX = 2_000;
  private static final double SHARE = 0.7;
  private static final TargetTracking POLICY = new TargetTracking("p", 1, 70, null, null, false);

  private final TestTables tables = new TestTables();
  private final InMemorySystemTable items = new InMemorySystemTable();
  private final ScalingStore scalingStore = new ScalingStore(items);
  private final Tombstones tombstones = new Tombstones(items);
  private final AutoScaling scaling =
      new AutoScaling(tables.catalogue, scalingStore, tombstones, tables.environment.clock());

  /// The provisioned capacity after each minute.
  private final List<Long> provisioned = new ArrayList<>();

  @BeforeEach
  void createTable() {
    create("tab", 100);
  }

  @AfterEach
  void end() {
    tables.environment.close();
    assertThat(tables.faults).isEmpty();
  }

  private void create(String name, int units) {
    tables.call("CreateTable", NewTable.of(name, "pk:S").provisioned(7, units).json());
    tables.settle();
    setPolicy(name, POLICY, Suspended.NOTHING);
  }

  private ProvisionedUnits writes(String table) {
    return new ProvisionedUnits(tables.catalogue.named(table), null, true);
  }

  private void setPolicy(String table, TargetTracking policy, Suspended suspended) {
    ScalableTarget target =
        new ScalableTarget(
            MIN, MAX, 1, null, suspended, Collections.emptySortedMap(), policy, List.of());
    scalingStore.change(writes(table), before -> before.withTarget(target));
  }

  private void advance(Duration time) {
    long before = tables.environment.wallMillis;
    tables.environment.wallMillis = before + time.toMillis();
  }

  /// Simulates one minute at the given demand, in units per second.
  private void minute(double demand) {
    advance(Duration.ofMinutes(1));
    Map<Long, Long> consumed = new HashMap<>();
    consumed.put(Usage.meter(tables.catalogue.named("tab").id(), true), (long) (demand * 60 * 2));
    scaling.onMinute(consumed, 60, _ -> true);
    tables.settle();
    provisioned.add(units());
    assertThat(units()).isBetween(MIN, MAX);
  }

  private void minutes(int count, IntToDoubleFunction demand) {
    for (int minute = 0; minute < count; minute++) {
      minute(demand.applyAsDouble(minute));
    }
  }

  private long units() {
    return writes("tab").units();
  }

  private long changes() {
    return IntStream.range(1, provisioned.size())
        .filter(minute -> !provisioned.get(minute).equals(provisioned.get(minute - 1)))
        .count();
  }

  private List<Activity> activities() {
    return scalingStore.find(writes("tab")).activities();
  }

  @Test
  void capacityTracksLoadWithoutOscillating() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      String name = "seed " + seed;
      double low = random.nextDouble(60, 200);
      double high = random.nextDouble(500, 1_000);
      IntToDoubleFunction noise = _ -> random.nextDouble(0.95, 1.05);
      minutes(20, minute -> low * noise.applyAsDouble(minute));
      provisioned.clear();
      minutes(2, minute -> high * noise.applyAsDouble(minute));
      assertThat(units() * SHARE).as(name).isBetween(high * 0.95, high * 1.06);
      minutes(13, minute -> high * noise.applyAsDouble(minute));
      minutes(15, minute -> low * noise.applyAsDouble(minute));
      assertThat(units() * SHARE).as(name).isBetween(low * 0.95, low * 1.06);
      minutes(10, minute -> low * noise.applyAsDouble(minute));
      // Expect one scale-out, possibly a few more if the first two minutes were low, and one
      // scale-in.
      assertThat(changes()).as(name).isBetween(1L, 5L);
      advance(Duration.ofDays(1));
      minutes(1, _ -> low);
    }
  }

  @Test
  void throttledTableScalesOutInSteps() {
    minutes(14, _ -> Math.min(1_000, units()));
    assertThat(units()).isGreaterThanOrEqualTo(1_000);
    assertThat(provisioned).isSorted();
  }

  @Test
  void scalesOutAfterTwoMinutesAndInAfterFifteen() {
    minutes(1, _ -> 140);
    minutes(1, _ -> 60);
    minutes(1, _ -> 140);
    assertThat(units()).isEqualTo(100);
    minutes(1, _ -> 140);
    assertThat(units()).isEqualTo(200);
    minutes(14, _ -> 70);
    assertThat(units()).isEqualTo(200);
    minutes(1, _ -> 70);
    assertThat(units()).isEqualTo(100);
    assertThat(activities())
        .extracting(Activity::cause)
        .containsExactly(
            "write capacity utilization below 70.0% for 15 minutes triggered policy p",
            "write capacity utilization above 70.0% for 2 minutes triggered policy p");
  }

  @Test
  void respectsCooldowns() {
    setPolicy("tab", new TargetTracking("p", 1, 70, 600L, 3_600L, false), Suspended.NOTHING);
    minutes(2, _ -> 140);
    minutes(9, _ -> 280);
    assertThat(units()).isEqualTo(200);
    minutes(1, _ -> 280);
    assertThat(units()).isEqualTo(400);
    minutes(15, _ -> 140);
    assertThat(units()).isEqualTo(200);
    minutes(59, _ -> 70);
    assertThat(units()).isEqualTo(200);
    minutes(1, _ -> 70);
    assertThat(units()).isEqualTo(100);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doesNotScaleInWhenDisabled(boolean byPolicy) {
    setPolicy(
        "tab",
        new TargetTracking("p", 1, 70, null, null, byPolicy),
        new Suspended(!byPolicy, false, false));
    minutes(60, _ -> 1);
    assertThat(units()).isEqualTo(100);
    minutes(2, _ -> 140);
    assertThat(units()).isEqualTo(200);
  }

  @Test
  void doesNotScaleOutWhileSuspended() {
    setPolicy("tab", POLICY, new Suspended(false, true, false));
    minutes(60, _ -> 1_000);
    assertThat(units()).isEqualTo(100);
  }

  /// AWS allows four decreases per day at any time, then one per hour.
  @Test
  void respectsDailyDecreaseQuota() {
    tables.environment.wallMillis =
        Duration.ofMillis(tables.environment.wallMillis).toDays() * 86_400_000;
    minutes(24 * 60 - 1, minute -> minute / 20 % 2 == 0 ? 700 : 70);
    List<Long> decreases =
        activities().stream()
            .filter(each -> !each.isIncrease())
            .map(Activity::startMillis)
            .sorted()
            .toList();
    assertThat(decreases).hasSizeBetween(20, 27);
    for (int i = 4; i < decreases.size(); i++) {
      assertThat(decreases.get(i) - decreases.get(i - 1)).isGreaterThanOrEqualTo(3_600_000);
    }
  }

  @Test
  void scheduledActionsMoveTheBoundsOnceEach() {
    ScheduledAction busy = scheduled("busy", "rate(1 hour)", 500L, null);
    ScheduledAction quiet = scheduled("quiet", "rate(90 minutes)", null, 80L);
    scalingStore.change(
        writes("tab"),
        before ->
            before.withTarget(Objects.requireNonNull(before.target()).with(busy).with(quiet)));
    minutes(59, _ -> 65);
    assertThat(units()).isEqualTo(100);
    minutes(1, _ -> 65);
    assertThat(units()).isEqualTo(500);
    // The policy still applies within the bounds. Lowering the maximum below the minimum lowers the
    // minimum too.
    minutes(2, _ -> 700);
    assertThat(units()).isEqualTo(1_000);
    minutes(28, _ -> 65);
    assertThat(units()).isEqualTo(80);
    ScalableTarget after = Objects.requireNonNull(scalingStore.find(writes("tab")).target());
    assertThat(after.min()).isEqualTo(80);
    assertThat(after.max()).isEqualTo(80);
    minutes(10, _ -> 65);
    assertThat(scalingStore.find(writes("tab")).target()).isEqualTo(after);
  }

  @Test
  void raisingMinimumDoesNotDelayScaleOut() {
    minutes(1, _ -> 700);
    ScheduledAction busy = scheduled("busy", "rate(1 minute)", 500L, null);
    scalingStore.change(
        writes("tab"),
        before -> before.withTarget(Objects.requireNonNull(before.target()).with(busy)));
    minutes(1, _ -> 700);
    assertThat(units()).isEqualTo(1_000);
  }

  private ScheduledAction scheduled(
      String name, String schedule, @Nullable Long min, @Nullable Long max) {
    long now = tables.environment.wallMillis;
    return new ScheduledAction(name, now, schedule, null, null, null, min, max, now);
  }

  @Test
  void removesSettingsOfDroppedTable() {
    Table table = tables.catalogue.named("tab");
    tables.call("DeleteTable", "{\"TableName\":\"tab\"}");
    tables.settle();
    scaling.onMinute(Map.of(), 60, _ -> true);
    // The settings remain, because a new table looks the same in a stale catalogue view.
    assertThat(scalingStore.all()).hasSize(1);
    tombstones.add(table.schema().partitioning());
    scaling.onMinute(Map.of(), 60, _ -> true);
    assertThat(scalingStore.all()).isEmpty();
  }

  @Test
  void ignoresOnDemandTable() {
    tables.call("UpdateTable", "{\"TableName\":\"tab\",\"BillingMode\":\"PAY_PER_REQUEST\"}");
    tables.settle();
    TableCapacity before = tables.catalogue.named("tab").settings().capacity();
    advance(Duration.ofMinutes(1));
    Map<Long, Long> heavyUsage = Map.of(Usage.meter(writes("tab").number(), true), 1L << 40);
    for (int minute = 0; minute < 20; minute++) {
      scaling.onMinute(heavyUsage, 60, _ -> true);
    }
    assertThat(tables.catalogue.named("tab").settings().capacity()).isEqualTo(before);
    assertThat(activities()).isEmpty();
  }

  @Test
  void readsAndWritesAreDecreasedTogether() {
    ProvisionedUnits reads = new ProvisionedUnits(tables.catalogue.named("tab"), null, false);
    ScalableTarget target =
        new ScalableTarget(1, 10, 1, null, Suspended.NOTHING, new TreeMap<>(), POLICY, List.of());
    scalingStore.change(reads, before -> before.withTarget(target));
    minutes(15, _ -> 35);
    TableCapacity after = tables.catalogue.named("tab").settings().capacity();
    assertThat(after.readUnits()).isEqualTo(1);
    assertThat(after.writeUnits()).isEqualTo(50);
    assertThat(tables.call("DescribeTable", "{\"TableName\":\"tab\"}"))
        .contains("\"NumberOfDecreasesToday\":1");
  }

  @Test
  void capacityMayLeaveTheBoundsUntilTheyAreSetAgain() {
    minute(65);
    tables.call(
        "UpdateTable",
        "{\"TableName\":\"tab\",\"ProvisionedThroughput\":{\"ReadCapacityUnits\":7,\"WriteCapacityUnits\":3}}");
    tables.settle();
    scaling.onMinute(Map.of(), 60, _ -> true);
    tables.settle();
    assertThat(units()).isEqualTo(3);
    scalingStore.change(writes("tab"), before -> before.withNewBounds(before.target()));
    minute(0);
    assertThat(units()).isEqualTo(MIN);
  }
}
