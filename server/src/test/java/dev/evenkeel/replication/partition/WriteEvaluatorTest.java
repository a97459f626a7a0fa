package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.DiskStores;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.memory.MemoryPool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests that write evaluation blocks on the disk, or takes long, only when allowed to.
class WriteEvaluatorTest {
  private static final long GROUP = 7;
  private static final AttributeValue KEY = new AttributeValue.S("k");
  private static final KeyAttribute PARTITION = new KeyAttribute("p", AttributeValue.Type.S);

  private static final TableSchema TABLE =
      new TableSchema(
          GROUP,
          "tab",
          new KeySchema(PARTITION, new KeyAttribute("s", AttributeValue.Type.S)),
          List.of(
              new LocalIndex(
                  "byO",
                  1,
                  new KeySchema(PARTITION, new KeyAttribute("o", AttributeValue.Type.S)),
                  LocalIndex.Projection.KEYS_ONLY,
                  List.of())));

  private static final ItemWrite WRITE =
      new ItemWrite(
          TABLE,
          KEY,
          KEY,
          null,
          new ItemWrite.Change.Put(BinaryItem.of(Map.of("p", KEY, "s", KEY, "o", KEY))));

  @TempDir Path parent;

  /// Opens a store in which the collection size needs a disk read, but the item's absence is known
  /// in memory.
  private ItemStore store(String directory) throws IOException {
    byte[] size = ByteBuffer.allocate(Long.BYTES).putLong(100).array();
    try (ItemStore store = DiskStores.open(parent.resolve(directory));
        Batch batch = store.batch()) {
      batch.put(StoredKeys.itemCollectionSize(GROUP, KEY), size);
      store.write(batch);
      store.flush();
    }
    return DiskStores.open(parent.resolve(directory));
  }

  static Stream<Request.Change> writes() {
    return Stream.of(
        new Request.Write(GROUP, WRITE),
        new Request.BatchWrite(GROUP, List.of(WRITE)),
        new Request.Prepare(
            GROUP,
            new Transaction(new TransactionId(1, 1), "token"),
            List.of(new TransactionAction(WRITE, false))));
  }

  @ParameterizedTest
  @MethodSource("writes")
  void collectionSizesAreLoadedInTheBackgroundLikeItems(Request.Change change) throws IOException {
    try (ItemStore store = store(change.getClass().getSimpleName())) {
      WriteEvaluator evaluator =
          new WriteEvaluator(
              Partition.whole(GROUP),
              store,
              new SpeculativeState(store),
              () -> PartitionStats.NONE);
      assertThat(evaluator.of(change).evaluate(1, false))
          .isInstanceOfSatisfying(
              Verdict.OnDisk.class,
              onDisk ->
                  assertThat(onDisk.keys())
                      .containsExactly(
                          WRITE.storedKey(), StoredKeys.itemCollectionSize(GROUP, KEY)));
      assertThat(evaluator.of(change).evaluate(1, true)).isInstanceOf(Verdict.Propose.class);
    }
  }

  @ParameterizedTest
  @MethodSource("writes")
  void smallRequestForALargeItemNeedsALongStep(Request.Change change) throws IOException {
    try (ItemStore store = DiskStores.open(parent);
        Batch batch = store.batch()) {
      WriteEvaluator evaluator =
          new WriteEvaluator(
              Partition.whole(GROUP),
              store,
              new SpeculativeState(store),
              () -> PartitionStats.NONE);
      for (int i = 0; i < 1_000; i++) {
        assertThat(evaluator.attempt(evaluator.of(change), 1, false, MemoryPool.UNLIMITED.open()))
            .isInstanceOf(Verdict.Propose.class);
      }
      batch.put(
          WRITE.storedKey(),
          BinaryItem.of(Map.of("p", KEY, "s", KEY, "v", new AttributeValue.S("v".repeat(20_000))))
              .bytes());
      store.write(batch);
      assertThat(evaluator.attempt(evaluator.of(change), 1, false, MemoryPool.UNLIMITED.open()))
          .isInstanceOf(Verdict.TooLong.class);
      assertThat(evaluator.attempt(evaluator.of(change), 1, true, MemoryPool.UNLIMITED.open()))
          .isInstanceOf(Verdict.Propose.class);
    }
  }

  @Test
  void itemThatExceedsTheLimitWithItsIndexEntryCanBeRestoredButCannotGrow() {
    LocalIndex all =
        new LocalIndex(
            "byO", 1, TABLE.localIndexes().getFirst().keys(), LocalIndex.Projection.ALL, List.of());
    TableSchema table = new TableSchema(GROUP, "tab", TABLE.keys(), List.of(all));
    BinaryItem large =
        BinaryItem.of(
            Map.of(
                "p",
                KEY,
                "s",
                KEY,
                "o",
                KEY,
                "n",
                KEY,
                "v",
                new AttributeValue.S("v".repeat(380_000))));
    Function<ItemWrite.Change, WriteOutcome> evaluate =
        change -> {
          ItemWrite write = ItemWrite.of(table, large, change);
          return CommandBuilder.open(GROUP)
              .addWrite(
                  write,
                  new CommandBuilder.ItemState(write.storedKey(), large, 0, PartitionSchema.NONE));
        };

    assertThat(
            List.of(
                new ItemWrite.Change.Put(large),
                new ItemWrite.Change.Rewrite(),
                ItemWrite.Change.Delete.INSTANCE,
                update("SET n = o"),
                update("REMOVE n")))
        .allSatisfy(
            change -> assertThat(evaluate.apply(change)).isInstanceOf(WriteOutcome.Applied.class));
    assertThat(evaluate.apply(update("SET m = o"))).isInstanceOf(WriteOutcome.Rejected.class);
  }

  private static ItemWrite.Change update(String expression) {
    return new ItemWrite.Change.Modify(
        new Expressions().update(expression, ExpressionScope.empty()));
  }
}
