package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.tools.rollout.Progress;
import dev.evenkeel.tools.rollout.RolloutException;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// A rollout amid other faults. Its own process may crash, and the operator may abort it.
public final class InterruptedRollout extends SimulatedRollout {

  private final RandomGenerator random;

  /// The operator aborts the rollout after this many restarts.
  private final int abortsAfter;

  private boolean hasEndedAsAsked;

  public InterruptedRollout(Calls calls, RandomGenerator random) {
    super(calls);
    this.random = random;
    this.abortsAfter = 1 + random.nextInt(6);
  }

  /// Starts the rollout if the cluster allows it, and resumes it until it has ended. All nodes must
  /// then run the version that it reports.
  ///
  /// @return what the operator is told
  public String runToEnd() {
    List<String> obstacles = plan(calls.anyProcess(), Duration.ofSeconds(1));
    if (!obstacles.isEmpty()) {
      return obstacles.toString();
    }
    long deadline = calls.simulator.nowNanos() + 5 * Calls.TIMEOUT;
    while (true) {
      try {
        Progress end = run();
        assertThat(state().plan().members())
            .map(member -> version(node(member.url())))
            .as("%s", log)
            .containsOnly(end.phase() == Progress.Phase.COMPLETE ? NEW : OLD);
        hasEndedAsAsked = end.phase() == Progress.Phase.COMPLETE || restarts.size() >= abortsAfter;
        return end.phase() + " " + end.reason();
      } catch (RolloutException e) {
        Guarantee.JOBS_END.require(calls.simulator.nowNanos() < deadline, e, log);
        calls.sleep(Calls.SECOND);
      }
    }
  }

  /// Whether the rollout has completed, or the operator has aborted it.
  public boolean hasEndedAsAsked() {
    return hasEndedAsAsked;
  }

  /// Another node can crash just after the rollout has checked it.
  @Override
  void checkBeforeStopping(ZonedNode node) {}

  @Override
  public void save(Progress progress) {
    super.save(progress);
    if (random.nextInt(8) == 0) {
      throw new Crash();
    }
  }

  @Override
  public void checkRequests() throws RolloutException {
    if (restarts.size() >= abortsAfter) {
      throw RolloutException.rollBack("aborted");
    }
  }
}
