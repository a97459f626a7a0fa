package dev.evenkeel.control.status;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.http.Health;
import dev.evenkeel.platform.environment.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks whether writes through this process can succeed. Thread-safe.
///
/// A check sends an empty write batch to a sample of partitions. The batch follows the path of a
/// client write but adds nothing to the log. It is accepted only by a leader that has a lease and
/// free space on a quorum of disks. The process is ready if most partitions accept it. Requiring
/// all of them would let one unavailable partition take every process out of the load balancer.
public final class Readiness {
  private static final int SAMPLE_MAX = 9;

  /// Below one second, the default timeout of a Kubernetes probe.
  private static final Duration TIMEOUT = Duration.ofMillis(800);

  /// Requests within this period share one check, because the endpoint is unauthenticated.
  private static final long SHARED_NANOS = Duration.ofSeconds(1).toNanos();

  /// How long a late success speaks for the following checks. It spans several probes.
  private static final long LATE_NANOS = Duration.ofSeconds(30).toNanos();

  private final Environment environment;
  private final Catalogue catalogue;
  private final RequestRouter router;
  private final AtomicReference<@Nullable Check> latest = new AtomicReference<>();

  /// The last check that succeeded after its timeout, unless a check has failed since. Writes are
  /// then slow, perhaps on all nodes, and being unready would turn that into an outage. A prompt
  /// success does not clear the field, because the latency of a busy machine varies widely.
  private volatile @Nullable Check lateSuccess;

  public Readiness(Environment environment, Catalogue catalogue, RequestRouter router) {
    this.environment = environment;
    this.catalogue = catalogue;
    this.router = router;
  }

  /// Reports the result of a check that began at most a second ago. Does not block.
  ///
  /// @param done called once, on any thread
  public void check(Consumer<Health> done) {
    long now = environment.clock().monotonicNanos();
    @Nullable Check check = latest.get();
    if (check != null && now - check.startedAt < SHARED_NANOS) {
      var _ = check.result.thenAccept(done);
      return;
    }
    Check next = new Check(now);
    if (latest.compareAndSet(check, next)) {
      environment.tasks().fork("readiness", next::run);
    }
    check(done);
  }

  /// Returns an evenly spaced sample of all partitions. It is deterministic, so that the result is
  /// stable.
  private List<Long> sample() {
    List<Long> all =
        Stream.concat(
                Stream.of(SystemPartition.ID),
                catalogue.sample(SAMPLE_MAX).stream()
                    .filter(Table::servesItems)
                    .flatMap(table -> table.schema().partitioning().groups().stream()))
            .toList();
    int size = Math.min(SAMPLE_MAX, all.size());
    return IntStream.range(0, size)
        .mapToObj(i -> all.get((int) ((long) i * all.size() / size)))
        .toList();
  }

  private final class Check {
    private final long startedAt;
    private final CompletableFuture<Health> result = new CompletableFuture<>();
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private volatile String problem = "no response from a leader";

    Check(long startedAt) {
      this.startedAt = startedAt;
    }

    void run() {
      List<Long> groups = sample();
      environment.tasks().after(TIMEOUT, () -> expire(groups.size()));
      for (long group : groups) {
        router.change(
            new Request.BatchWrite(group, List.of()), outcome -> record(outcome, groups.size()));
      }
    }

    /// Records one response. A throttling partition counts as writable, because it rejected only
    /// this request.
    private void record(WriteOutcome outcome, int sampled) {
      if (outcome instanceof WriteOutcome.Unavailable(var reason)) {
        problem = reason;
      }
      if (outcome instanceof WriteOutcome.Batch || outcome instanceof WriteOutcome.Rejected) {
        if (accepted.incrementAndGet() == sampled / 2 + 1 && !result.complete(Health.READY)) {
          lateSuccess = this;
        }
      } else if (failed.incrementAndGet() == Math.ceilDiv(sampled, 2)) {
        lateSuccess = null;
      }
    }

    private void expire(int sampled) {
      String reason =
          accepted.get() + " of " + sampled + " sampled partitions accept writes: " + problem;
      @Nullable Check late = lateSuccess;
      boolean isOnlySlow = late != null && startedAt - late.startedAt < LATE_NANOS;
      result.complete(isOnlySlow ? Health.READY : new Health(false, Map.of("reason", reason)));
    }
  }
}
