package dev.evenkeel.control.health;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.MonitoringMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.control.membership.RegionReplicas;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.membership.Survey;
import dev.evenkeel.control.membership.Surveyor;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Obtains the region's health verdict. The system leader computes it, and every other process
/// requests it from the leader, through a peer if necessary.
///
/// Thread-safe. All methods block.
public final class VerdictService {
  /// Shorter than the CLI's timeout for `/status`.
  private static final Duration DEADLINE = Duration.ofSeconds(4);

  /// A request passes through at most one peer on its way to the leader.
  private static final int HOPS_MAX = 2;

  /// The delays between surveys while a finding may be transient, and between requests while the
  /// system partition changes its leader.
  private static final List<Duration> RETRY_DELAYS =
      Stream.of(20, 100, 250, 500).map(Duration::ofMillis).toList();

  /// Periodic checks reuse a verdict for this long, plus [#REUSE_PER_GROUP] for each group, which
  /// bounds their CPU use in a large region.
  private static final Duration REUSE = Duration.ofMillis(900);

  private static final Duration REUSE_PER_GROUP = Duration.ofNanos(500_000);

  private final Tasks tasks;
  private final Clock clock;
  private final RegionView region;
  private final RegionReplicas replicas;
  private final Surveyor surveyor;

  /// Held while a verdict is computed; callers that wait for it share the next result.
  private final ReentrantLock computing = new ReentrantLock();

  /// Guarded by `computing`.
  private @Nullable Computed latest;

  /// A cached verdict.
  ///
  /// @param startedNanos when its first survey started, on the monotonic clock
  private record Computed(HealthVerdict verdict, long startedNanos, int groups) {}

  public VerdictService(
      Environment environment, RegionView region, RegionReplicas replicas, Surveyor surveyor) {
    this.tasks = environment.tasks();
    this.clock = environment.clock();
    this.region = region;
    this.replicas = replicas;
    this.surveyor = surveyor;
  }

  /// Returns a verdict based on surveys that started after this call.
  public HealthVerdict fresh() {
    return withinDeadline(true);
  }

  /// Returns a verdict that may be a few seconds old. Meant for periodic checks.
  public HealthVerdict recent() {
    return withinDeadline(false);
  }

  /// Handles a verdict request from another process.
  public HealthVerdict respond(MonitoringMessage.GetVerdict request) {
    return obtain(request.isFresh(), request.hopsLeft());
  }

  private HealthVerdict withinDeadline(boolean isFresh) {
    CompletableFuture<HealthVerdict> result = new CompletableFuture<>();
    Tasks.Timer timer = tasks.after(DEADLINE, () -> result.complete(noLeader()));
    tasks.fork(
        "health-verdict",
        () -> {
          Iterator<Duration> delays = RETRY_DELAYS.iterator();
          HealthVerdict verdict;
          do {
            verdict = obtain(isFresh, HOPS_MAX);
          } while (verdict.state() == HealthVerdict.State.UNKNOWN
              && !result.isDone()
              && pause(delays));
          result.complete(verdict);
          timer.cancel();
        });
    try {
      return result.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return HealthVerdict.unknown("the node is shutting down");
    } catch (ExecutionException e) {
      throw new IllegalStateException("this future should never complete exceptionally", e);
    }
  }

  private HealthVerdict obtain(boolean isFresh, int hopsLeft) {
    if (region.isSystemLeader()) {
      return computed(isFresh);
    }
    StorageNode self = region.localNodes().first();
    Optional<Long> likelyLeader =
        replicas.nodes(SystemPartition.ID, true).stream()
            .filter(node -> node != self.self() && self.isReachable(node))
            .filter(self.messenger()::isConnected)
            .filter(node -> !region.zones().of(node).isEmpty())
            .findFirst();
    if (likelyLeader.isEmpty() || hopsLeft == 0) {
      return noLeader();
    }
    long node = likelyLeader.get();
    CompletableFuture<CallOutcome<NodeMessage>> outcome = new CompletableFuture<>();
    self.messenger()
        .call(
            node,
            new MonitoringMessage.GetVerdict(isFresh, hopsLeft - 1),
            DEADLINE,
            outcome::complete);
    return outcome.join() instanceof CallOutcome.Responded<NodeMessage>(var response)
            && response instanceof MonitoringMessage.VerdictReport(var verdict)
        ? verdict
        : noLeader();
  }

  private static HealthVerdict noLeader() {
    return HealthVerdict.unknown(
        "the catalogue has no reachable leader: check the network, and bring back the nodes that"
            + " are unreachable");
  }

  private HealthVerdict computed(boolean isFresh) {
    long requestedAt = clock.monotonicNanos();
    computing.lock();
    try {
      if (latest == null || requestedAt - latest.startedNanos >= reuseNanos(latest, isFresh)) {
        latest = compute();
      }
      return latest.verdict;
    } finally {
      computing.unlock();
    }
  }

  private static long reuseNanos(Computed computed, boolean isFresh) {
    return isFresh ? 0 : REUSE.plus(REUSE_PER_GROUP.multipliedBy(computed.groups)).toNanos();
  }

  private Computed compute() {
    long startedAt = clock.monotonicNanos();
    Map<Long, Long> targetSlots = new HashMap<>();
    Iterator<Duration> delays = RETRY_DELAYS.iterator();
    try {
      while (true) {
        Survey survey = surveyor.survey();
        HealthAssessment assessment =
            new HealthAssessment(survey, region.zones(), targetSlots, this::absence);
        if (!assessment.isTransient() || !pause(delays)) {
          return new Computed(assessment.verdict(), startedAt, survey.groups().size());
        }
      }
    } catch (ApiException e) {
      return new Computed(HealthVerdict.unknown(String.valueOf(e.getMessage())), startedAt, 0);
    }
  }

  private Optional<HealthProblems.Absence> absence(long node) {
    Instant now = Instant.ofEpochMilli(region.peers().time().wallMillis());
    return region
        .absences()
        .waitFor(node)
        .map(wait -> new HealthProblems.Absence(wait.isRestart(), now.plus(wait.remaining())));
  }

  /// Waits for the next delay.
  ///
  /// @return false if there is none left, or the node is shutting down
  private boolean pause(Iterator<Duration> delays) {
    if (!delays.hasNext()) {
      return false;
    }
    try {
      tasks.pause(delays.next());
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
