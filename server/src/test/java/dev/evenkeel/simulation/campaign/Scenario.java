package dev.evenkeel.simulation.campaign;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.node.TestPartitions;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.Region;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.invariant.AppliedStateStays;
import dev.evenkeel.simulation.invariant.BoundedGrowth;
import dev.evenkeel.simulation.invariant.Histories;
import dev.evenkeel.simulation.invariant.NothingLeftOver;
import dev.evenkeel.simulation.invariant.TotalsMatchItems;
import dev.evenkeel.simulation.workload.Counters;
import dev.evenkeel.simulation.workload.Lists;
import dev.evenkeel.simulation.workload.Registers;
import dev.evenkeel.simulation.workload.Scans;
import dev.evenkeel.simulation.workload.Session;
import dev.evenkeel.simulation.workload.Tables;
import dev.evenkeel.simulation.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// One run of the single-node simulation, from the first start to the final check. The seed selects
/// the workloads and faults.
final class Scenario {

  /// One in this many seeds injects no faults, and then no request may fail.
  private static final int QUIET_ONE_IN = 10;

  private static final int REQUESTS_MAX = 64;

  /// The groups of the system table and of the first table, for any partition count.
  private static final long[] GROUPS = {1, 2, 3, 4, 5};

  private final Simulator simulator;
  private final RandomGenerator random;
  private final RegionFaults faults;
  private final boolean quiet;
  private final Region region;
  private final Histories histories;
  private final TotalsMatchItems totals;
  private final Session session;

  /// The names of the injected faults.
  private Set<String> activeFaults = Set.of();

  /// The summary of a run.
  ///
  /// @param traceHash a hash of all events
  /// @param incarnations the number of times the node was started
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

  private Scenario(long seed, RegionFaults faults, Telemetry telemetry) {
    this.faults = faults;
    this.simulator = new Simulator(seed);
    this.random = simulator.stream("scenario");
    this.quiet = faults.areDrawn() && Math.floorMod(seed, QUIET_ONE_IN) == 0;
    int padding = random.nextInt(3) == 0 ? 60_000 : 1_000;
    this.region =
        new Region(
            simulator,
            logOptions(),
            telemetry,
            TestPartitions.pick(simulator.stream("partitions")));
    this.histories = new Histories(region);
    this.totals = new TotalsMatchItems(region, GROUPS[1]);
    this.session = new Session(region, histories, padding, quiet);
  }

  /// Runs the scenario with the faults that the seed selects.
  ///
  /// @param telemetry accumulates event counts across runs
  /// @throws FailedRun if an invariant is violated; the message explains how to reproduce it
  static Result run(long seed, Telemetry telemetry) {
    return run(seed, RegionFaults.DRAWN, telemetry);
  }

  /// Runs the scenario with the given faults.
  static Result run(long seed, RegionFaults faults, Telemetry telemetry) {
    Scenario scenario = new Scenario(seed, faults, telemetry);
    try {
      return scenario.run();
    } catch (AssertionError e) {
      throw new FailedRun(
          "seed %d, after %d steps: %s%nbefore:%n%s"
              .formatted(
                  seed, scenario.simulator.steps(), e.getMessage(), scenario.simulator.tail()),
          scenario.faultSchedule(),
          e);
    }
  }

  /// Returns the fault schedule up to the current time.
  private Shrinking.FaultSchedule faultSchedule() {
    return new Shrinking.FaultSchedule(
        activeFaults, Math.min(simulator.nowNanos() / MILLI + 1, faults.untilMillis()));
  }

  private static LogOptions logOptions() {
    return new LogOptions(
        "log", 1 << 20, 512 << 10, 256 << 10, 1 << 20, 1 << 20, 2, Duration.ofMillis(100));
  }

  private Result run() {
    region.start();
    createTable();
    AppliedStateStays applied = new AppliedStateStays(region, GROUPS);
    BoundedGrowth growth = new BoundedGrowth(region, REQUESTS_MAX);
    simulator.afterEachStep(applied::check);
    simulator.afterEachStep(growth::check);
    simulator.afterEachStep(totals::check);
    List<Workload> workloads = workloads();
    workloads.forEach(Workload::start);
    if (!quiet) {
      activeFaults = faults.begin(region, random);
    }
    long end = simulator.nowNanos() + SECOND / 2 + random.nextLong(2 * SECOND);
    simulator.await(() -> region.isOver() || simulator.nowNanos() >= end, 10 * SECOND);
    if (!region.isOver()) {
      heal(workloads);
    }
    return new Result(
        simulator.traceHash(),
        simulator.steps(),
        region.node().incarnations(),
        session.responses(),
        histories.checked(),
        simulator.nowNanos());
  }

  private void createTable() {
    simulator.await(() -> region.node().service() != null, 10 * SECOND);
    boolean[] active = new boolean[1];
    region.call("CreateTable", Session.creation(Session.TABLE), response -> awaitActive(active));
    simulator.await(() -> active[0], 10 * SECOND);
  }

  private void awaitActive(boolean[] active) {
    region.call(
        "DescribeTable",
        "{\"TableName\":\"" + Session.TABLE + "\"}",
        response -> {
          active[0] = response.body().contains("\"TableStatus\":\"ACTIVE\"");
          if (!active[0]) {
            awaitActive(active);
          }
        });
  }

  private List<Workload> workloads() {
    List<Workload> drawn = new ArrayList<>();
    int clients = 1 + random.nextInt(4);
    List<Workload> all =
        List.of(
            new Counters(session, clients),
            new Registers(session, clients),
            new Lists(session, clients),
            new Scans(session, 30),
            new Tables(session, 1 + random.nextInt(30)));
    for (Workload workload : all) {
      if (random.nextInt(3) > 0) {
        drawn.add(workload);
      }
    }
    return drawn.isEmpty() ? all : drawn;
  }

  /// Ends all faults, lets the workloads finish, and checks that the final state survives a
  /// restart.
  private void heal(List<Workload> workloads) {
    region.heal();
    simulator.await(() -> region.isOver() || region.node().service() != null, 60 * SECOND);
    if (region.isOver()) {
      // The last log batch was corrupted, and the node has only now started or failed to start.
      return;
    }
    long target = session.responses() + 100;
    simulator.await(() -> session.responses() >= target, 60 * SECOND);
    session.stop();
    simulator.await(() -> region.inFlight() == 0 && region.serves(), 60 * SECOND);
    workloads.forEach(Workload::finish);
    totals.checkNow();
    int incarnation = region.node().incarnations();
    region.restartGracefully();
    simulator.await(
        () -> region.node().incarnations() > incarnation && region.node().service() != null,
        60 * SECOND);
    totals.checkNow();
    histories.checkAll();
    new NothingLeftOver(region, RetentionLimits.DEFAULT).await();
  }
}
