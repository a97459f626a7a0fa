package dev.evenkeel.replication.partition;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.BulkPosition;
import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.codec.StoredKeys.Kind;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.formats.Decoded;
import dev.evenkeel.formats.Internals;
import dev.evenkeel.formats.Sample;
import dev.evenkeel.replication.replica.SnapshotChunks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Decodes the keys and values of the item store for the golden files.
public final class StoreSamples {
  private static final AttributeValue TEXT = new AttributeValue.S("a\0b");
  private static final AttributeValue NUMBER = AttributeValue.N.of(-1205);
  private static final AttributeValue BINARY =
      new AttributeValue.B(new AttributeValue.Bytes(new byte[] {0, -1}));
  private static final byte[] ITEM = StoredKeys.item(7, TEXT, NUMBER);

  private StoreSamples() {}

  /// Keys are built but never parsed, so each sample names the call that must produce it.
  public static Decoded key(String name, byte[] key) throws IOException {
    byte[] built =
        switch (name) {
          case "item" -> ITEM;
          case "item without sort key" -> StoredKeys.item(7, AttributeValue.N.of(1205), null);
          case "local index entry" -> StoredKeys.localIndexEntry(7, TEXT, 2, BINARY, NUMBER);
          case "global index entry" ->
              StoredKeys.globalIndexEntry(7, List.of(TEXT, BINARY), List.of(NUMBER, TEXT));
          case "collection size" -> StoredKeys.itemCollectionSize(7, TEXT);
          case "schema" -> StoredKeys.partitionSchema(7);
          case "change record" -> StoredKeys.changeRecord(7, 8, 2);
          case "expiry entry" -> StoredKeys.expiryEntry(7, 8, ITEM);
          case "expiry backfill" -> StoredKeys.expiryBackfill(7);
          case "lock" -> StoredKeys.lock(ITEM);
          case "transaction mark" -> StoredKeys.transactionMark(7, new TransactionId(8, 9).bytes());
          case "transaction epoch" -> StoredKeys.transactionEpoch(7);
          case "parent record" -> StoredKeys.parentRecord(7);
          case "index position" -> StoredKeys.indexPosition(7, 8);
          case "stream start" -> StoredKeys.streamBound(7, "label", false);
          case "stream end" -> StoredKeys.streamBound(7, "label", true);
          case "shard start" -> StoredKeys.shardStart(7, "label", 8);
          case "trim position" -> StoredKeys.trimPosition(7);
          case "split record" -> StoredKeys.splitRecord(7);
          case "replica state" -> StoredKeys.replicaState(7);
          case "item version" -> StoredKeys.version(ITEM);
          case "replication state" -> StoredKeys.replicationState(7);
          case "bulk position" -> StoredKeys.bulkPosition(7);
          case "lost range" -> StoredKeys.all(0, Kind.LOST_RANGE).from();
          default -> throw Sample.unknown("the key of a " + name);
        };
    return new Decoded(kind(key)).writes(key, () -> built);
  }

  public static Decoded pair(byte[] key, byte[] value) throws IOException {
    Kind kind = kind(key);
    Decoded decoded = value(kind, key, value);
    return switch (kind) {
      case ITEM_VERSION,
          ITEM,
          LOCAL_INDEX_ENTRY,
          ITEM_COLLECTION_SIZE,
          EXPIRY_ENTRY,
          LOCK,
          STREAM ->
          decoded.mark("stored " + kind);
      default -> decoded.mark("stored " + kind + " with a key of " + key.length + " bytes");
    };
  }

  /// Decodes the body of a snapshot chunk that holds one pair.
  public static Decoded snapshot(byte[] pairs) throws IOException {
    try (ItemStore store = MemoryItemStore.create();
        Batch batch = store.batch()) {
      SnapshotChunks.unpack(pairs, batch);
      store.write(batch);
      try (Cursor cursor = store.scanOnce(new byte[0], new byte[] {-1})) {
        return new Decoded(cursor.next() ? List.of(cursor.key(), cursor.value()) : List.of());
      }
    }
  }

  private static Kind kind(byte[] key) throws IOException {
    return Stream.of(Kind.values())
        .filter(kind -> StoredKeys.isOf(kind, key))
        .findFirst()
        .orElseThrow(() -> Sample.unknown("the key kind " + key[Long.BYTES]));
  }

  private static Decoded value(Kind kind, byte[] key, byte[] value) throws IOException {
    long group = ByteBuffer.wrap(key).getLong();
    return switch (kind) {
      case ITEM, LOCAL_INDEX_ENTRY -> item(group, BinaryItem.parse(value));
      case ITEM_COLLECTION_SIZE, TRANSACTION_EPOCH ->
          new Decoded(ByteBuffer.wrap(value).getLong())
              .mark(kind + " of " + value.length + " bytes");
      case PARTITION_SCHEMA -> {
        PartitionSchema schema = SchemaCodec.decodePartition(value);
        yield new Decoded(schema)
            .mark("schema version " + value[0])
            .writes(value, () -> SchemaCodec.encode(schema));
      }
      case CHANGE_RECORD -> {
        ChangeRecord change = ChangeRecord.decode(ChangeRecords.position(key), value);
        Decoded decoded = new Decoded(change).mark("change version " + value[0]);
        yield change.encodedBytes() == value.length
            ? decoded.writes(value, change::encode)
            : decoded.mark("delta in a change record");
      }
      case EXPIRY_ENTRY ->
          new Decoded(List.of(StoredKeys.expirySecond(key), StoredKeys.expiringItem(group, key)))
              .mark(kind + " of " + value.length + " bytes");
      case EXPIRY_BACKFILL -> new Decoded(kind(value));
      case LOCK, TRANSACTION_MARK -> {
        LockRecord lock = LockRecord.decode(value);
        yield new Decoded(lock).mark("lock version " + value[0]).writes(value, lock::encode);
      }
      case PARENT_RECORD -> {
        ParentRecord parent =
            Objects.requireNonNull(ParentRecord.load(storeOf(key, value), Partition.whole(group)));
        yield new Decoded(parent).writes(value, parent::encode);
      }
      case INDEX_POSITION -> {
        IndexPosition position = IndexPosition.of(BinaryItem.parse(value));
        yield new Decoded(position).writes(value, () -> position.toItem().bytes());
      }
      case BULK_POSITION -> {
        BulkPosition position = BulkPosition.of(BinaryItem.parse(value));
        yield new Decoded(position).writes(value, () -> position.toItem().bytes());
      }
      case STREAM -> streamBound(group, key, value);
      case TRIM_POSITION -> {
        ChangePosition position = ChangeRecords.trimmed(storeOf(key, value), group);
        yield new Decoded(position).writes(value, () -> ChangeRecords.encode(position));
      }
      case SPLIT_RECORD -> {
        SplitRecord split =
            Objects.requireNonNull(SplitRecord.load(storeOf(key, value), Partition.whole(group)));
        SplitEntry entry = SplitEntry.decode(Arrays.copyOfRange(value, Long.BYTES, value.length));
        yield new Decoded(List.of(split.slot(), entry))
            .writes(value, () -> SplitRecord.encode(split.slot(), entry));
      }
      case ITEM_VERSION -> {
        VersionRecord record = VersionRecord.decode(value);
        yield new Decoded(record).writes(value, record::encode);
      }
      case REPLICATION_STATE -> {
        ReplicationState state = ReplicationState.decode(value);
        yield new Decoded(state).writes(value, state::encode);
      }
      case LOST_RANGE -> new Decoded(List.of(key, value));
      case REPLICA_STATE -> {
        byte[] ofGroup = Arrays.copyOfRange(key, key.length - Long.BYTES, key.length);
        yield new Decoded(new Sample("replica-state", ofGroup, value));
      }
    };
  }

  private static Decoded item(long table, BinaryItem item) {
    if (table == SystemPartition.ID) {
      return new Decoded(new Sample("system-record", item.bytes()));
    }
    if (table == ReservedGroups.LEDGER) {
      Class<?> type = Internals.type("service.transaction.LedgerEntry");
      Object entry = Internals.call(type, "of", item);
      Decoded decoded = new Decoded(entry);
      item.toMap().keySet().forEach(name -> decoded.mark("attribute LedgerEntry." + name));
      // Update expressions add the attributes `c` and `f` later.
      return item.get("c") != null || item.get("f") != null
          ? decoded
          : decoded.writes(
              item.bytes(), () -> ((BinaryItem) Internals.call(entry, "item")).bytes());
    }
    return new Decoded(item)
        .mark("item version " + item.bytes()[0])
        .writes(item.bytes(), () -> BinaryItem.of(item.toMap()).bytes());
  }

  private static Decoded streamBound(long group, byte[] key, byte[] value) throws IOException {
    ItemStore store = storeOf(key, value);
    int labelEnd = new String(key, ISO_8859_1).indexOf(0, Long.BYTES + 1);
    if (key[labelEnd + 1] != 0) {
      // The other keys of a stream are readable only after its start.
      byte[] start = Arrays.copyOf(key, labelEnd + 2);
      start[labelEnd + 1] = 0;
      put(store, start, ("\0".repeat(2 * Long.BYTES) + "KEYS_ONLY").getBytes(UTF_8));
    }
    return new Decoded(StreamBounds.all(group, store));
  }

  /// Returns a store that holds one pair.
  public static ItemStore storeOf(byte[] key, byte[] value) throws IOException {
    ItemStore store = MemoryItemStore.create();
    put(store, key, value);
    return store;
  }

  private static void put(ItemStore store, byte[] key, byte[] value) throws IOException {
    try (Batch batch = store.batch()) {
      batch.put(key, value);
      store.write(batch);
    }
  }
}
