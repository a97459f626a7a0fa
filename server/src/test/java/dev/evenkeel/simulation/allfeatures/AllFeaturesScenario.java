package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.guarantees.Dataset;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import dev.evenkeel.simulation.invariant.NothingLeftOver;
import dev.evenkeel.simulation.seeds.Exempted;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One run of a [Plan], fully determined by its seed.
public final class AllFeaturesScenario {

  private static final List<String> REGIONS = List.of("east", "west", "north");

  private final Plan plan;
  private final Deployment all;

  /// @param events the probes that have fired in any region
  public record Result(long traceHash, Set<String> events, List<Exempted> exempted) {}

  private AllFeaturesScenario(Plan plan, RetentionLimits retention) {
    this.plan = plan;
    this.all = new Deployment(plan, retention);
  }

  public static Result run(long seed) {
    return run(Plan.of(seed));
  }

  /// @throws AssertionError if a check fails; the message lists the operator's steps
  public static Result run(Plan plan) {
    return run(plan, RetentionLimits.DEFAULT);
  }

  public static Result run(Plan plan, RetentionLimits retention) {
    return run(plan, retention, AllFeaturesScenario::finish);
  }

  /// Omits the final checks, to show what the steps detect on their own.
  static void runSteps(Plan plan) {
    run(plan, RetentionLimits.DEFAULT, AllFeaturesScenario::finishSteps);
  }

  private static Result run(
      Plan plan, RetentionLimits retention, Consumer<AllFeaturesScenario> end) {
    AllFeaturesScenario scenario = new AllFeaturesScenario(plan, retention);
    Deployment all = scenario.all;
    try {
      scenario.start();
      scenario.plan.steps().forEach(scenario::take);
      end.accept(scenario);
    } catch (AssertionError | RuntimeException e) {
      all.note("failed");
      throw new AssertionError(e.getMessage() + "\n" + String.join("\n", all.log), e);
    }
    Set<String> events = new TreeSet<>();
    all.clusters.forEach(each -> events.addAll(each.region.telemetry().probes().counts().keySet()));
    return new Result(all.simulator.traceHash(), events, all.exempted());
  }

  private void start() {
    int version = plan.isUpgraded() ? Feature.NEWEST - 1 : Feature.NEWEST;
    for (String name : REGIONS.subList(0, plan.regions())) {
      // A stand-in needs a spare node.
      int firstNodes = plan.has(Trouble.STALLED_RETURN) ? 4 : 3;
      int nodes = all.clusters.isEmpty() ? firstNodes : 1;
      Cluster cluster =
          Cluster.start(all, name, nodes, Cluster.ArchiveBucket.create(all.simulator), version);
      all.clusters.add(cluster);
      if (plan.isBusy(all.clusters.size() - 1)) {
        cluster.create(Cluster.ORDERS, new Dataset());
        cluster.create(Cluster.PLAIN, new Dataset());
      }
    }
    @Nullable Cluster first = hasPeers() ? createGlobalTable() : null;
    for (Cluster cluster : all.clusters) {
      cluster.resources.change();
      if (plan.isUpgraded()) {
        all.note("upgrading " + cluster.name());
        new NodeChanges(cluster).upgrade();
        all.sleep(2 * SECOND);
      }
      cluster.ensureConsumers();
      if (plan.has(Part.VECTORS) && cluster.tables.containsKey(Cluster.ORDERS)) {
        CheckedVectors.ensure(cluster.calls, Cluster.ORDERS);
      }
    }
    if (first != null) {
      if (plan.has(Part.VECTORS)) {
        CheckedVectors.ensure(first.calls, Site.TABLE);
      }
      all.clusters.forEach(cluster -> cluster.global().awaitSettled());
    }
  }

  private boolean hasPeers() {
    return plan.regions() > 1;
  }

  /// Returns the cluster that has created it.
  private Cluster createGlobalTable() {
    all.world.pairAll();
    Cluster first = all.any(all.clusters);
    first.create(Site.TABLE, all.global);
    all.sleep(SECOND);
    all.others(first).forEach(cluster -> new ReplicaChanges(cluster).add());
    return first;
  }

  private void take(Plan.Step step) {
    for (Trouble trouble : step.trouble()) {
      // Trouble begins before the procedure, during its first request, soon after, or later.
      long delay =
          all.any(
              List.of(
                  all.random.nextLong(2 * SECOND),
                  all.random.nextLong(2 * SECOND),
                  2 * SECOND + all.random.nextLong(20 * MILLI),
                  2 * SECOND + all.random.nextLong(SECOND),
                  2 * SECOND + all.random.nextLong(6 * SECOND)));
      // A wrong start must last until the cleanup has run.
      long seconds = trouble == Trouble.START_FAR_AHEAD ? 35 : all.any(List.of(1, 2, 4, 8, 20));
      all.schedule(trouble, step.region(), delay, seconds * SECOND + all.random.nextLong(SECOND));
    }
    all.sleep(2 * SECOND);
    Cluster cluster = all.clusters.get(step.region());
    all.note(step.procedure() + " in " + cluster.name());
    step.procedure().run(cluster);
    if (step.procedure().losesWrites()) {
      all.extraIndex.noteLoss();
    }
    if (step.procedure().interruptsJobs()) {
      cluster.noteInterruption();
    }
    all.clusters.forEach(Cluster::ensureConsumers);
    if (all.random.nextBoolean()) {
      all.note("checking");
      all.clusters.forEach(this::check);
    }
  }

  private void check(Cluster cluster) {
    all.others(cluster).forEach(other -> ReplicaChanges.noteReceived(cluster, other));
    cluster.tables.values().forEach(CheckedTable::checkItems);
    cluster.resources.check();
    cluster.housekeeping.check();
    cluster.settings.checkIn(cluster);
    cluster.finishJobs();
  }

  private void finishSteps() {
    all.clusters.forEach(this::check);
    if (hasPeers()) {
      all.extraIndex.check();
    }
  }

  private void finish() {
    all.awaitCalm();
    all.note("all trouble has ended");
    all.clusters.forEach(Cluster::acceptClock);
    List<Runnable> transactions =
        all.clusters.stream()
            .map(each -> each.table(hasPeers() ? Site.TABLE : Cluster.ORDERS).expectTransaction())
            .toList();
    for (Cluster cluster : all.clusters) {
      check(cluster);
      if (plan.isBusy(all.clusters.indexOf(cluster)) || all.random.nextInt(3) == 0) {
        new Copies(cluster).checkRestorable();
      }
      // Comes second, because the other check waits until a clock's correction is recorded.
      cluster.housekeeping.checkHistory();
    }
    transactions.forEach(Runnable::run);
    if (hasPeers()) {
      all.checkConvergence();
      all.extraIndex.check();
    }
    all.clusters.forEach(cluster -> cluster.tables.values().forEach(CheckedTable::pause));
    for (Cluster cluster : all.clusters) {
      check(cluster);
      all.any(cluster.tables.values()).checkIndexes();
      checkStreams(cluster);
      cluster.resources.checkRevoked();
      all.eventually(() -> {
        ClientResponse jobs = cluster.calls.ok("ListJobs", "{}");
        Guarantee.JOBS_END.require(
            Set.of("done", "failed").containsAll(Calls.members(jobs, "state")), jobs);
      });
    }
    Cluster any = all.any(all.clusters);
    if (plan.has(Part.SCRUB)) {
      any.admin.scrub();
    }
    if (hasPeers()) {
      any.verifyReplicas();
    }
    for (Cluster cluster : all.clusters) {
      all.eventually(() -> {
        String problem = new NothingLeftOver(cluster.region).problem();
        Guarantee.JOBS_END.require(problem.isEmpty(), cluster.name(), problem);
      });
    }
  }

  /// The check of a consumer includes that of its stream.
  private void checkStreams(Cluster cluster) {
    if (plan.has(Part.TRIGGERS)) {
      cluster.triggers.check();
    }
    if (plan.has(Part.KINESIS)) {
      cluster.destinations.check();
    }
    if (!plan.has(Part.TRIGGERS) && !plan.has(Part.KINESIS)) {
      all.eventually(() -> cluster.tables.values().forEach(CheckedTable::checkStream));
    }
  }
}
