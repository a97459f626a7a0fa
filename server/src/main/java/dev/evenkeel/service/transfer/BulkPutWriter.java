package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.task.Backoff;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Writes the rounds of a bulk put, one after the other. Each step sends at most one request to
/// each partition, and waits for all responses. Not thread-safe. Methods block.
final class BulkPutWriter {
  private static final Backoff BACKOFF = Backoff.ofMillis(5, 200);

  /// A new attempt reads the current object again, so a short outage does not end this one.
  private static final Duration OUTAGE_MAX = Duration.ofSeconds(30);

  /// A step uses at most this fraction of a second's units.
  private static final int STEPS_PER_SECOND = 10;

  /// A response to conditional writes may carry more than a megabyte of old items.
  private static final int CONDITIONAL_REQUESTS_MAX = 8;

  private final Share share;
  private final BulkContext context;
  private final BulkCheckpoints checkpoints;
  private final long serial;
  private final double halvesPerSecond;

  /// When the limit on units allows the next step, on the monotonic clock.
  private long nextStepNanos;

  /// The result of a step.
  private static final class Step {
    final Set<Long> finished = new HashSet<>();
    final List<BulkRecord.Failure> failures = new ArrayList<>();
    long halves;

    /// Why a partition is unavailable. Throttling and locks are not problems.
    @Nullable String problem;
  }

  BulkPutWriter(Share share, BulkContext context, BulkCheckpoints checkpoints, long serial) {
    this.share = share;
    this.context = context;
    this.checkpoints = checkpoints;
    this.serial = serial;
    long unitsMax = ((Transfer.BulkPut) share.transfer().spec()).unitsMax();
    this.halvesPerSecond =
        unitsMax == 0 ? Double.POSITIVE_INFINITY : (double) Capacity.HALVES * unitsMax;
    this.nextStepNanos = now();
  }

  void write(BulkRecord.Round round) throws IOException {
    List<BulkRecord> open = new ArrayList<>(round.records());
    checkpoints.advance(first(open, round), round.invalid());
    long availableNanos = now();
    for (int idle = 0; !open.isEmpty(); ) {
      awaitTurn();
      long start = now();
      Step step = step(open);
      nextStepNanos = start + (long) (1e9 * step.halves / halvesPerSecond);
      open.removeIf(each -> step.finished.contains(each.place().number()));
      if (step.problem == null || !step.finished.isEmpty()) {
        checkpoints.advance(first(open, round), step.failures);
        availableNanos = now();
      } else if (now() - availableNanos > OUTAGE_MAX.toNanos()) {
        throw new IOException("cannot write to the table: " + step.problem);
      }
      idle = step.finished.isEmpty() ? idle + 1 : 0;
      if (idle > 0) {
        pause(BACKOFF.delay(idle - 1));
      }
    }
  }

  private static BulkRecord.Place first(List<BulkRecord> open, BulkRecord.Round round) {
    return open.isEmpty() ? round.end() : open.getFirst().place();
  }

  private void awaitTurn() throws IOException {
    share.charge(0);
    for (long left = nextStepNanos - now(); left > 0; left = nextStepNanos - now()) {
      pause(Duration.ofNanos(Math.min(left, BACKOFF.max().toNanos())));
      share.charge(0);
    }
  }

  private Step step(List<BulkRecord> open) throws IOException {
    Table table = BulkStages.table(share);
    Map<Long, List<BulkRecord>> batches = admit(table, open);
    List<CompletableFuture<WriteOutcome>> outcomes = new ArrayList<>();
    batches.forEach((group, batch) ->
        outcomes.add(
            context.send(
                new Request.BulkPut(
                    group,
                    serial,
                    share.transfer().id(),
                    batch.stream().map(each -> each.place().number()).toList(),
                    batch.stream().map(BulkRecord::write).toList()))));
    Step step = new Step();
    int sent = 0;
    for (List<BulkRecord> batch : batches.values()) {
      WriteOutcome outcome = outcomes.get(sent++).join();
      if (outcome instanceof WriteOutcome.ConditionFailed) {
        // If this bulk put has ended instead, the failure changes nothing.
        throw new Bucket.RejectedException(
            "ResourceInUseException", "Another bulk operation has started on the table");
      }
      if (outcome instanceof WriteOutcome.Batch(var parts)) {
        for (int i = 0; i < batch.size(); i++) {
          settle(table, batch.get(i), parts.get(i), step);
        }
      } else {
        onFailure(table, batch, outcome, step);
      }
    }
    return step;
  }

  /// Returns the first open records of each partition, by group.
  ///
  /// If a split became known halfway through, a child's later records could overtake those that are
  /// sent to its parent. So all records are assigned by one version of the table's partitioning.
  private Map<Long, List<BulkRecord>> admit(Table table, List<BulkRecord> open) {
    Map<Long, List<BulkRecord>> batches = new LinkedHashMap<>();
    Set<Long> complete = new HashSet<>();
    Set<Long> conditional = new HashSet<>();
    Set<Bytes> keys = new HashSet<>();
    long halves = 0;
    for (BulkRecord record : open) {
      long group = PartitionKeys.group(table.schema().partitioning(), record.key().array());
      boolean isConditional = record.write().condition() != null;
      if (isConditional && conditional.size() < CONDITIONAL_REQUESTS_MAX) {
        conditional.add(group);
      }
      if (complete.contains(group)
          || (isConditional && !conditional.contains(group))
          || !keys.add(record.key())
          || batches.getOrDefault(group, List.of()).size() == Request.WRITES_MAX) {
        complete.add(group);
        continue;
      }
      if (halves >= halvesPerSecond / STEPS_PER_SECOND
          || !context.admission().admit(table, record.halves())) {
        break;
      }
      halves += record.halves();
      batches.computeIfAbsent(group, _ -> new ArrayList<>()).add(record);
    }
    return batches;
  }

  /// A request that has failed as a whole is sent again.
  private void onFailure(Table table, List<BulkRecord> batch, WriteOutcome outcome, Step step) {
    if (!(outcome instanceof WriteOutcome.Rejected(var error) && error.isThrottle())) {
      step.problem = BulkContext.describe(outcome);
    }
    for (BulkRecord record : batch) {
      long consumed = outcome instanceof WriteOutcome.Unknown ? record.halves() : 0;
      context.admission().settle(table, record.halves(), consumed, Map.of());
      step.halves += consumed;
    }
  }

  private void settle(Table table, BulkRecord record, WriteOutcome.Part part, Step step) {
    long consumed = 0;
    Map<String, Long> indexes = Map.of();
    switch (part) {
      case WriteOutcome.Part.Done(var effect) -> {
        consumed = effect.itemHalves();
        indexes = effect.entryHalves();
        step.finished.add(record.place().number());
      }
      case WriteOutcome.Part.NotDone(var outcome) ->
          consumed = settleFailure(record, outcome, step);
    }
    context.admission().settle(table, record.halves(), consumed, indexes);
    step.halves += consumed;
    for (long ofIndex : indexes.values()) {
      step.halves += ofIndex;
    }
  }

  /// Returns the half units that the write has consumed.
  private static long settleFailure(BulkRecord record, WriteOutcome outcome, Step step) {
    switch (outcome) {
      case WriteOutcome.ConditionFailed(var before) -> {
        step.failures.add(new BulkRecord.Failure(record.place(), null, record.item(), before));
        step.finished.add(record.place().number());
        return Capacity.writeHalves(BinaryItem.sizeOf(before), record.item().size());
      }
      case WriteOutcome.Rejected(var error)
          when error.kind() == ApiException.Kind.VALIDATION
              || error.kind() == ApiException.Kind.ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED -> {
        step.failures.add(
            new BulkRecord.Failure(
                record.place(), BulkContext.describe(outcome), record.item(), null));
        step.finished.add(record.place().number());
      }
      case WriteOutcome.Conflict _, WriteOutcome.TooLarge _ -> {}
      default -> step.problem = BulkContext.describe(outcome);
    }
    return 0;
  }

  private void pause(Duration time) throws IOException {
    try {
      share.archive().environment().tasks().pause(time);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private long now() {
    return share.archive().environment().clock().monotonicNanos();
  }
}
