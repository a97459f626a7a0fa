package dev.evenkeel.simulation;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.JobPace;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the scheduler with jobs that always have work. Rates are in slices per simulated second.
class BackgroundSchedulerTest {
  private static final long LATE_NANOS = 5_000_000;
  private static final long SHORT_DELAY_NANOS = 1_800_000;
  private static final Pattern BUDGET = Pattern.compile("(?m)^evenkeel_background_budget (\\S+)");

  private final Simulator simulator = new Simulator(1);
  private final Telemetry telemetry = new Telemetry();
  private final List<SimulatedTasks> tasks = new ArrayList<>();
  private boolean isBusy = true;
  private boolean isCongested;
  private JobPace chosen = JobPace.NORMAL;
  private final SimulatedNode<BackgroundScheduler> node =
      new SimulatedNode<>(
          simulator,
          "node",
          (environment, _) -> {
            tasks.add((SimulatedTasks) environment.tasks());
            return new BackgroundScheduler(environment, telemetry, new Conditions());
          });
  private final BackgroundScheduler scheduler;

  BackgroundSchedulerTest() {
    node.start();
    simulator.await(() -> node.service() != null, SECOND);
    scheduler = Objects.requireNonNull(node.service());
  }

  private final class Conditions implements BackgroundScheduler.Conditions {
    @Override
    public boolean isBusy() {
      return isBusy;
    }

    @Override
    public boolean isCongested() {
      return isCongested;
    }

    @Override
    public JobPace pace() {
      return chosen;
    }
  }

  @Test
  void spareCapacityLiftsOnlyDefaultLimits() {
    node.queueDelayNanos(LATE_NANOS);
    node.idleCpuShare(0.5);
    AtomicInteger byDefault =
        start(
            Work.BACKUP,
            scheduler.newPace(Work.BACKUP, Pace.Limit.underLoad(64 * Work.BACKUP.slice())));
    AtomicInteger explicit = startLimited(Work.SCRUB, 64);
    run(2);
    assertThat(rate(byDefault)).isGreaterThan(300);
    assertThat(rate(explicit)).isBetween(60, 65);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void jobsYieldSoonAfterAResourceRunsOut(boolean isCpu) {
    node.queueDelayNanos(LATE_NANOS);
    node.idleCpuShare(0.5);
    AtomicInteger job = start(Work.EXPORT);
    run(1);
    assertThat(rate(job)).isGreaterThan(300);
    node.idleCpuShare(isCpu ? 0.02 : 0.5);
    isCongested = !isCpu;
    run(3);
    assertThat(rate(job)).isLessThan(50);
  }

  @Test
  void aJobGivesUpItsCpuOnlyWhileItUsesSpareCapacity() {
    start(Work.EXPORT);
    run(2);
    assertThat(tasks.getLast().cpuYields).isZero();
    node.idleCpuShare(0.5);
    run(2);
    assertThat(tasks.getLast().cpuYields).isGreaterThan(300);
    tasks.getLast().cpuYields = 0;
    scheduler.pace(Work.TTL).yieldAfter(Work.TTL.slice());
    assertThat(tasks.getLast().cpuYields).isZero();
  }

  @Test
  void fullSpeedIgnoresRequestsButNotExplicitLimits() {
    chosen = JobPace.FULL;
    assertThat(scheduler.newPace(Work.BACKUP, Pace.Limit.underLoad(1024)).delayAfter(2048))
        .isZero();
    assertThat(scheduler.newPace(Work.BACKUP, Pace.Limit.whileBusy(1024)).delayAfter(2048))
        .isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void anIdleServerDelaysNoJob() {
    isBusy = false;
    node.queueDelayNanos(LATE_NANOS);
    for (Work work : Work.values()) {
      assertThat(scheduler.pace(work).delayAfter(1L << 30)).isZero();
      assertThat(scheduler.pace(work).stepSize(1 << 20)).isEqualTo(1 << 20);
    }
  }

  @Test
  void aBusyServerLimitsAStepToOneSlice() {
    assertThat(scheduler.pace(Work.SPLIT).stepSize(1 << 20)).isEqualTo(Work.SPLIT.slice());
  }

  @Test
  void aStepOfSeveralSlicesNeverExceedsItsEfficientSize() {
    Pace pace = scheduler.pace(Work.INDEX_BACKFILL);
    assertThat(pace.stepSize(1 << 20, 6)).isEqualTo(6 * Work.INDEX_BACKFILL.slice());
    assertThat(pace.stepSize(1 << 20, Integer.MAX_VALUE)).isEqualTo(1 << 20);
  }

  @Test
  void onlyAPermanentLimitAppliesToAnIdleServer() {
    isBusy = false;
    assertThat(scheduler.newPace(Work.SCRUB, Pace.Limit.always(1024)).delayAfter(2048))
        .isEqualTo(Duration.ofSeconds(2));
    assertThat(scheduler.newPace(Work.SCRUB, Pace.Limit.whileBusy(1024)).delayAfter(2048)).isZero();
  }

  @Test
  void aJobFollowsTheQueueingDelay() {
    AtomicInteger job = start(Work.EXPORT);
    run(2);
    assertThat(rate(job)).isGreaterThan(160);
    node.queueDelayNanos(LATE_NANOS);
    assertThat(rate(job)).isLessThan(50);
    node.queueDelayNanos(0);
    run(2);
    assertThat(rate(job)).isGreaterThan(80);
  }

  @Test
  void shortDelaysWithAnotherCauseDoNotSlowAJob() {
    node.queueDelayNanos(SHORT_DELAY_NANOS);
    AtomicInteger job = start(Work.EXPORT);
    run(4);
    assertThat(rate(job)).isGreaterThan(160);
  }

  @Test
  void shortDelaysThatAJobCausesSlowIt() {
    AtomicInteger job = start(Work.EXPORT);
    delayAboveBudget(200);
    run(20);
    assertThat(rate(job)).isBetween(120, 200);
  }

  @Test
  void theToleranceFallsAfterTheOtherCauseHasEnded() {
    node.queueDelayNanos(SHORT_DELAY_NANOS);
    AtomicInteger job = start(Work.EXPORT);
    run(1);
    node.queueDelayNanos(0);
    run(20);
    delayAboveBudget(200);
    run(2);
    assertThat(rate(job)).isBetween(120, 200);
  }

  /// From now on, the jobs delay requests whenever their budget exceeds the given rate.
  private void delayAboveBudget(int rate) {
    Matcher budget = BUDGET.matcher(telemetry.scrape());
    assertThat(budget.find()).isTrue();
    node.queueDelayNanos(Double.parseDouble(budget.group(1)) > rate ? SHORT_DELAY_NANOS : 0);
    simulator.after(SECOND / 50, "delay", () -> delayAboveBudget(rate));
  }

  @Test
  void twoJobsShareOneBudgetRegardlessOfTheirTasks() {
    AtomicInteger single = start(Work.EXPORT);
    AtomicInteger first = start(Work.IMPORT);
    AtomicInteger second = start(Work.IMPORT);
    run(4);
    assertThat(single.get()).isBetween(260, 310);
    assertThat(first.get() + second.get()).isBetween(260, 310);
  }

  @Test
  void repairGoesFirst() {
    AtomicInteger export = start(Work.EXPORT);
    AtomicInteger repair = startLimited(Work.REPAIR, 400);
    run(1);
    assertThat(repair.get()).isGreaterThan(65);
    assertThat(export.get()).isBetween(31, 33);
  }

  @Test
  void otherJobsGetWhatRepairMayNotUse() {
    AtomicInteger export = start(Work.EXPORT);
    AtomicInteger repair = startLimited(Work.REPAIR, 50);
    run(2);
    assertThat(rate(repair)).isBetween(48, 51);
    assertThat(rate(export)).isBetween(130, 175);
  }

  @Test
  void everyJobKeepsItsMinimumUnderOverload() {
    node.queueDelayNanos(LATE_NANOS);
    AtomicInteger repair = startLimited(Work.REPAIR, 400);
    AtomicInteger scrub = startLimited(Work.SCRUB, 40);
    AtomicInteger ttl = start(Work.TTL);
    run(1);
    assertThat(rate(repair)).isBetween(95, 101);
    assertThat(rate(scrub)).isBetween(9, 11);
    assertThat(rate(ttl)).isBetween(31, 33);
  }

  @Test
  void aBlockedJobLeavesItsShareToOthers() {
    node.fork(
        "blocked",
        () -> {
          charge(scheduler.pace(Work.REPAIR), Work.REPAIR.slice());
          new Semaphore(0).acquireUninterruptibly();
        });
    AtomicInteger export = start(Work.EXPORT);
    run(1);
    assertThat(rate(export)).isGreaterThan(100);
  }

  @Test
  void anUnusedBudgetDoesNotGrow() {
    startLimited(Work.SCRUB, 20);
    run(10);
    assertThat(rate(start(Work.EXPORT))).isLessThan(65);
  }

  @Test
  void samplingEndsWithTheLastJob() {
    node.fork("short", () -> charge(scheduler.pace(Work.TTL), 3L * Work.TTL.slice()));
    run(1);
    long timers = node.timers();
    run(10);
    assertThat(node.timers()).isEqualTo(timers);
    assertThat(telemetry.scrape()).contains("evenkeel_background_slices_total{work=\"ttl\"} 3");
  }

  private AtomicInteger start(Work work) {
    return start(work, scheduler.pace(work));
  }

  /// Starts a task, and returns the count of its slices.
  private AtomicInteger start(Work work, Pace pace) {
    AtomicInteger slices = new AtomicInteger();
    node.fork(
        "job",
        () -> {
          do {
            charge(pace, work.slice());
          } while (slices.incrementAndGet() < 100_000);
        });
    return slices;
  }

  private AtomicInteger startLimited(Work work, double slicesPerSecond) {
    return start(work, scheduler.newPace(work, Pace.Limit.always(slicesPerSecond * work.slice())));
  }

  private static void charge(Pace pace, long amount) {
    try {
      pace.charge(amount);
    } catch (InterruptedIOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int rate(AtomicInteger slices) {
    int before = slices.get();
    run(1);
    return slices.get() - before;
  }

  private void run(int seconds) {
    long end = simulator.nowNanos() + seconds * SECOND;
    simulator.after(seconds * SECOND, "end", () -> {});
    simulator.await(() -> simulator.nowNanos() >= end, 2 * end);
  }
}
