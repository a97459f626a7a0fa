package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalIndexEntry;
import dev.evenkeel.data.codec.LocalIndexItems;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.ItemVersion;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.PartitionSchema;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Builds one command from writes to distinct items.
public final class CommandBuilder {
  /// The most [#bytes] that fit into a log record, with room for the framing. Only an item of long
  /// numbers from release 0.3.0 comes close.
  static final int BYTES_MAX = (4 << 20) - (32 << 10);

  private final List<Command.Mutation> mutations = new ArrayList<>(1);
  private final long group;
  private final boolean decided;
  private PartitionStats statsDelta = PartitionStats.NONE;

  /// The size of the first `measured` mutations.
  private long bytes;

  private int measured;

  /// The item collection sizes after the writes added so far, by stored key.
  private final Map<Bytes, Long> collections = new HashMap<>(0);

  private CommandBuilder(long group, boolean decided) {
    this.group = group;
    this.decided = decided;
  }

  /// Creates a builder for writes that may still be rejected.
  public static CommandBuilder open(long group) {
    return new CommandBuilder(group, false);
  }

  /// Creates a builder for writes that were evaluated earlier. They must succeed even if state
  /// other than their items has changed since.
  static CommandBuilder ofDecided(long group) {
    return new CommandBuilder(group, true);
  }

  /// The state against which a write is evaluated.
  ///
  /// @param key the item's stored key
  /// @param item the item's latest state, or null if it does not exist
  /// @param collectionBytes the latest size of its item collection; −1 without local indexes
  /// @param schema the partition's schema
  /// @param versioning null unless the table is global
  @SuppressWarnings("ArrayRecordComponent")
  public record ItemState(
      byte[] key,
      @Nullable BinaryItem item,
      long collectionBytes,
      PartitionSchema schema,
      @Nullable Versioning versioning) {
    /// Creates the state of an item in a regional table.
    public ItemState(
        byte[] key, @Nullable BinaryItem item, long collectionBytes, PartitionSchema schema) {
      this(key, item, collectionBytes, schema, null);
    }
  }

  /// Adds the write's mutations, or leaves the builder unchanged if the write fails. Either outcome
  /// is valid only once the state it was evaluated against has been applied.
  ///
  /// @return `Applied`, `ConditionFailed` or `Rejected`
  public WriteOutcome addWrite(ItemWrite write, ItemState state) {
    BinaryItem before = state.item;

    boolean isReplicated = write.change() instanceof ItemWrite.Change.Replicate;
    @Nullable Versioning versioning = state.versioning;
    @Nullable WriteOutcome obstacle =
        versioning == null
            ? (isReplicated ? Versioning.notAPeer() : null)
            : versioning.obstacle(write.change());
    if (obstacle != null && !decided) {
      return obstacle;
    }
    boolean renewed =
        write.change() instanceof ItemWrite.Change.Expire(long now) && !isExpired(state, now);
    if (renewed || !write.mayChange(before)) {
      return new WriteOutcome.ConditionFailed(before);
    }
    long collection = collectionBytes(write, state.collectionBytes);
    if (write.change() instanceof ItemWrite.Change.Check) {
      return new WriteOutcome.Applied(before, before, Map.of(), collection);
    }
    BinaryItem after;
    try {
      after = write.applyTo(before);
      if (after != null && mayReject(write)) {
        write.check(after, state.schema.globalIndexes());
      }
    } catch (ApiException error) {
      return new WriteOutcome.Rejected(error);
    }
    if (after != null && after.size() > Limits.ITEM_BYTES_MAX) {
      return tooLarge();
    }
    // A stored item that already exceeds one of these limits may change, but not grow. A client's
    // put is checked before it is sent, so the puts of a restore are never rejected.
    if (mayReject(write) && write.change() instanceof ItemWrite.Change.Modify) {
      if (BinaryItem.weightOf(after)
          > Math.max(Limits.ITEM_BYTES_MAX, BinaryItem.weightOf(before))) {
        return new WriteOutcome.Rejected(ApiException.storedItemTooLarge());
      }
      if (LocalIndexItems.excessBytes(write.table(), after)
          > LocalIndexItems.excessBytes(write.table(), before)) {
        return tooLarge();
      }
    }
    if (before == null && after == null && versioning == null) {
      return new WriteOutcome.Applied(null, null, Map.of(), collection);
    }
    if (mayReject(write) && overflowsRecord(write, state, after)) {
      return new WriteOutcome.Rejected(ApiException.imagesTooLarge());
    }
    return addMutations(write, state, after, collection);
  }

  /// Whether an oversized old image leaves no room in the log record for the new item.
  private static boolean overflowsRecord(
      ItemWrite write, ItemState state, @Nullable BinaryItem after) {
    return after != null
        && BinaryItem.weightOf(state.item) > Limits.ITEM_BYTES_MAX
        && state.schema.recordsChanges()
        && bytesMax(write, state.item, after.bytes().length) > BYTES_MAX;
  }

  /// Returns the most bytes of items that a write adds: the old image, the new item and its local
  /// index entries.
  static long bytesMax(ItemWrite write, @Nullable BinaryItem before, long afterBytes) {
    return (before == null ? 0 : before.bytes().length)
        + afterBytes * (1 + write.table().localIndexes().size());
  }

  private static boolean isExpired(ItemState state, long now) {
    @Nullable Versioning versioning = state.versioning;
    long clock = versioning == null ? now : ItemExpiry.clock(state.schema, versioning.floor(), now);
    return (versioning == null || versioning.mayExpire())
        && ItemExpiry.isDue(state.item, state.schema.expiryAttribute(), clock);
  }

  /// Whether the limits of indexes apply. They never reject a write that another region has
  /// accepted.
  private boolean mayReject(ItemWrite write) {
    return !decided && !write.isOfReplication();
  }

  private static WriteOutcome tooLarge() {
    return new WriteOutcome.Rejected(ApiException.updateTooLarge());
  }

  private WriteOutcome addMutations(
      ItemWrite write, ItemState state, @Nullable BinaryItem after, long collection) {
    int mutationsBefore = mutations.size();
    PartitionStats statsDeltaBefore = statsDelta;
    byte[] key = state.key;
    BinaryItem before = state.item;
    PartitionSchema schema = state.schema;
    add(
        after == null
            ? new Command.Mutation.Delete(key)
            : new Command.Mutation.Put(key, after.bytes()));
    addRecords(write, state, after);
    if (schema.expiryAttribute() != null) {
      ItemExpiry.change(
          group, key, new ItemExpiry.Change(before, after), schema.expiryAttribute(), mutations);
    }
    long grown = (long) BinaryItem.sizeOf(after) - BinaryItem.sizeOf(before);
    statsDelta =
        statsDelta.plus(
            PartitionStats.ofItems((after == null ? 0 : 1) - (before == null ? 0 : 1), grown));
    Map<String, Long> halves = new HashMap<>();
    if (!schema.globalIndexes().isEmpty()) {
      GlobalIndexEntry.charge(schema.globalIndexes(), before, after, halves);
    }
    if (write.table().localIndexes().isEmpty()) {
      return new WriteOutcome.Applied(before, after, halves, collection);
    }
    LocalIndexEntries entries = new LocalIndexEntries(write, mutations);
    entries.change(before, after);
    statsDelta = statsDelta.plus(entries.statsDelta());
    for (LocalIndex index : write.table().localIndexes()) {
      grown += entries.statsDelta().pair(index.number()).bytes();
    }
    long size = collection + grown;
    if (mayReject(write) && size > Limits.ITEM_COLLECTION_BYTES_MAX && grown > 0) {
      mutations.subList(mutationsBefore, mutations.size()).clear();
      statsDelta = statsDeltaBefore;
      return new WriteOutcome.Rejected(
          ApiException.of(
              ApiException.Kind.ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED, "Collection size exceeded."));
    }
    setCollectionBytes(write, size);
    halves.putAll(entries.halves());
    return new WriteOutcome.Applied(before, after, halves, size);
  }

  /// Adds the version record and the change record of the write whose mutation was added last.
  private void addRecords(ItemWrite write, ItemState state, @Nullable BinaryItem after) {
    int change = mutations.size() - 1;
    boolean isUnchanged = Objects.equals(state.item, after);
    @Nullable BinaryItem before = state.item;
    ChangeRecord.@Nullable Outgoing outgoing = null;
    if (state.versioning != null) {
      ItemVersion version = state.versioning.next(write.change());
      @Nullable BinaryItem deletedKey = after == null ? BinaryItem.of(write.keyAttributes()) : null;
      add(
          new Command.Mutation.Put(
              StoredKeys.version(state.key), new VersionRecord(version, deletedKey).encode()));
      if (!(write.change() instanceof ItemWrite.Change.Replicate)) {
        outgoing = new ChangeRecord.Outgoing(version, isUnchanged);
        before = isUnchanged ? deletedKey : before;
      }
    }
    if (outgoing != null || (state.schema.recordsChanges() && !isUnchanged)) {
      boolean byService = write.change() instanceof ItemWrite.Change.Expire;
      add(
          new Command.Mutation.RecordChange(
              change, before == null ? null : before.bytes(), byService, outgoing));
    }
  }

  private long collectionBytes(ItemWrite write, long stored) {
    return collections.isEmpty()
        ? stored
        : collections.getOrDefault(new Bytes(collectionKey(write)), stored);
  }

  private void setCollectionBytes(ItemWrite write, long bytes) {
    byte[] key = collectionKey(write);
    collections.put(new Bytes(key), bytes);
    add(new Command.Mutation.Put(key, ByteBuffer.allocate(Long.BYTES).putLong(bytes).array()));
  }

  static byte[] collectionKey(ItemWrite write) {
    return StoredKeys.itemCollectionSize(write.table().id(), write.partition());
  }

  boolean isEmpty() {
    return mutations.isEmpty();
  }

  /// Returns the log entry built so far.
  public Verdict.Entry entry(long micros) {
    return new Verdict.Entry(micros, statsDelta, mutations);
  }

  /// Returns an empty builder for the next command, which sees this command's collection sizes.
  CommandBuilder next() {
    CommandBuilder next = new CommandBuilder(group, decided);
    next.collections.putAll(collections);
    return next;
  }

  /// Returns the approximate size of the entry.
  long bytes() {
    for (; measured < mutations.size(); measured++) {
      bytes += bytes(mutations.get(measured));
    }
    return bytes;
  }

  private static long bytes(Command.Mutation mutation) {
    return switch (mutation) {
      case Command.Mutation.Put(var key, var value) -> (long) key.length + value.length;
      case Command.Mutation.Delete(var key) -> key.length;
      case Command.Mutation.Digest _ -> 0;
      case Command.Mutation.DeleteRange(var from, var to) -> (long) from.length + to.length;
      case Command.Mutation.RecordChange(_, var before, _, _) -> before == null ? 0 : before.length;
      case Command.Mutation.Stamp(var key, var value) -> (long) key.length + value.length;
    };
  }

  void add(Command.Mutation mutation) {
    mutations.add(mutation);
  }
}
