package dev.evenkeel.tools.migrate;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.tools.client.ItemHash;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.RawJson;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Compares all items of two tables in constant memory. An item whose TTL has expired counts as
/// absent, because either table may delete it at any time.
///
/// Scan orders differ between servers. The first pass therefore adds each source item's hash to a
/// bucket that its key selects, and subtracts each target item's hash. If any bucket is not zero, a
/// second pass finds the keys of those buckets and reads them again from both tables.
final class Verification {
  private static final int BUCKETS = 1 << 18;
  private static final int SEGMENTS = 4;
  private static final int KEYS_AT_ONCE = 25;

  private final Migration migration;
  private final String sourceId;
  private final String targetId;
  private final ItemReader source;
  private final ItemReader target;
  private final @Nullable ItemWriter repairs;
  private final String ttlAttribute;
  private final long startSeconds = Instant.now().getEpochSecond();
  private final AtomicLongArray buckets = new AtomicLongArray(BUCKETS);
  private final AtomicLong scanned = new AtomicLong();
  private final AtomicLong sourceItems = new AtomicLong();
  private final AtomicLong differences = new AtomicLong();

  /// Bounds memory, because a batch of keys can return 10 MB from each table.
  private final ReentrantLock comparing = new ReentrantLock();

  private interface PageVisitor {
    void visit(ItemReader table, List<RawJson> items) throws IOException, InterruptedException;
  }

  /// @param repairs whether to overwrite each differing item of the target with the source's
  Verification(Migration migration, boolean repairs) throws IOException, InterruptedException {
    this.migration = migration;
    RemoteTable.Description from = migration.source().describe();
    RemoteTable.Description to = migration.target().describe();
    migration.requireCompatible(from, to);
    sourceId = from.id();
    targetId = to.id();
    List<String> keyNames = from.shape().keys();
    source = migration.reader(from);
    target = new ItemReader(migration.target(), keyNames, Double.POSITIVE_INFINITY);
    this.repairs =
        repairs ? new ItemWriter(migration.target(), to.shape(), this::requireSameTables) : null;
    ttlAttribute = migration.source().ttlAttribute();
  }

  /// Reports each key that differs, and returns their number.
  ///
  /// @param poll waits briefly; called on this thread until the comparison has ended
  long run(Workers.Task poll) throws IOException, InterruptedException {
    try (Workers workers = new Workers()) {
      CompletableFuture<Void> success = workers.fork(this::compare);
      while (!success.isDone()) {
        poll.run();
        workers.check();
        migration.reporter().progress("verifying: read " + Migration.count(scanned.get(), "item"));
      }
    }
    if (differences.get() == 0) {
      migration
          .reporter()
          .print("the tables are equal (" + Migration.count(sourceItems.get(), "item") + ")");
    }
    return differences.get();
  }

  private void compare() throws IOException, InterruptedException {
    scanBoth(this::sum);
    if (IntStream.range(0, BUCKETS).anyMatch(bucket -> buckets.get(bucket) != 0)) {
      scanBoth(this::compareSuspects);
    }
    requireSameTables();
  }

  private void requireSameTables() throws IOException, InterruptedException {
    migration.source().require(sourceId);
    migration.target().require(targetId);
  }

  private void scanBoth(PageVisitor visitor) throws IOException, InterruptedException {
    List<Workers.Task> scans = new ArrayList<>();
    for (ItemReader table : List.of(source, target)) {
      ItemReader.PageHandler handler =
          (items, _) -> {
            visitor.visit(table, items);
            scanned.addAndGet(items.size());
          };
      for (int i = 0; i < SEGMENTS; i++) {
        int segment = i;
        scans.add(() -> table.scan(segment, SEGMENTS, ItemReader.START, handler));
      }
    }
    Workers.runAll(scans);
  }

  private void sum(ItemReader table, List<RawJson> items) throws IOException {
    boolean isSource = table.equals(source);
    for (RawJson json : items) {
      AttributeValue.M item = json.item();
      if (!isExpired(item, startSeconds)) {
        buckets.addAndGet(
            bucket(table.keyOf(item)), isSource ? ItemHash.of(item) : -ItemHash.of(item));
        sourceItems.addAndGet(isSource ? 1 : 0);
      }
    }
  }

  private void compareSuspects(ItemReader table, List<RawJson> items)
      throws IOException, InterruptedException {
    List<AttributeValue.M> suspects = new ArrayList<>();
    for (RawJson item : items) {
      AttributeValue.M key = table.keyOf(item.item());
      if (buckets.get(bucket(key)) != 0) {
        suspects.add(key);
      }
    }
    for (List<AttributeValue.M> keys : ItemReader.batches(suspects, KEYS_AT_ONCE)) {
      comparing.lockInterruptibly();
      try {
        compareKeys(keys, table.equals(source));
      } finally {
        comparing.unlock();
      }
    }
  }

  /// The target's scan reports only keys that the source lacks, so that no key is reported twice.
  private void compareKeys(List<AttributeValue.M> keys, boolean isSourceScan)
      throws IOException, InterruptedException {
    Map<AttributeValue.M, RawJson> expected = source.get(keys);
    Map<AttributeValue.M, RawJson> actual = target.get(keys);
    long now = Instant.now().getEpochSecond();
    List<ItemWriter.Write> writes = new ArrayList<>();
    for (AttributeValue.M key : keys) {
      AttributeValue.M left = unlessExpired(expected.get(key), now);
      AttributeValue.M right = unlessExpired(actual.get(key), now);
      if ((left != null) == isSourceScan && !Objects.equals(left, right)) {
        String kind = left == null ? "extra" : right == null ? "missing" : "different";
        migration.reporter().difference(kind + " " + JsonText.text(key));
        differences.incrementAndGet();
        writes.add(ItemWriter.Write.of(key, expected.get(key)));
      }
    }
    if (repairs != null && !writes.isEmpty()) {
      repairs.write(writes, ItemWriter.FAIL);
    }
  }

  private AttributeValue.@Nullable M unlessExpired(@Nullable RawJson json, long nowSeconds)
      throws IOException {
    AttributeValue.M item = json == null ? null : json.item();
    return item == null || isExpired(item, nowSeconds) ? null : item;
  }

  private boolean isExpired(AttributeValue.M item, long nowSeconds) {
    return item.values().get(ttlAttribute) instanceof AttributeValue.N(var expiry)
        && expiry.doubleValue() <= nowSeconds
        && expiry.doubleValue() > nowSeconds - Limits.EXPIRY_AGE_SECONDS_MAX;
  }

  private static int bucket(AttributeValue.M key) {
    return Math.floorMod(ItemHash.of(key), BUCKETS);
  }
}
