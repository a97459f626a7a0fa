package dev.evenkeel.platform.telemetry;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Times one call to a partition, including its retries. Each [#lap] assigns the time since the
/// previous one to a stage. Nodes are given by number.
///
/// The timer moves with the call, so one thread uses it at a time.
public final class CallTimer {
  /// Measures nothing, for calls that serve no client request. Thread-safe.
  public static final CallTimer NONE = new CallTimer(() -> 0, null, 0);

  private static final long NANOS_PER_MICRO = 1_000;

  private final LongSupplier clock;
  private final @Nullable RequestTrace trace;

  final long[] nanos = new long[Stage.ALL.size()];
  final long startNanos;
  long lastNanos;
  long scanned;
  long returned;
  long skipped;
  int roundTrips;

  /// The call of the same request that ended before this one.
  @Nullable CallTimer previous;

  private long group = -1;
  private int replica;
  private int acceptor;
  private int silent;
  private boolean hasHotKey;
  private boolean isThrottled;
  private String failure = "";

  CallTimer(LongSupplier clock, @Nullable RequestTrace trace, long startNanos) {
    this.clock = clock;
    this.trace = trace;
    this.startNanos = startNanos;
    this.lastNanos = startNanos;
  }

  /// Starts timing a request from another process; see [#work].
  public static CallTimer ofRemoteRequest(LongSupplier clock, long nowNanos) {
    return new CallTimer(clock, null, nowNanos);
  }

  /// Returns the timer of a second attempt, which begins because a node has not responded yet.
  /// Thread-safe.
  public CallTimer hedge(int awaited) {
    CallTimer second = isOn() ? new CallTimer(clock, trace, startNanos) : NONE;
    second.onSilence(awaited);
    return second;
  }

  public boolean isOn() {
    return !equals(NONE);
  }

  public void lap(Stage stage) {
    if (isOn()) {
      lap(stage, clock.getAsLong());
    }
  }

  /// Ends a stage at an earlier reading of the clock.
  public void lap(Stage stage, long atNanos) {
    if (isOn() && atNanos - lastNanos > 0) {
      nanos[stage.index()] += atNanos - lastNanos;
      lastNanos = atNanos;
    }
  }

  /// Runs work on an executor, and times the wait for it.
  public void submit(Executor executor, Runnable work) {
    executor.execute(() -> {
      lap(Stage.QUEUE);
      work.run();
    });
  }

  /// Notes that a replica has received the call.
  public void onArrival(int node, boolean partitionHasHotKey) {
    if (isOn()) {
      replica = node;
      hasHotKey = partitionHasHotKey;
    }
  }

  /// Notes that a node has not responded. The first one counts, because it caused the retries.
  public void onSilence(int node) {
    if (isOn() && silent == 0) {
      silent = node;
    }
  }

  /// Notes the node whose acknowledgment completed the quorum.
  public void onAccepted(int node) {
    if (isOn()) {
      acceptor = node;
    }
  }

  public void onSkipped(long deletedEntries) {
    if (isOn()) {
      skipped += deletedEntries;
    }
  }

  public void onPage(long scannedItems, long returnedItems) {
    if (isOn()) {
      scanned += scannedItems;
      returned += returnedItems;
    }
  }

  /// Notes that the partition has throttled the call.
  public void onThrottled() {
    if (isOn()) {
      isThrottled = true;
    }
  }

  /// Keeps the reason up to its first colon, because the details of a store's error may quote data.
  public void onFailure(String reason) {
    if (isOn()) {
      failure = reason.split(":", 2)[0];
    }
  }

  /// Returns what a replica reports to the process that called it.
  public ReplicaWork work() {
    return new ReplicaWork(
        micros(Stage.QUEUE),
        micros(Stage.STORAGE),
        micros(Stage.SYNC),
        micros(Stage.QUORUM),
        acceptor,
        skipped,
        hasHotKey);
  }

  private long micros(Stage stage) {
    return nanos[stage.index()] / NANOS_PER_MICRO;
  }

  /// Divides a round trip between the replica's stages and the network.
  ///
  /// @param work null if the node's release does not report it
  public void onResponse(int node, @Nullable ReplicaWork work) {
    long now = clock.getAsLong();
    onArrival(node, work != null && work.hasHotKey());
    if (work != null) {
      add(Stage.QUEUE, work.queue(), now);
      add(Stage.STORAGE, work.storage(), now);
      add(Stage.SYNC, work.sync(), now);
      add(Stage.QUORUM, work.quorum(), now);
      onAccepted(work.acceptor());
      onSkipped(work.skipped());
    }
    if (isOn()) {
      roundTrips++;
    }
    lap(Stage.NETWORK, now);
  }

  private void add(Stage stage, long micros, long now) {
    lap(stage, lastNanos + Math.min(micros * NANOS_PER_MICRO, now - lastNanos));
  }

  /// Adds the call to its request. The call ends at the last lap.
  public void end(long partition) {
    if (trace != null) {
      group = partition;
      trace.add(this);
    }
  }

  /// False if this only times the wait for a thread.
  boolean isCall() {
    return group >= 0;
  }

  boolean isUnsuccessful() {
    return isThrottled || !failure.isEmpty();
  }

  RequestRecord.Call summary() {
    return new RequestRecord.Call(
        group,
        replica,
        acceptor,
        silent,
        nanos[Stage.QUEUE.index()],
        hasHotKey,
        isThrottled,
        failure);
  }
}
