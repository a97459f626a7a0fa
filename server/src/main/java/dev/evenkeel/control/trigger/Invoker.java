package dev.evenkeel.control.trigger;

import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.telemetry.Counter;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Delivers records to the function in order, until each is accepted or discarded, or the worker
/// stops. Used by one thread.
final class Invoker {
  /// Lambda's limit on the body of a call, less the text around the records.
  static final int BATCH_BYTES_MAX = 6_000_000;

  private static final Backoff AFTER_ERRORS = Backoff.ofMillis(100, 60_000);
  private static final Backoff AFTER_OUTAGES = Backoff.ofMillis(100, 5_000);

  private final TriggerContext context;
  private final Trigger trigger;
  private final Trigger.Delivery options;
  private final ShardWorker worker;
  private final Lane lane;
  private final Semaphore calls;
  private final Deque<Batch> batches = new ArrayDeque<>();

  /// The number of consecutive attempts that failed for other reasons than the records.
  private int outages;

  /// @param failures how often the function has failed on these records
  /// @param status the HTTP status of the last failure
  private record Batch(List<Event> events, int failures, int status) {
    Batch part(int from, int to) {
      return new Batch(events.subList(from, to), failures, status);
    }
  }

  /// @param calls limits the concurrent calls to the function
  Invoker(TriggerContext context, Trigger trigger, ShardWorker worker, Lane lane, Semaphore calls) {
    this.lane = lane;
    this.context = context;
    this.trigger = trigger;
    this.options = trigger.delivery();
    this.worker = worker;
    this.calls = calls;
  }

  void deliver() throws InterruptedException {
    cutIntoBatches(lane.events());
    while (!batches.isEmpty() && !worker.isStopped()) {
      Batch batch = batches.removeFirst();
      if (!lane.load(batch.events)) {
        return;
      }
      int expired = countExpired(batch.events);
      if (options.retriesMax() >= 0 && batch.failures > options.retriesMax()) {
        discard(batch, batch.events.size(), "RetryAttemptsExhausted");
      } else if (expired > 0) {
        discard(batch, expired, "RecordAgeExceeded");
      } else {
        attempt(batch);
      }
    }
  }

  private void cutIntoBatches(List<Event> events) {
    int from = 0;
    long bytes = 0;
    for (int at = 0; at < events.size(); at++) {
      bytes += events.get(at).bytes;
      // The report of a discarded batch names one shard, from which its records can be read again.
      boolean isOtherShard = !events.get(at).shardId.equals(events.get(from).shardId);
      if (isOtherShard
          || at - from == options.batchSize()
          || (bytes > BATCH_BYTES_MAX && at > from)) {
        batches.add(new Batch(events.subList(from, at), 0, 0));
        from = at;
        bytes = events.get(at).bytes;
      }
    }
    batches.add(new Batch(events.subList(from, events.size()), 0, 0));
  }

  private int countExpired(List<Event> events) {
    if (options.ageSecondsMax() < 0) {
      return 0;
    }
    long now = context.region().peers().trustedTime().wallMillis();
    long oldest = now - TimeUnit.SECONDS.toMillis(options.ageSecondsMax());
    return (int) events.stream().takeWhile(event -> event.commitMillis < oldest).count();
  }

  private void attempt(Batch batch) throws InterruptedException {
    switch (invoke(batch.events)) {
      case null -> {}
      case FunctionTransport.Unavailable(String reason) -> {
        context.meters().unavailableCalls.increment();
        postpone(batch, reason);
      }
      case FunctionTransport.Failed failure -> fail(batch, 0, failure);
      case FunctionTransport.Returned(String body) -> onReturn(batch, body);
    }
  }

  /// Returns null if the worker has stopped.
  private FunctionTransport.@Nullable Result invoke(List<Event> events)
      throws InterruptedException {
    FunctionTransport functions = context.options().functions();
    if (!functions.names().contains(trigger.function())) {
      int node = NodeIdentity.node(context.region().localNodes().self());
      return new FunctionTransport.Unavailable(
          "function " + trigger.function() + " is not in the --functions of node " + node);
    }
    calls.acquire();
    try {
      return worker.mayCall() ? functions.invoke(trigger.function(), Event.payload(events)) : null;
    } finally {
      calls.release();
    }
  }

  private void onReturn(Batch batch, String body) throws InterruptedException {
    int size = batch.events.size();
    int accepted =
        options.reportsItemFailures() ? PartialResponse.accepted(batch.events, body) : size;
    if (accepted < 0) {
      fail(
          batch, 0, FunctionTransport.Failed.inFunction(200, "returned invalid batchItemFailures"));
      return;
    }
    complete(batch.events.subList(0, accepted), context.meters().delivered);
    if (accepted < size) {
      fail(
          batch, accepted, FunctionTransport.Failed.inFunction(200, "reported a record as failed"));
    } else {
      outages = 0;
      lane.onSuccess();
      context.meters().succeededCalls.increment();
      worker.report(outcomes -> outcomes.succeeded(context.nowMillis()));
    }
  }

  /// @param from the index of the first record that has failed
  private void fail(Batch batch, int from, FunctionTransport.Failed failure)
      throws InterruptedException {
    outages = 0;
    lane.onFailure();
    context.meters().failedCalls.increment();
    worker.report(outcomes -> outcomes.failed(failure.reason(), context.nowMillis()));
    int size = batch.events.size();
    if (options.bisects() && size > 1) {
      int middle = from > 0 ? from : size / 2;
      batches.addFirst(batch.part(middle, size));
      if (from == 0) {
        batches.addFirst(batch.part(0, middle));
      }
      return;
    }
    batches.addFirst(
        new Batch(batch.events.subList(from, size), batch.failures + 1, failure.status()));
    if (batch.failures != options.retriesMax()) {
      // A function that makes progress is not slowed down.
      lane.pause(AFTER_ERRORS.delay(from > 0 ? 0 : batch.failures));
    }
  }

  private void discard(Batch batch, int count, String condition) throws InterruptedException {
    List<Event> events = batch.events.subList(0, count);
    try {
      new DiscardedBatch(events.getFirst().shardId, events, condition, batch.failures, batch.status)
          .store(context, trigger);
    } catch (IOException e) {
      postpone(batch, "cannot store a discarded batch: " + e.getMessage());
      return;
    }
    worker.report(outcomes -> outcomes.plusDiscarded(count));
    complete(events, context.meters().discarded);
    if (count < batch.events.size()) {
      batches.addFirst(batch.part(count, batch.events.size()));
    }
  }

  /// Repeats an attempt later, without using up a retry.
  private void postpone(Batch batch, String reason) throws InterruptedException {
    worker.report(outcomes -> outcomes.failed(reason, context.nowMillis()));
    batches.addFirst(batch);
    lane.pause(AFTER_OUTAGES.delay(outages++));
  }

  private void complete(List<Event> events, Counter outcome) {
    events.forEach(event -> event.isDone = true);
    outcome.add(events.size());
  }
}
