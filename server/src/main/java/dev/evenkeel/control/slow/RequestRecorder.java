package dev.evenkeel.control.slow;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.SlowRequestMessage;
import dev.evenkeel.control.slow.SlowRequest.Kind;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.data.monitoring.SpanReceiver;
import dev.evenkeel.data.monitoring.TraceParent;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.rpc.UnreachablePeer;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import dev.evenkeel.platform.telemetry.RequestRecord;
import dev.evenkeel.platform.telemetry.RequestTrace;
import dev.evenkeel.platform.telemetry.Stage;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Receives every finished request of this process. It counts the stages, passes sampled requests
/// to the tracer, and keeps and logs those that were slow, failed or were throttled. Thread-safe.
public final class RequestRecorder implements RequestTrace.Listener, AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// The stages of faster requests are sampled, because counting them is a noticeable part of their
  /// cost.
  private static final long SAMPLED_BELOW_NANOS = 200_000;

  /// The duration selects the sample. A prime number works with any resolution of the clock.
  private static final int SAMPLE_INTERVAL = 31;

  private static final int SERVER_ERROR = 500;
  private static final Set<String> THROTTLING =
      Set.of(
          "ProvisionedThroughputExceededException", "ThrottlingException", "RequestLimitExceeded");

  private final LocalNodes nodes;
  private final LongSupplier clock;
  private final long startedNanos;
  private final Supplier<Duration> threshold;
  private final List<LatencyHistogram> stages;
  private final Map<Kind, Channel> channels = new EnumMap<>(Kind.class);

  /// Held while requests are diagnosed and logged.
  private final ReentrantLock polling = new ReentrantLock();

  private volatile @Nullable SpanReceiver spans;

  private record Channel(RecentRequests recent, RequestLog log, Counter total, LongAdder dropped) {}

  /// @param threshold a data request that takes this long is slow
  /// @param keptMax the number of requests that are kept of each kind
  public RequestRecorder(
      LocalNodes nodes,
      Clock clock,
      Telemetry telemetry,
      Supplier<Duration> threshold,
      int keptMax) {
    this.nodes = nodes;
    this.clock = clock::monotonicNanos;
    this.startedNanos = clock.monotonicNanos();
    this.threshold = threshold;
    this.stages =
        Stage.ALL.stream()
            .map(stage ->
                telemetry.latency(
                    "request.stage",
                    "Time that data requests spent in a stage.",
                    "stage",
                    stage.label()))
            .toList();
    for (Kind kind : Kind.values()) {
      channels.put(
          kind,
          new Channel(
              new RecentRequests(this::diagnose, keptMax),
              new RequestLog(clock.monotonicNanos()),
              telemetry.counter(
                  "slow.requests",
                  "Requests that were slow, failed or were throttled.",
                  "kind",
                  kind.label()),
              new LongAdder()));
    }
  }

  public BackgroundTask task() {
    return BackgroundTask.every("slow-request-log", POLL_INTERVAL, () -> poll(false));
  }

  public void sendSpansTo(SpanReceiver receiver) {
    spans = receiver;
  }

  public RequestTrace start(String operation) {
    return new RequestTrace(clock, this, operation);
  }

  /// Other operations than those of the data plane may wait by design, so only their failures
  /// count.
  @Override
  public void onFinished(
      RequestTrace trace, MeteredRequest request, long nanos, int status, String error) {
    boolean isData = DataOperations.contains(trace.operation());
    if (isData && (nanos >= SAMPLED_BELOW_NANOS || nanos % SAMPLE_INTERVAL == 0)) {
      trace.divide(nanos);
      countStages(trace, nanos < SAMPLED_BELOW_NANOS ? SAMPLE_INTERVAL : 1);
    }
    @Nullable SpanReceiver tracer = spans;
    if (tracer != null && (isData || request.traceHeader() != null)) {
      @Nullable TraceParent parent = TraceParent.parse(request.traceHeader());
      if (tracer.samples(parent)) {
        tracer.add(trace.toRecord(request.id(), nanos, status, error), parent);
      }
    }
    @Nullable Kind kind = status >= SERVER_ERROR ? Kind.FAILED : isData ? kind(nanos, error) : null;
    if (kind != null) {
      keep(kind, nanos, request, () -> trace.toRecord(request.id(), nanos, status, error));
    }
  }

  private @Nullable Kind kind(long nanos, String error) {
    if (!error.isEmpty() && THROTTLING.contains(error)) {
      return Kind.THROTTLED;
    }
    return nanos >= threshold.get().toNanos() ? Kind.SLOW : null;
  }

  private void countStages(RequestTrace trace, int weight) {
    for (int i = 0; i < stages.size(); i++) {
      long nanos = trace.nanos(Stage.ALL.get(i));
      if (nanos > 0) {
        stages.get(i).record(nanos, weight);
      }
    }
  }

  private void keep(Kind kind, long nanos, MeteredRequest request, Supplier<RequestRecord> record) {
    Channel channel = Objects.requireNonNull(channels.get(kind));
    channel.total.increment();
    if (!channel.recent.accepts(nanos)) {
      channel.dropped.increment();
      return;
    }
    @Nullable TraceParent parent = TraceParent.parse(request.traceHeader());
    channel.recent.add(
        new SlowRequest(
            kind,
            nodes.peers().time().wallMillis(),
            clock.getAsLong(),
            parent == null ? "" : parent.traceId(),
            record.get()));
  }

  private int self() {
    return NodeIdentity.node(nodes.self());
  }

  private Cause diagnose(SlowRequest slow) {
    return new Diagnosis(
            slow.request(),
            self(),
            nodes.peers()::delaysOf,
            () -> absentMember(slow.request().call().partition()))
        .cause(slow.kind(), threshold.get().toNanos());
  }

  /// Without a route, any unreachable node may be a member.
  private int absentMember(long partition) {
    @Nullable Route route = nodes.routes().peek(partition);
    Stream<Integer> absent =
        route == null
            ? nodes.messenger().unreachablePeers().stream().map(UnreachablePeer::node)
            : route.configuration().members().stream()
                .map(Member::node)
                .filter(member -> member != nodes.self() && !nodes.first().isReachable(member))
                .map(NodeIdentity::node);
    return absent.findFirst().orElse(0);
  }

  private void poll(boolean isLast) {
    polling.lock();
    try {
      long now = clock.getAsLong();
      channels
          .values()
          .forEach(each ->
              each.log.write(
                  each.recent.settle(now, isLast), each.dropped.sumThenReset(), self(), now));
    } finally {
      polling.unlock();
    }
  }

  /// Returns this process's matching requests, with one cause each.
  SlowRequestMessage.Found find(SlowRequestMessage.Find query) {
    long now = clock.getAsLong();
    List<RecentRequests.Diagnosed> found =
        channels.values().stream()
            .flatMap(each -> each.recent.all())
            .filter(each -> each.slow().matches(query, now))
            .sorted(Comparator.comparingLong(each -> now - each.slow().endNanos()))
            .toList();
    return new SlowRequestMessage.Found(
        found.stream()
            .limit(query.limit())
            .map(each ->
                new SlowRequestMessage.Listed(
                    each.slow().millis(), each.slow().toJson(self(), each.cause())))
            .toList(),
        found.stream()
            .map(each ->
                new SlowRequestMessage.CauseCount(
                    each.cause().kind().label(),
                    each.cause().node(),
                    1,
                    each.nanos(),
                    each.cause().message()))
            .toList(),
        List.of(),
        recordedSinceMillis(now));
  }

  /// The records begin with the start of the process, and newer ones displace the oldest.
  private long recordedSinceMillis(long now) {
    long started =
        nodes.peers().time().wallMillis() - TimeUnit.NANOSECONDS.toMillis(now - startedNanos);
    return channels.values().stream()
        .mapToLong(each -> each.recent.evictedMillis())
        .reduce(started, Math::max);
  }

  /// Logs the last requests, which a stop may have delayed.
  @Override
  public void close() {
    poll(true);
  }
}
