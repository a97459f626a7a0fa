package dev.evenkeel.simulation.campaign;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.node.TestPartitions;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.Histories;
import dev.evenkeel.simulation.invariant.LedgerGrowth;
import dev.evenkeel.simulation.invariant.NothingLeftOver;
import dev.evenkeel.simulation.invariant.TransactionsEnd;
import dev.evenkeel.simulation.workload.Bank;
import dev.evenkeel.simulation.workload.Counters;
import dev.evenkeel.simulation.workload.Session;
import dev.evenkeel.simulation.workload.Splits;
import dev.evenkeel.simulation.workload.TransactedLists;
import dev.evenkeel.simulation.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// One run of a cluster whose clients transfer money and append to lists in transactions, while
/// coordinators and leaders crash. Every third seed has five nodes instead of three, so its ledger
/// is split during the run.
final class TransactionScenario {
  private static final int QUIET_ONE_IN = 10;
  private static final long TIMEOUT_NANOS = 40 * SECOND;
  private static final int SPLITS_MAX = 4;

  private final Simulator simulator;
  private final RandomGenerator random;
  private final RegionFaults faults;
  private final boolean quiet;
  private final ZonedRegion region;
  private final Session session;
  private final Histories histories;
  private final Bank bank;
  private final TransactedLists lists;
  private String stage = "start";

  /// The names of the injected faults.
  private Set<String> activeFaults = Set.of();

  /// @param responses the number of responses that clients received
  /// @param totals the number of times the bank's total was read
  record Result(long traceHash, long responses, int totals) {}

  private TransactionScenario(long seed, RegionFaults faults, Telemetry telemetry) {
    this.faults = faults;
    this.simulator = new Simulator(seed);
    this.random = simulator.stream("scenario");
    this.quiet = faults.areDrawn() && Math.floorMod(seed, QUIET_ONE_IN) == 0;
    this.region = new ZonedRegion(simulator, seed % 3 == 1 ? 5 : 3, ZonedRegion.LOG, telemetry);
    region.drawRebuildAfter();
    region.partitions(TestPartitions.pick(simulator.stream("partitions")));
    this.histories = new Histories(region);
    this.session = new Session(region, histories, 1_000, quiet);
    this.bank = new Bank(session, 2 + random.nextInt(2));
    this.lists = new TransactedLists(session, 2 + random.nextInt(2));
  }

  /// Runs the scenario with the faults that the seed selects.
  ///
  /// @throws FailedRun if an invariant is violated; the message explains how to reproduce it
  static Result run(long seed, Telemetry telemetry) {
    return run(seed, RegionFaults.DRAWN, telemetry);
  }

  /// Runs the scenario with the given faults.
  static Result run(long seed, RegionFaults faults, Telemetry telemetry) {
    TransactionScenario scenario = new TransactionScenario(seed, faults, telemetry);
    try {
      return scenario.run();
    } catch (AssertionError e) {
      throw new FailedRun(
          "transactions of seed %d, after %d steps, at %s: %s%nbefore:%n%s"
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
    await("all nodes serve", region::serves);
    List<String> tables = new ArrayList<>(List.of(Session.TABLE));
    for (int i = 0; i < Bank.TABLES; i++) {
      tables.add(Bank.table(i));
    }
    tables.forEach(this::create);
    bank.openAccounts();
    await("the accounts are open", bank::isOpen);
    List<String> targets = tables.stream().map(table -> "\"TableName\":\"" + table + "\"").toList();
    int splits = simulator.stream("number of splits").nextInt(SPLITS_MAX + 1);
    List<Workload> workloads =
        List.of(bank, lists, new Counters(session, 1), new Splits(session, targets, splits));
    workloads.forEach(Workload::start);
    stage = "faults";
    if (!quiet) {
      activeFaults = faults.begin(region, random);
    }
    long deadline = simulator.nowNanos() + 2 * SECOND + random.nextLong(4 * SECOND);
    simulator.await(() -> simulator.nowNanos() >= deadline, 20 * SECOND);
    region.heal();
    await("all nodes serve again", region::serves);
    session.stop();
    await("requests end", () -> region.inFlight() == 0);
    TransactionsEnd end = new TransactionsEnd(region);
    await("no transaction is left unfinished", end::isSettled);
    if (region.nodes().size() > 3) {
      stage = "the ledger has grown and its split parents are gone";
      // After a lost disk, this can take almost a minute.
      simulator.await(new LedgerGrowth(region)::isComplete, 2 * TIMEOUT_NANOS);
      region.hit("simulation.ledger-split");
    }
    bank.audit();
    lists.audit();
    await("the bank is audited", bank::isAudited);
    await("the lists are audited", lists::isAudited);
    stage = "order";
    workloads.forEach(Workload::finish);
    histories.checkAll();
    stage = "nothing is left over";
    new NothingLeftOver(region).await();
    return new Result(simulator.traceHash(), session.responses(), bank.totals());
  }

  private void create(String table) {
    boolean[] created = new boolean[1];
    ZonedNode first = region.nodes().iterator().next();
    region.call(first, "CreateTable", Session.creation(table), _ -> created[0] = true);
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
            simulator.after(MILLI, "look again", () -> awaitActive(node, table, active));
          }
        });
  }

  private void await(String what, BooleanSupplier condition) {
    stage = what;
    simulator.await(condition, TIMEOUT_NANOS);
  }
}
