package dev.evenkeel.simulation.campaign;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.node.TestPartitions;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.Histories;
import dev.evenkeel.simulation.invariant.IndexesMatch;
import dev.evenkeel.simulation.invariant.Invariant;
import dev.evenkeel.simulation.invariant.NothingLeftOver;
import dev.evenkeel.simulation.invariant.OneLeaseHolder;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.simulation.invariant.ReplicasGoForward;
import dev.evenkeel.simulation.workload.Counters;
import dev.evenkeel.simulation.workload.EventualReads;
import dev.evenkeel.simulation.workload.Expiring;
import dev.evenkeel.simulation.workload.IndexedItems;
import dev.evenkeel.simulation.workload.Lists;
import dev.evenkeel.simulation.workload.Registers;
import dev.evenkeel.simulation.workload.Scans;
import dev.evenkeel.simulation.workload.Session;
import dev.evenkeel.simulation.workload.Splits;
import dev.evenkeel.simulation.workload.StreamFollower;
import dev.evenkeel.simulation.workload.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One run of the multi-node simulation, from the first start to the final check. The seed selects
/// the cluster size, workloads and faults.
public final class ZonedScenario {

  /// One in this many seeds injects no faults, and then no request may fail.
  private static final int QUIET_ONE_IN = 10;

  /// One in this many seeds uses a table with global indexes. Such runs have fewer other workloads,
  /// because index propagation costs as much as several clients.
  private static final int INDEXED_ONE_IN = 5;

  private static final int INDEXED_FROM = 3;

  /// The maximum number of partition splits in an ordinary run.
  private static final int SPLITS_MAX = 4;

  private static final int STEPS_BETWEEN_CHECKS = 50;

  /// How long the region may take to recover after the faults end. A graceful shutdown waits for
  /// in-flight requests, and a split request can take up to 30 seconds.
  private static final long RECOVERY_NANOS_MAX = 60 * SECOND;

  /// How long an index may take to catch up with its table after writes stop.
  private static final long INDEXES_NANOS_MAX = 10 * SECOND;

  /// How long an expired item may remain when there are no faults.
  private static final long EXPIRY_NANOS_MAX = 3 * SECOND;

  private static final String EXPIRY =
      "{\"TableName\":\"%s\",\"TimeToLiveSpecification\":{\"Enabled\":true,\"AttributeName\":\"%s\"}}"
          .formatted(Session.TABLE, Expiring.ATTRIBUTE);
  private static final Pattern LAST_KEY = Pattern.compile("\"LastEvaluatedKey\":(\\{.*?\\}\\})");

  private final Simulator simulator;
  private final RandomGenerator random;
  private final RegionFaults faults;
  private final boolean quiet;
  private final boolean indexed;

  /// The total number of splits of the streamed table and its global index, or 0 to let the seed
  /// choose.
  private final int splits;

  private final ZonedRegion region;
  private final Histories histories;
  private final Session session;
  private final StreamFollower follower;

  private String stage = "start";

  /// The names of the injected faults.
  private Set<String> activeFaults = Set.of();

  /// The summary of a run.
  ///
  /// @param traceHash a hash of all events
  /// @param incarnations the total number of node starts
  /// @param responses the number of responses that clients received
  /// @param histories the number of histories checked
  /// @param virtualNanos the simulated duration
  record Result(
      long traceHash,
      long steps,
      int incarnations,
      long responses,
      long histories,
      long virtualNanos) {}

  private ZonedScenario(long seed, int splits, RegionFaults faults, Telemetry telemetry) {
    this.splits = splits;
    this.simulator = new Simulator(seed);
    this.random = simulator.stream("scenario");
    this.faults = faults;
    this.quiet = faults.areDrawn() && Math.floorMod(seed, QUIET_ONE_IN) == 0;
    this.indexed = splits == 0 && Math.floorMod(seed, INDEXED_ONE_IN) == INDEXED_FROM;
    int padding = random.nextInt(3) == 0 ? 60_000 : 1_000;
    int nodes = random.nextInt(3) == 0 ? 4 + random.nextInt(2) : 3;
    this.region = new ZonedRegion(simulator, nodes, ZonedRegion.LOG, telemetry);
    region.drawRebuildAfter();
    region.partitions(TestPartitions.pick(simulator.stream("partitions")));
    this.histories = new Histories(region);
    this.session = new Session(region, histories, padding, quiet);
    this.follower = new StreamFollower(session, region.machines());
  }

  /// Returns the seed of the nth run that uses global indexes, counting from 1.
  static long indexed(long number) {
    return INDEXED_FROM + (number - 1) * INDEXED_ONE_IN;
  }

  /// Runs the scenario with the faults that the seed selects.
  ///
  /// @param telemetry accumulates event counts across runs
  /// @throws FailedRun if an invariant is violated; the message explains how to reproduce it
  public static Result run(long seed, Telemetry telemetry) {
    return run(seed, RegionFaults.DRAWN, telemetry);
  }

  /// Runs the scenario with the given faults.
  public static Result run(long seed, RegionFaults faults, Telemetry telemetry) {
    return run(seed, 0, faults, telemetry);
  }

  /// Runs a longer scenario that splits a table with a global index and a stream the given number
  /// of times.
  public static Result run(long seed, int splits, RegionFaults faults, Telemetry telemetry) {
    ZonedScenario scenario = new ZonedScenario(seed, splits, faults, telemetry);
    try {
      return scenario.run();
    } catch (AssertionError e) {
      throw new FailedRun(
          "region of seed %d, after %d steps, at %s: %s%nbefore:%n%s"
              .formatted(
                  seed,
                  scenario.simulator.steps(),
                  scenario.stage,
                  e.getMessage(),
                  scenario.simulator.tail()),
          scenario.faultSchedule(),
          e);
    }
  }

  /// Returns the fault schedule up to the current time.
  private Shrinking.FaultSchedule faultSchedule() {
    return new Shrinking.FaultSchedule(
        activeFaults, Math.min(simulator.nowNanos() / MILLI + 1, faults.untilMillis()));
  }

  private Result run() {
    region.start();
    createTables();
    enforce(new OneLeaseHolder(region));
    enforce(new ReplicasGoForward(region));
    int clients = 1 + random.nextInt(3);
    Splits splitting = splitting();
    List<Workload> workloads = new ArrayList<>(workloads(clients));
    workloads.add(splitting);
    workloads.forEach(Workload::start);
    follower.start();
    stage = "faults";
    if (!quiet) {
      activeFaults = faults.begin(region, random);
    }
    long end = simulator.nowNanos() + 2 * SECOND + random.nextLong(6 * SECOND);
    simulator.await(
        () -> simulator.nowNanos() >= end && splitting.done() >= splits,
        (20 + 5L * splits) * SECOND);
    heal(workloads);
    return new Result(
        simulator.traceHash(),
        simulator.steps(),
        region.incarnations(),
        session.responses(),
        histories.checked(),
        simulator.nowNanos());
  }

  private void createTables() {
    await("all nodes serve", region::serves);
    create(
        Session.TABLE,
        splits > 0
            ? Session.indexedCreation(Session.TABLE)
            : Session.streamedCreation(Session.TABLE));
    boolean[] expires = new boolean[1];
    region.call(first(), "UpdateTimeToLive", EXPIRY, response -> expires[0] = response.isOk());
    await("the table's items expire", () -> expires[0]);
    if (indexed) {
      create(IndexedItems.TABLE, IndexedItems.creation());
    }
  }

  private ZonedNode first() {
    return region.nodes().iterator().next();
  }

  private void create(String table, String body) {
    boolean[] created = new boolean[1];
    region.call(first(), "CreateTable", body, _ -> created[0] = true);
    await("table " + table + " is created", () -> created[0]);
    for (ZonedNode node : region.nodes()) {
      boolean[] active = new boolean[1];
      awaitActive(node, table, active);
      await("table " + table + " is active at node " + node.number(), () -> active[0]);
    }
  }

  private void awaitActive(ZonedNode node, String table, boolean[] active) {
    region.call(
        node,
        "DescribeTable",
        "{\"TableName\":\"" + table + "\"}",
        response -> {
          active[0] = response.body().contains("\"TableStatus\":\"ACTIVE\"");
          if (!active[0]) {
            awaitActive(node, table, active);
          }
        });
  }

  /// Checks an invariant after every step, or less often in runs with hundreds of partitions.
  private void enforce(Invariant invariant) {
    int every = splits == 0 ? 1 : STEPS_BETWEEN_CHECKS;
    long[] steps = new long[1];
    simulator.afterEachStep(() -> {
      if (steps[0]++ % every == 0) {
        invariant.check();
      }
    });
  }

  private Splits splitting() {
    String table = "\"TableName\":\"" + Session.TABLE + "\"";
    if (splits > 0) {
      return new Splits(session, List.of(table, table + ",\"IndexName\":\"global\""), splits);
    }
    String other = "\"TableName\":\"" + IndexedItems.TABLE + "\"";
    List<String> targets =
        indexed ? List.of(table, other, other + ",\"IndexName\":\"byG\"") : List.of(table);
    return new Splits(
        session, targets, random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(SPLITS_MAX));
  }

  private List<Workload> workloads(int clients) {
    if (indexed) {
      return List.of(new IndexedItems(session, clients), new Counters(session, 1));
    }
    List<Workload> drawn = new ArrayList<>();
    List<Workload> all =
        List.of(
            new Counters(session, clients),
            new Registers(session, clients),
            new Lists(session, clients),
            new Scans(session, 30),
            new EventualReads(session, region, clients),
            new Expiring(session));
    for (Workload workload : all) {
      if (random.nextInt(3) > 0) {
        drawn.add(workload);
      }
    }
    return drawn.isEmpty() ? all : drawn;
  }

  /// Ends all faults, waits for the region to recover and the workloads to finish, and checks that
  /// the final state survives a simultaneous restart of all nodes.
  private void heal(List<Workload> workloads) {
    region.heal();
    await("all nodes serve", region::serves);
    long target = session.responses() + 100;
    await("clients are answered", () -> session.responses() >= target);
    session.stop();
    await("requests end", () -> region.inFlight() == 0);
    workloads.forEach(Workload::finish);
    ReplicasAgree agreement = new ReplicasAgree(region);
    awaitQuiescence(agreement);
    matchIndexes();
    awaitQuiescence(agreement);
    agreement.check();
    region.nodes().forEach(node -> node.machine().kill());
    await("all nodes serve again", region::serves);
    awaitQuiescence(agreement);
    matchIndexes();
    awaitQuiescence(agreement);
    agreement.check();
    checkStream();
    histories.checkAll();
    stage = "nothing is left over";
    new NothingLeftOver(region).await();
  }

  /// Waits for the last items to expire, then reads the stream to its end and compares it with the
  /// table.
  private void checkStream() {
    long expired = simulator.nowNanos() + EXPIRY_NANOS_MAX;
    await("what has expired goes", () -> simulator.nowNanos() >= expired);
    boolean[] drained = new boolean[1];
    follower.drain(() -> drained[0] = true);
    await("the stream is followed to its end", () -> drained[0]);
    Set<String> items = new HashSet<>();
    boolean[] scanned = new boolean[1];
    scan("", items, () -> scanned[0] = true);
    await("the table is scanned", () -> scanned[0]);
    stage = "comparing the stream with the table";
    follower.check(items);
  }

  private void scan(String from, Set<String> items, Runnable done) {
    String body = "{\"TableName\":\"%s\",\"ConsistentRead\":true%s}".formatted(Session.TABLE, from);
    region.call(
        "Scan",
        body,
        response -> {
          if (!response.isOk()) {
            scan(from, items, done);
            return;
          }
          items.addAll(StreamFollower.objects(response.body()));
          Matcher next = LAST_KEY.matcher(response.body());
          if (next.find()) {
            scan(",\"ExclusiveStartKey\":" + next.group(1), items, done);
          } else {
            done.run();
          }
        });
  }

  private void awaitQuiescence(ReplicasAgree agreement) {
    await("rest", agreement::problem, RECOVERY_NANOS_MAX);
  }

  private void matchIndexes() {
    if (indexed || splits > 0) {
      IndexesMatch indexes = new IndexesMatch(region);
      await("indexes", indexes::problem, INDEXES_NANOS_MAX);
      boolean[] active = new boolean[1];
      awaitIndexes(active);
      await("every index is ACTIVE", () -> active[0]);
      region.hit("simulation.indexes-compared");
    }
  }

  private void awaitIndexes(boolean[] active) {
    region.call(
        "DescribeTable",
        "{\"TableName\":\"" + (indexed ? IndexedItems.TABLE : Session.TABLE) + "\"}",
        response -> {
          active[0] = response.isOk() && !response.body().contains("\"IndexStatus\":\"CREATING\"");
          if (!active[0]) {
            awaitIndexes(active);
          }
        });
  }

  /// Polls until `problem` returns an empty string.
  private void await(String what, Supplier<String> problem, long nanosMax) {
    stage = what;
    long[] next = new long[1];
    try {
      simulator.await(
          () -> {
            if (simulator.nowNanos() < next[0]) {
              return false;
            }
            next[0] = simulator.nowNanos() + 10 * MILLI;
            return problem.get().isEmpty();
          },
          nanosMax);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + ": " + problem.get(), e);
    }
  }

  private void await(String what, BooleanSupplier condition) {
    stage = what;
    simulator.await(condition, RECOVERY_NANOS_MAX);
  }
}
