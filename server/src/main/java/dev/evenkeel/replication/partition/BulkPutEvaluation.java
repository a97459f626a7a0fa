package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.BulkPosition;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One attempt to evaluate a [Request.BulkPut].
///
/// A response can be lost, and a repeated request cannot tell what happened to the records below
/// the position. The position therefore stops at the first failure, until the sender has reported
/// it. The later writes are only tried, so that one response lists all failures.
final class BulkPutEvaluation {
  private static final WriteOutcome.Part SKIPPED =
      new WriteOutcome.Part.Done(new WriteOutcome.Effect(0, 0, Map.of(), -1));
  private static final WriteOutcome.Part POSTPONED =
      new WriteOutcome.Part.NotDone(new WriteOutcome.TooLarge());

  private final WriteEvaluator evaluator;
  private final Request.BulkPut request;
  private final long micros;
  private final CommandBuilder entry;
  private final List<WriteOutcome.Part> parts = new ArrayList<>();

  /// Receives the writes after the first failure, and is discarded.
  private @Nullable CommandBuilder trial;

  private long next;
  private long oldBytes;
  private @Nullable Proposal dependsOn;

  private BulkPutEvaluation(WriteEvaluator evaluator, Request.BulkPut request, long micros) {
    this.evaluator = evaluator;
    this.request = request;
    this.micros = micros;
    this.entry = CommandBuilder.open(evaluator.group());
  }

  static WriteEvaluator.Evaluation of(WriteEvaluator evaluator, Request.BulkPut request) {
    List<byte[]> keys = request.writes().stream().map(ItemWrite::storedKey).toList();
    return (micros, isLongStep) ->
        evaluator.containsAll(keys)
            ? new BulkPutEvaluation(evaluator, request, micros).evaluate(keys, isLongStep)
            : Verdict.WRONG_PARTITION;
  }

  static Verdict end(WriteEvaluator evaluator, Request.EndBulkPut request, long micros)
      throws IOException {
    byte[] key = StoredKeys.bulkPosition(evaluator.group());
    SpeculativeState.Known.Value stored = evaluator.newest().value(key);
    if (BulkPosition.of(stored.item()).nextOf(request.serial(), request.job()) < 0) {
      return rejected(stored);
    }
    byte[] ended = BulkPosition.ended(request.serial(), request.job()).toItem().bytes();
    return WriteEvaluator.changed(
        micros, PartitionStats.NONE, List.of(new Command.Mutation.Put(key, ended)));
  }

  private static Verdict rejected(SpeculativeState.Known.Value position) {
    return new Verdict.Respond(
        new WriteOutcome.ConditionFailed(position.item()), position.dependsOn());
  }

  private Verdict evaluate(List<byte[]> keys, boolean isLongStep) throws IOException {
    byte[] positionKey = StoredKeys.bulkPosition(evaluator.group());
    SpeculativeState.Known.Value stored = evaluator.newest().value(positionKey);
    dependsOn = stored.dependsOn();
    next = BulkPosition.of(stored.item()).nextOf(request.serial(), request.job());
    if (next < 0) {
      return rejected(stored);
    }
    for (int i = 0; i < keys.size() && oldBytes < Request.BATCH_BYTES; i++) {
      ItemWrite write = request.writes().get(i);
      long record = request.records().get(i);
      if (record < next) {
        parts.add(SKIPPED);
        continue;
      }
      if (evaluator.locks().isLocked(keys.get(i))) {
        parts.add(new WriteOutcome.Part.NotDone(new WriteOutcome.Conflict()));
        break;
      }
      WriteEvaluator.@Nullable LatestItem known = evaluator.lookUp(write, keys.get(i), isLongStep);
      if (known == null) {
        return evaluator.postponed(evaluator.keysToLoad(request.writes()));
      }
      if (!add(record, write, known)) {
        break;
      }
    }
    parts.addAll(Collections.nCopies(keys.size() - parts.size(), POSTPONED));
    WriteOutcome outcome = new WriteOutcome.Batch(parts);
    if (entry.isEmpty()) {
      return new Verdict.Respond(outcome, dependsOn);
    }
    BulkPosition position = new BulkPosition(request.serial(), request.job(), next);
    entry.add(new Command.Mutation.Put(positionKey, position.toItem().bytes()));
    return new Verdict.Propose(List.of(entry.entry(micros)), outcome);
  }

  /// Evaluates a write if the entry has room for it, and returns whether more may follow.
  private boolean add(long record, ItemWrite write, WriteEvaluator.LatestItem known) {
    CommandBuilder builder = trial == null ? entry : trial;
    @Nullable BinaryItem before = known.item();
    if (Entries.isFull(builder, CommandBuilder.bytesMax(write, before, write.bytes()))) {
      return false;
    }
    oldBytes += BinaryItem.weightOf(before);
    dependsOn = Proposal.later(dependsOn, known.dependsOn());
    WriteOutcome outcome =
        evaluator.reserving(builder, () -> builder.addWrite(write, evaluator.state(known, micros)));
    if (!(outcome instanceof WriteOutcome.Applied applied)) {
      parts.add(new WriteOutcome.Part.NotDone(outcome));
      if (trial == null) {
        trial = entry.next();
      }
    } else if (trial == null) {
      parts.add(new WriteOutcome.Part.Done(WriteOutcome.Effect.of(applied)));
      next = record + 1;
    } else {
      parts.add(POSTPONED);
    }
    // Many expensive conditions in one step would block the partition's other requests.
    return before == null || !write.isCostly(before);
  }
}
