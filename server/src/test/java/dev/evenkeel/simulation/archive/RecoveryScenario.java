package dev.evenkeel.simulation.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.Moves;
import dev.evenkeel.simulation.fault.UnreliableObjects;
import dev.evenkeel.simulation.invariant.NothingLeftOver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A point-in-time recovery scenario. Transactions write to two tables while nodes crash,
/// partitions split and move, a clock jumps and the object store fails intermittently. Both tables
/// are then deleted and restored to several points in time.
public final class RecoveryScenario {
  private static final List<String> TABLES = List.of("left", "right");
  private static final int KEYS = 8;
  private static final long BUSY_PAUSE_NANOS = Calls.SECOND / 50;

  /// The maximum offset between the nodes' clocks.
  private static final long CLOCK_OFFSET_NANOS_MAX = 2 * Calls.SECOND;

  /// How far a leader's clock may be from the median, with a margin.
  private static final long SKEW_MILLIS = 1_000;

  /// How long it takes until the archive has deleted the parents of the ledger's splits.
  private static final long PARENTS_EXPIRED_NANOS = 35 * Calls.SECOND;

  private static final long DAY_MICROS = 86_400_000_000L;
  private static final Pattern ITEM =
      Pattern.compile("\"n\":\\{\"N\":\"(\\d+)\"},\"p\":\\{\"S\":\"(\\d+)\"}");

  /// The last value sent and the last value acknowledged, per key.
  private final int[] sent = new int[KEYS];

  private final int[] acknowledged = new int[KEYS];
  private boolean writes = true;

  /// The highest median clock at which a write was acknowledged.
  private long acknowledgedMillis;

  /// Whether writers pause once their last write has been acknowledged.
  private boolean pauses;

  /// The pause between a writer's transactions.
  private final long pauseNanos;

  /// A point in time, with the range of values that each key may have had then.
  private record Moment(long time, List<Integer> min, List<Integer> max) {}

  private RecoveryScenario(long pauseNanos) {
    this.pauseNanos = pauseNanos;
  }

  /// Atomically writes the key's next number to both tables.
  private void write(Calls region, int key) {
    if (!writes) {
      return;
    }
    if (pauses && acknowledged[key] == sent[key]) {
      region.simulator.after(pauseNanos, "write", () -> write(region, key));
      return;
    }
    int number = ++sent[key];
    String put =
        "{\"Put\":{\"TableName\":\"%s\",\"Item\":{\"p\":{\"S\":\"%d\"},\"n\":{\"N\":\"%d\"}}}}";
    region.region.call(
        "TransactWriteItems",
        "{\"TransactItems\":["
            + put.formatted(TABLES.getFirst(), key, number)
            + ","
            + put.formatted(TABLES.getLast(), key, number)
            + "]}",
        response -> {
          if (response.isOk()) {
            acknowledged[key] = number;
            acknowledgedMillis = Math.max(acknowledgedMillis, region.millis());
          }
          region.simulator.after(pauseNanos, "write", () -> write(region, key));
        });
  }

  private static List<Integer> copy(int[] numbers) {
    return Arrays.stream(numbers).boxed().toList();
  }

  private static String table(String name) {
    return "{\"TableName\":\"" + name + "\"}";
  }

  /// Captures the current time. Leaders use their own clocks for commit times, so a write shortly
  /// before or after it may fall on either side.
  ///
  /// Simulated clocks drift seconds apart, and a restart replaces a node's clock. The median can
  /// therefore step back, in which case this waits for it to catch up.
  private Moment now(Calls region) {
    List<Integer> min = copy(acknowledged);
    long minMillis = acknowledgedMillis;
    region.sleep(CLOCK_OFFSET_NANOS_MAX);
    // The extra 500 ms allow for rounding to seconds.
    region.await(() -> region.millis() >= minMillis + SKEW_MILLIS + 500);
    long time = region.seconds();
    region.sleep(CLOCK_OFFSET_NANOS_MAX);
    region.await(() -> region.millis() >= time * 1_000 + SKEW_MILLIS);
    return new Moment(time, min, copy(sent));
  }

  /// Pauses the writers to capture a time at which the tables' contents are known exactly.
  private Moment exact(Calls region) {
    pauses = true;
    region.await(() -> Arrays.equals(sent, acknowledged));
    Moment moment = now(region);
    pauses = false;
    return moment;
  }

  private static Map<Integer, Integer> items(Calls region, String table) {
    Map<Integer, Integer> items = new TreeMap<>();
    Matcher item = ITEM.matcher(region.items(table));
    while (item.find()) {
      items.put(Integer.valueOf(item.group(2)), Integer.valueOf(item.group(1)));
    }
    return items;
  }

  private static void useUnreliableArchive(ZonedRegion region) {
    region.archiveAll(new UnreliableObjects(region.archive(), region.simulator()));
  }

  /// @throws AssertionError if a restored table has contents that it could not have had at that
  ///   time
  public static void run(long seed) {
    new RecoveryScenario(BUSY_PAUSE_NANOS).play(seed);
  }

  /// Like [#run], with about a tenth of the transactions.
  static void runLight(long seed) {
    new RecoveryScenario(Calls.SECOND / 3).play(seed);
  }

  /// Loses all nodes mid-run and restores the tables from the archive into a new region.
  public static void runLost(long seed) {
    new RecoveryScenario(BUSY_PAUSE_NANOS).lose(seed);
  }

  private void lose(long seed) {
    ObjectStore archive = new MemoryObjectStore();
    Calls lost = Calls.startGrowing(seed, 3, 2, each -> each.archiveAll(archive));
    if (seed % 2 == 1) {
      lost.region.join("a");
      lost.sleep(PARENTS_EXPIRED_NANOS);
    }
    // The ledger is split again at about the latest time that can be restored.
    long joinNanos = lost.simulator.stream("join").nextLong(6, 12) * Calls.SECOND;
    lost.simulator.after(joinNanos, "join", () -> lost.region.join("b"));
    TABLES.forEach(lost::create);
    for (int key = 0; key < KEYS; key++) {
      write(lost, key);
    }
    lost.sleep(12 * Calls.SECOND + lost.simulator.stream("end").nextLong(Calls.SECOND));
    lost.region.nodes().forEach(node -> node.machine().kill());
    writes = false;
    Calls restored = Calls.start(seed + 100, 3, 2, each -> each.archiveAll(archive));
    restored.ok("RestoreRegion", "{}");
    TABLES.forEach(restored::awaitActive);
    Map<Integer, Integer> left = items(restored, TABLES.getFirst());
    assertThat(left).as("seed %d", seed).hasSize(KEYS);
    assertThat(items(restored, TABLES.getLast())).as("seed %d", seed).isEqualTo(left);
    new NothingLeftOver(restored.region).await();
    assertNoFaults(lost, seed);
    assertNoFaults(restored, seed);
  }

  private void play(long seed) {
    Calls region = Calls.startGrowing(seed, 4, 2, RecoveryScenario::useUnreliableArchive);
    Simulator simulator = region.simulator;
    RandomGenerator random = simulator.stream("recovery");
    for (String table : TABLES) {
      region.create(table);
      region.recovery(table, true);
    }
    new Moves().begin(region.region, 2 * Calls.SECOND);
    ZonedNode skewed = region.region.any(random);
    region.sleep(2 * Calls.SECOND);
    for (int key = 0; key < KEYS; key++) {
      write(region, key);
    }
    List<Moment> moments = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      region.sleep(random.nextLong(Calls.SECOND));
      if (i % 2 == 1) {
        region.ok("SplitPartition", table(TABLES.get(i / 2)));
      }
      if (i == 1) {
        // Splits the ledger between two of the restored times.
        region.region.join("b");
      }
      skewed.machine().jumpClock(random.nextLong(-DAY_MICROS, DAY_MICROS));
      ZonedNode victim = region.region.any(random);
      simulator.after(random.nextLong(Calls.SECOND), "kill", () -> victim.machine().kill());
      region.sleep(random.nextLong(Calls.SECOND));
      moments.add(i == 2 ? exact(region) : now(region));
    }
    region.sleep(Calls.SECOND);
    writes = false;
    region.region.heal();
    TABLES.forEach(region::delete);
    for (int i = 0; i < moments.size(); i++) {
      Moment moment = moments.get(i);
      for (String table : TABLES) {
        region.restore(table, table + i, moment.time);
      }
      Map<Integer, Integer> left = items(region, TABLES.getFirst() + i);
      assertThat(items(region, TABLES.getLast() + i))
          .as("seed %d, time %d", seed, i)
          .isEqualTo(left);
      for (int key = 0; key < KEYS; key++) {
        assertThat(left.getOrDefault(key, 0))
            .as("seed %d, time %d, key %d", seed, i, key)
            .isBetween(moment.min.get(key), moment.max.get(key));
      }
    }
    new NothingLeftOver(region.region).await();
    assertNoFaults(region, seed);
  }

  private static void assertNoFaults(Calls region, long seed) {
    assertThat(region.region.telemetry().probes().counts())
        .as("seed %d", seed)
        .doesNotContainKeys(
            "archive.fault-rehearsal",
            "archive.fault-mismatch",
            "archive.fault-gap",
            "archive.fault-audit",
            "archive.fault-timeline");
  }
}
