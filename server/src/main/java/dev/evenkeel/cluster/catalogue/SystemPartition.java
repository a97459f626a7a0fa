package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.message.DescriptionOutcome;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Function;
import dev.evenkeel.data.expression.Operand;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.TableSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Implements the system table on top of an ordinary replicated partition.
public final class SystemPartition implements SystemTable {
  /// The ID of both the system table and its group.
  public static final long ID = 1;

  private static final TableSchema SCHEMA =
      new TableSchema(
          ID,
          "evenkeel.system",
          new KeySchema(new KeySchema.KeyAttribute(KEY, AttributeValue.Type.S), null),
          List.of());

  private final RequestRouter router;
  private final Relay relay;
  private final RecordSizes sizes = new RecordSizes();

  /// Serves change feeds on behalf of the system partition, so that not every node has to query it.
  @FunctionalInterface
  public interface Relay {
    /// Returns the changes after the given position.
    ///
    /// @param source queries the partition directly
    MultiReadOutcome.Updates updates(long since, LongFunction<MultiReadOutcome.Updates> source);
  }

  public SystemPartition(RequestRouter router, Relay relay) {
    this.router = router;
    this.relay = relay;
  }

  @Override
  public @Nullable BinaryItem get(String key) {
    CompletableFuture<ReadOutcome> outcome = new CompletableFuture<>();
    router.read(SCHEMA, new AttributeValue.S(key), null, true, outcome::complete);
    return switch (await(outcome)) {
      case ReadOutcome.Item(var item) -> item;
      case ReadRejected(var error) -> throw error;
      case ReadFailed(var reason) ->
          throw ApiException.internal("the catalogue cannot be read: " + reason);
      case NotLeader _ ->
          throw ApiException.internal("the catalogue cannot be read: it has no leader");
    };
  }

  @Override
  public List<BinaryItem> all() {
    List<BinaryItem> items = new ArrayList<>();
    StoredKeys.Range range = StoredKeys.all(ID, StoredKeys.Kind.ITEM);
    while (true) {
      PageRead read =
          new PageRead(range, false, Integer.MAX_VALUE, Limits.PAGE_BYTES_MAX, null, null);
      Page page = router.page(SCHEMA.partitioning(), read, true);
      items.addAll(page.items());
      if (page.last() == null) {
        break;
      }
      range =
          new StoredKeys.Range(
              StoredKeys.successor(storedKey(SystemTable.key(page.last()))), range.to());
    }
    sizes.replaceAll(items);
    items.sort(Comparator.comparing(SystemTable::key));
    return items;
  }

  @Override
  public Updates updates(long since) {
    MultiReadOutcome.Updates updates = relay.updates(since, this::readUpdates);
    List<String> gone = new ArrayList<>();
    List<BinaryItem> changed = new ArrayList<>();
    for (int i = 0; i < updates.keys().size(); i++) {
      @Nullable BinaryItem item = updates.items().get(i);
      if (item == null) {
        gone.add(StoredKeys.textKey(updates.keys().get(i).array()));
      } else {
        changed.add(item);
      }
    }
    gone.forEach(sizes::remove);
    changed.forEach(sizes::put);
    return new Updates(updates.slot(), updates.isComplete(), changed, gone);
  }

  public static byte[] storedKey(String key) {
    return StoredKeys.item(ID, new AttributeValue.S(key), null);
  }

  /// Joins all pages of changes. An item that appears on several pages keeps its latest value.
  private MultiReadOutcome.Updates readUpdates(long since) {
    Map<Bytes, @Nullable BinaryItem> changes = new LinkedHashMap<>();
    long position = since;
    MultiReadOutcome.Updates page;
    do {
      page = readUpdatesPage(position);
      for (int i = 0; i < page.keys().size(); i++) {
        changes.put(page.keys().get(i), page.items().get(i));
      }
      position = page.slot();
    } while (page.hasMore());
    return page.isComplete()
        ? new MultiReadOutcome.Updates(
            position, true, List.copyOf(changes.keySet()), new ArrayList<>(changes.values()))
        : page;
  }

  private MultiReadOutcome.Updates readUpdatesPage(long since) {
    CompletableFuture<MultiReadOutcome> outcome = new CompletableFuture<>();
    router.read(new Request.ReadUpdates(ID, since), outcome::complete);
    if (await(outcome) instanceof MultiReadOutcome.Updates updates) {
      return updates;
    }
    throw ApiException.internal("the catalogue cannot be read: no replica returned its changes");
  }

  @Override
  public boolean putIf(BinaryItem item, @Nullable BinaryItem expected) {
    boolean isStored =
        write(SystemTable.key(item), isAsExpected(expected, KEY), new ItemWrite.Change.Put(item));
    if (isStored) {
      sizes.put(item);
    }
    return isStored;
  }

  @Override
  public boolean deleteIf(BinaryItem expected) {
    String key = SystemTable.key(expected);
    boolean isDeleted = write(key, isAsExpected(expected, KEY), ItemWrite.Change.Delete.INSTANCE);
    if (isDeleted) {
      sizes.remove(key);
    }
    return isDeleted;
  }

  /// Estimates the heap for the records that this process has seen. Does not block.
  public long heapBytes() {
    return sizes.heapBytes();
  }

  /// Estimates the heap for all records without reading them. Returns 0 if the leader is unknown.
  public long heapBytesToLoad() {
    return router.describe(ID) instanceof DescriptionOutcome.Described described
        ? RecordSizes.heapBytes(described.items().count(), described.items().bytes())
        : 0;
  }

  private boolean write(String key, Condition condition, ItemWrite.Change change) {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    router.write(
        new ItemWrite(SCHEMA, new AttributeValue.S(key), null, condition, change),
        outcome::complete);
    return switch (await(outcome)) {
      case WriteOutcome.Applied _ -> true;
      case WriteOutcome.ConditionFailed _ -> false;
      case WriteOutcome.Rejected(var error) -> throw error;
      case WriteOutcome.Unavailable(var reason) -> throw unavailable(reason);
      case NotLeader _ -> throw unavailable("it has no leader");
      case WriteOutcome.Conflict _, WriteOutcome.MultiItem _ ->
          throw new IllegalStateException("unexpected multi-item outcome for a catalogue write");
      case WriteOutcome.Unknown(var reason) ->
          throw ApiException.internal("the catalogue may have been changed: " + reason);
    };
  }

  /// Waits for the outcome. The wait is interruptible so that it cannot delay shutdown.
  private static <O> O await(CompletableFuture<O> outcome) {
    try {
      return outcome.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiException.internal("interrupted while waiting for the catalogue");
    } catch (ExecutionException e) {
      throw new IllegalStateException("this future should never complete exceptionally", e);
    }
  }

  private static ApiException unavailable(String reason) {
    return ApiException.of(
        ApiException.Kind.SERVICE_UNAVAILABLE,
        "the catalogue cannot be updated right now: " + reason);
  }

  /// Compares every attribute, not only the version: versions restart at 1 when a key is reused, as
  /// by a table that is deleted and created again.
  ///
  /// @param expected null if there must be no such item
  /// @param required an attribute that every item has
  public static Condition isAsExpected(@Nullable BinaryItem expected, String required) {
    if (expected == null) {
      return new Condition.Predicate(
          new Operand.Call(Function.ATTRIBUTE_NOT_EXISTS, List.of(Path.of(required))));
    }
    List<Condition> terms = new ArrayList<>();
    expected.toMap().forEach((name, value) -> terms.add(isEqual(name, value)));
    return new Condition.And(terms);
  }

  private static Condition isEqual(String name, AttributeValue value) {
    return new Condition.Comparison(
        Condition.Comparator.EQ, Path.of(name), new Operand.Literal(value));
  }
}
