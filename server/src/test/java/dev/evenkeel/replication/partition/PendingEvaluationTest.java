package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Function;
import dev.evenkeel.data.expression.Operand;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.replication.replica.OnePartition;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PendingEvaluationTest {
  /// Enough tasks to saturate the read pool.
  private static final int READ_TASKS = 64;

  private static final BinaryItem LARGE = OnePartition.item("k", "x".repeat(100_000));

  @Test
  void expensiveConditionDoesNotBlockOtherWrites() throws IOException {
    try (OnePartition partition = new OnePartition()) {
      partition.put("k", LARGE);
      ItemWrite check = delete(contains("y", 100));
      CompletableFuture<Void> busy = new CompletableFuture<>();
      for (int i = 0; i < READ_TASKS; i++) {
        partition.environment().tasks().reads().execute(busy::join);
      }
      CompletableFuture<WriteOutcome> slow = write(partition, contains("y", 100));
      CompletableFuture<WriteOutcome> quick = write(partition, contains("y", 1));
      CompletableFuture<WriteOutcome> transaction = new CompletableFuture<>();
      Request.Transact transact =
          new Request.Transact(
              OnePartition.TABLE.id(), null, List.of(new TransactionAction(check, false)));
      partition.replica().change(transact, Long.MAX_VALUE, transaction::complete);
      WriteOutcome failed = new WriteOutcome.ConditionFailed(LARGE);
      assertThat(quick.orTimeout(30, TimeUnit.SECONDS).join()).isEqualTo(failed);
      assertThat(slow).isNotDone();
      assertThat(transaction).isNotDone();
      busy.complete(null);
      assertThat(slow.orTimeout(30, TimeUnit.SECONDS).join()).isEqualTo(failed);
      assertThat(transaction.orTimeout(30, TimeUnit.SECONDS).join())
          .isEqualTo(
              new WriteOutcome.Canceled(List.of(new WriteOutcome.Reason.ConditionFailed(null))));
    }
  }

  private static CompletableFuture<WriteOutcome> write(
      OnePartition partition, Condition condition) {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    partition.replica().write(delete(condition), Long.MAX_VALUE, CallTimer.NONE, outcome::complete);
    return outcome;
  }

  @Test
  void writeIsAppliedIfItsConditionHolds() throws IOException {
    try (OnePartition partition = new OnePartition()) {
      partition.put("k", LARGE);
      WriteOutcome outcome =
          partition.change(new Request.Write(OnePartition.TABLE.id(), delete(contains("x", 100))));
      assertThat(outcome).isInstanceOf(WriteOutcome.Applied.class);
      assertThat(partition.read("k")).isNull();
      partition.put("k", LARGE);
      TransactionAction action = new TransactionAction(delete(contains("x", 100)), false);
      assertThat(
              partition.change(
                  new Request.Transact(OnePartition.TABLE.id(), null, List.of(action))))
          .isInstanceOf(WriteOutcome.Transacted.class);
      assertThat(partition.read("k")).isNull();
    }
  }

  @Test
  void conditionIsReevaluatedIfTheItemChanged() {
    BinaryItem other = OnePartition.item("k", "y".repeat(100_000));
    PendingEvaluation evaluation = new PendingEvaluation(delete(contains("y", 100)));
    assertThat(evaluation.isExpensive(null)).isFalse();
    assertThat(evaluation.isExpensive(LARGE)).isTrue();
    PendingEvaluation evaluated = evaluation.evaluate(LARGE);
    assertThat(evaluated.isExpensive(LARGE)).isFalse();
    assertThat(evaluated.isExpensive(other)).isTrue();
    PendingEvaluation last = evaluated.evaluate(LARGE).evaluate(LARGE).evaluate(LARGE);
    assertThat(last.isExpensive(other)).isFalse();
    assertThat(
            last.addTo(
                CommandBuilder.open(7),
                new CommandBuilder.ItemState(new byte[1], other, -1, PartitionSchema.NONE)))
        .isInstanceOf(WriteOutcome.Applied.class);
  }

  private static ItemWrite delete(Condition condition) {
    return new ItemWrite(
        OnePartition.TABLE,
        new AttributeValue.S("k"),
        null,
        condition,
        ItemWrite.Change.Delete.INSTANCE);
  }

  private static Condition contains(String part, int times) {
    Operand literal = new Operand.Literal(new AttributeValue.S(part));
    Condition once =
        new Condition.Predicate(
            new Operand.Call(Function.CONTAINS, List.of(Path.of("v"), literal)));
    return new Condition.Or(Collections.nCopies(times, once));
  }
}
