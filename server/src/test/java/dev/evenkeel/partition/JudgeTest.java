package dev.evenkeel.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.Transaction;
import dev.evenkeel.message.TransactionAction;
import dev.evenkeel.message.TransactionId;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.KeySchema;
import dev.evenkeel.model.KeySchema.KeyAttribute;
import dev.evenkeel.model.LocalIndex;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.StoreInFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests that write evaluation blocks on the disk only when allowed to.
class JudgeTest {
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
  private ItemStore store(String folder) throws IOException {
    byte[] size = ByteBuffer.allocate(Long.BYTES).putLong(100).array();
    try (ItemStore store = StoreInFolder.open(parent.resolve(folder));
        Batch batch = store.batch()) {
      batch.put(StoredKeys.itemCollectionSize(GROUP, KEY), size);
      store.write(batch);
      store.flush();
    }
    return StoreInFolder.open(parent.resolve(folder));
  }

  static Stream<Request.Change> writes() {
    return Stream.of(
        new Request.Write(GROUP, WRITE),
        new Request.WriteEach(GROUP, List.of(WRITE)),
        new Request.Prepare(
            GROUP,
            new Transaction(new TransactionId(1, 1), "token"),
            List.of(new TransactionAction(WRITE, false))));
  }

  @ParameterizedTest
  @MethodSource("writes")
  void sizesOfCollectionsAreReadAsideLikeItems(Request.Change change) throws IOException {
    try (ItemStore store = store(change.getClass().getSimpleName())) {
      Judge judge =
          new Judge(Partition.whole(GROUP), store, new NewestState(store), () -> Growth.NONE);
      assertThat(judge.of(change).judge(1, false))
          .isInstanceOfSatisfying(
              Verdict.OnDisk.class,
              onDisk ->
                  assertThat(onDisk.keys())
                      .containsExactly(
                          WRITE.storedKey(), StoredKeys.itemCollectionSize(GROUP, KEY)));
      assertThat(judge.of(change).judge(1, true)).isInstanceOf(Verdict.Propose.class);
    }
  }
}
