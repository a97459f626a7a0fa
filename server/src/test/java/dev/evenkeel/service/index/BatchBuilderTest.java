package dev.evenkeel.service.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalIndexEntry;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Applies random changes to a table while an index follows and backfills at random. After every
/// step, the index must match the backfilled items as of its position.
class BatchBuilderTest {
  private static final Partition BASE = Partition.whole(3);
  private static final int RUNS = 300;
  private static final int STEPS = 60;
  private static final int KEYS = 12;
  private static final KeySchema TABLE =
      new KeySchema(new KeyAttribute("pk", AttributeValue.Type.N), null);
  private static final GlobalIndex INDEX =
      new GlobalIndex(
          "index",
          9,
          new GlobalIndex.Keys(
              List.of(new KeyAttribute("g", AttributeValue.Type.S)), List.of(), TABLE),
          LocalIndex.Projection.INCLUDE,
          List.of("v"));

  /// The table's items by stored key. `versions` holds a copy after each change.
  private final SortedMap<Bytes, BinaryItem> table = new TreeMap<>();

  private final List<SortedMap<Bytes, BinaryItem>> versions = new ArrayList<>();
  private final List<ChangeRecord> changes = new ArrayList<>();

  /// The index entries, as the index partition would store them.
  private final SortedMap<Bytes, BinaryItem> entries = new TreeMap<>();

  private IndexPosition position = new IndexPosition(ChangePosition.START, new Bytes(new byte[0]));
  private IndexBatch.Size size = IndexBatch.Size.NONE;

  @Test
  void indexAlwaysMatchesItsPosition() {
    for (long seed = 0; seed < RUNS; seed++) {
      try {
        BatchBuilderTest run = new BatchBuilderTest();
        run.run(RandomGeneratorFactory.of("L64X128MixRandom").create(seed));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  private void run(RandomGenerator random) {
    versions.add(new TreeMap<>(table));
    for (int step = 0; step < STEPS; step++) {
      if (random.nextInt(3) > 0) {
        change(random);
      } else {
        follow(random);
        check();
      }
    }
    while (!position.isBackfilled(BASE) || position.upTo().slot() < changes.size()) {
      follow(random);
      check();
    }
    assertThat(entries).hasSameSizeAs(expected(table));
  }

  private void change(RandomGenerator random) {
    Map<String, AttributeValue> attributes = new LinkedHashMap<>();
    attributes.put("pk", AttributeValue.N.of(random.nextInt(KEYS)));
    if (random.nextInt(4) > 0) {
      // Occasionally use a type that does not match the index key.
      attributes.put(
          "g",
          random.nextInt(6) == 0
              ? AttributeValue.N.of(1)
              : new AttributeValue.S("g" + random.nextInt(3)));
    }
    attributes.put("v", AttributeValue.N.of(random.nextInt(2)));
    attributes.put("w", AttributeValue.N.of(random.nextInt(2)));
    BinaryItem item = BinaryItem.of(attributes);
    Bytes key = BatchBuilder.storedKey(INDEX, BASE, item);
    BinaryItem before = table.get(key);
    @Nullable BinaryItem after = random.nextInt(4) == 0 ? null : item;
    if (before == null && after == null) {
      return;
    }
    if (after == null) {
      table.remove(key);
    } else {
      table.put(key, after);
    }
    versions.add(new TreeMap<>(table));
    ChangePosition at = new ChangePosition(versions.size() - 1L, 0);
    changes.add(new ChangeRecord(at, at.slot(), before, after, false));
  }

  private void follow(RandomGenerator random) {
    BatchBuilder builder = new BatchBuilder(INDEX, Partition.whole(9), BASE, position);
    int done = (int) position.upTo().slot();
    int upTo = done + random.nextInt(changes.size() - done + 1);
    if (!position.isBackfilled(BASE) && random.nextBoolean()) {
      // Read the page at a random time that the change records cover.
      int time = done + random.nextInt(upTo - done + 1);
      backfill(builder, versions.get(time), 1 + random.nextInt(4));
    }
    changes.subList(done, upTo).forEach(builder::apply);
    IndexBatch batch = builder.build(ChangePosition.START);
    assertThat(batch.from()).isEqualTo(position);
    batch.changes().forEach(this::apply);
    position = batch.to();
    size =
        new IndexBatch.Size(
            size.entries() + batch.size().entries(), size.bytes() + batch.size().bytes());
  }

  private void backfill(BatchBuilder builder, SortedMap<Bytes, BinaryItem> snapshot, int count) {
    List<BinaryItem> page = new ArrayList<>();
    Bytes end = IndexPosition.end(BASE);
    for (Map.Entry<Bytes, BinaryItem> item : snapshot.tailMap(position.filled()).entrySet()) {
      page.add(item.getValue());
      if (page.size() == count) {
        end = new Bytes(StoredKeys.successor(item.getKey().array()));
        break;
      }
    }
    builder.backfill(page, end);
  }

  private void apply(IndexBatch.Change change) {
    byte[] item = change.item();
    if (item == null) {
      entries.remove(change.key());
    } else {
      entries.put(change.key(), BinaryItem.wrap(item));
    }
  }

  private void check() {
    SortedMap<Bytes, BinaryItem> covered =
        versions.get((int) position.upTo().slot()).headMap(position.filled());
    SortedMap<Bytes, BinaryItem> expected = expected(covered);
    assertThat(entries).isEqualTo(expected);
    assertThat(size)
        .isEqualTo(
            new IndexBatch.Size(
                expected.size(), expected.values().stream().mapToLong(BinaryItem::size).sum()));
  }

  private static SortedMap<Bytes, BinaryItem> expected(SortedMap<Bytes, BinaryItem> items) {
    SortedMap<Bytes, BinaryItem> expected = new TreeMap<>();
    for (BinaryItem item : items.values()) {
      GlobalIndexEntry entry = GlobalIndexEntry.of(INDEX, item);
      if (entry != null) {
        expected.put(entry.key(), entry.item());
      }
    }
    return expected;
  }
}
