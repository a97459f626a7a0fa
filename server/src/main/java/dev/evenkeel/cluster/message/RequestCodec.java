package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionDecoder;
import dev.evenkeel.data.expression.ExpressionEncoder;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.TableSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes requests. The package documentation describes the format.
public final class RequestCodec {
  private static final int VERSION = 0x01;

  private static final int WRITE = 0x01;
  private static final int READ = 0x02;
  private static final int READ_PAGE = 0x03;
  private static final int CONFIGURE = 0x04;
  private static final int TRIM_CHANGES = 0x05;
  private static final int BACKFILL_EXPIRY = 0x06;
  private static final int READ_CHANGES = 0x07;
  private static final int BATCH_WRITE = 0x08;
  private static final int RETIRE = 0x09;
  private static final int APPLY_INDEX_BATCH = 0x10;
  private static final int PREPARE = 0x11;
  private static final int TRANSACT = 0x12;
  private static final int FINISH = 0x13;
  private static final int CHECK_MARKER = 0x14;
  private static final int REMOVE_MARKERS = 0x15;
  private static final int READ_ITEMS = 0x16;
  private static final int VALIDATE_READS = 0x17;

  private static final int DESCRIBE = 0x18;
  private static final int SPLIT = 0x19;
  private static final int FIND_SPLIT_KEY = 0x1a;
  private static final int READ_UPDATES = 0x1b;
  private static final int LOAD = 0x1c;
  private static final int SYNCHRONIZE = 0x1d;
  private static final int READ_VERSIONS = 0x1e;
  private static final int CLOSE_TIME = 0x30;
  private static final int SEARCH_VECTORS = 0x31;
  private static final int CLOSE_SHARD = 0x32;
  private static final int BULK_PUT = 0x38;
  private static final int END_BULK_PUT = 0x39;

  private static final int PUT = 0x01;
  private static final int DELETE = 0x02;
  private static final int MODIFY = 0x03;
  private static final int EXPIRE = 0x04;
  private static final int CHECK = 0x05;
  private static final int REPLICATE = 0x06;
  private static final int REWRITE = 0x07;

  /// The typical encoded size of a request, excluding its items.
  private static final int BYTES_TYPICAL = 256;

  private RequestCodec() {}

  public static byte[] encode(Request request) {
    WireWriter out = new WireWriter(BYTES_TYPICAL + itemBytes(request));
    out.int8(VERSION);
    switch (request) {
      case Request.Write(long group, ItemWrite write) -> {
        out.int8(WRITE).int64(group);
        write(write, out);
      }
      case Request.BatchWrite(long group, var writes, boolean isBulkLoad) -> {
        out.int8(isBulkLoad ? LOAD : BATCH_WRITE).int64(group).varint(writes.size());
        writes.forEach(write -> write(write, out));
      }
      case Request.BulkPut put -> write(put, out.int8(BULK_PUT).int64(put.group()));
      case Request.EndBulkPut(long group, long serial, var job) ->
          out.int8(END_BULK_PUT).int64(group).int64(serial).text(job);
      case Request.Configure(long group, var schema) ->
          out.int8(CONFIGURE).int64(group).bytes(SchemaCodec.encode(schema));
      case Request.Retire(long group) -> out.int8(RETIRE).int64(group);
      case Request.CloseTime(long group, long micros) ->
          out.int8(CLOSE_TIME).int64(group).int64(micros);
      case Request.CloseShard(long group, var label, long millis) ->
          out.int8(CLOSE_SHARD).int64(group).text(label).int64(millis);
      case Request.TrimChanges(long group, var upTo, long generation) ->
          out.int8(TRIM_CHANGES)
              .int64(group)
              .int64(upTo.slot())
              .varint(upTo.number())
              .int64(generation);
      case Request.BackfillExpiry(long group, var attribute, var items, var next) -> {
        out.int8(BACKFILL_EXPIRY).int64(group).text(attribute).varint(items.size());
        items.forEach(out::bytes);
        out.bytes(next);
      }
      case Request.ReadChanges(
              long group,
              var after,
              int recordsMax,
              long bytesMax,
              var leader) -> {
        out.int8(READ_CHANGES).int64(group).int64(after.slot()).varint(after.number());
        out.varint(recordsMax).int64(bytesMax).bool(leader);
      }
      case Request.ApplyIndexBatch(long group, var batch) ->
          IndexBatchCodec.write(batch, out.int8(APPLY_INDEX_BATCH).int64(group));
      case Request.Prepare(long group, var transaction, var actions) ->
          TransactionCodec.write(
              actions, TransactionCodec.write(transaction, out.int8(PREPARE).int64(group)));
      case Request.Transact(long group, var marker, var actions) -> {
        out.int8(TRANSACT).int64(group).bool(marker != null);
        if (marker != null) {
          TransactionCodec.write(marker, out);
        }
        TransactionCodec.write(actions, out);
      }
      case Request.Finish(long group, var id, boolean commits, long micros) ->
          TransactionCodec.write(id, out.int8(FINISH).int64(group)).bool(commits).int64(micros);
      case Request.CheckMarker(long group, var marker, boolean fences) ->
          TransactionCodec.write(marker, out.int8(CHECK_MARKER).int64(group)).bool(fences);
      case Request.RemoveMarkers(long group, var ids) -> {
        out.int8(REMOVE_MARKERS).int64(group).varint(ids.size());
        ids.forEach(id -> TransactionCodec.write(id, out));
      }
      case Request.Split(long group, var at, long first) ->
          out.int8(SPLIT).int64(group).bytes(at.array()).int64(first);
      case Request.Synchronize sync -> {
        out.int8(SYNCHRONIZE).int64(sync.group()).int64(sync.id()).int64(sync.membership());
        out.int64(sync.floor()).bool(sync.mayPass()).int64(sync.verification());
      }
      case Request.ReadVersions(long group, long id, var from, var to, int entriesMax) ->
          out.int8(READ_VERSIONS)
              .int64(group)
              .int64(id)
              .bytes(from.array())
              .bytes(to.array())
              .varint(entriesMax);
      case Request.ReadItems(long group, var keys) ->
          TransactionCodec.writeKeys(keys, out.int8(READ_ITEMS).int64(group));
      case Request.ValidateReads(long group, var keys, long since) ->
          TransactionCodec.writeKeys(keys, out.int8(VALIDATE_READS).int64(group).int64(since));
      case Request.ReadUpdates(long group, long since) ->
          out.int8(READ_UPDATES).int64(group).int64(since);
      case Request.Describe(long group, boolean consistent) ->
          out.int8(DESCRIBE).int64(group).bool(consistent);
      case Request.FindSplitKey(long group, boolean byLoad) ->
          out.int8(FIND_SPLIT_KEY).int64(group).bool(byLoad);
      case Request.Read(long group, byte[] key, boolean consistent) ->
          out.int8(READ).int64(group).bool(consistent).bytes(key);
      case Request.SearchVectors(long group, var search, boolean mayScan) -> {
        search.write(out.int8(SEARCH_VECTORS).int64(group));
        out.bool(mayScan);
      }
      case Request.ReadPage(long group, PageRead page, boolean consistent) -> {
        out.int8(READ_PAGE).int64(group).bool(consistent);
        write(page, out);
      }
    }
    return out.finish();
  }

  /// @throws IOException if the bytes are not a valid request of a known version
  public static Request decode(byte[] bytes) throws IOException {
    return decode(new WireReader(bytes));
  }

  static Request decode(WireReader in) throws IOException {
    int version = in.int8();
    if (version != VERSION) {
      throw in.malformed("unknown request format version " + version);
    }
    int kind = in.int8();
    long group = in.int64();
    Request request =
        switch (kind) {
          case WRITE -> new Request.Write(group, itemWrite(in));
          case BATCH_WRITE, LOAD -> batchWrite(group, in, kind == LOAD);
          case CONFIGURE -> new Request.Configure(group, SchemaCodec.partition(in.bytes()));
          case BULK_PUT -> bulkPut(group, in);
          case END_BULK_PUT -> new Request.EndBulkPut(group, in.int64(), in.text());
          case RETIRE -> new Request.Retire(group);
          case CLOSE_TIME -> new Request.CloseTime(group, in.int64());
          case CLOSE_SHARD -> new Request.CloseShard(group, in.text(), in.int64());
          case TRIM_CHANGES ->
              new Request.TrimChanges(
                  group, new ChangePosition(in.int64(), in.varint()), in.int64());
          case BACKFILL_EXPIRY -> backfillExpiry(group, in);
          case READ_CHANGES ->
              new Request.ReadChanges(
                  group,
                  new ChangePosition(in.int64(), in.varint()),
                  in.varint(),
                  in.int64(),
                  in.bool());
          case APPLY_INDEX_BATCH -> new Request.ApplyIndexBatch(group, IndexBatchCodec.read(in));
          case PREPARE ->
              new Request.Prepare(
                  group, TransactionCodec.transaction(in), TransactionCodec.actions(in));
          case TRANSACT ->
              new Request.Transact(
                  group,
                  in.bool() ? TransactionCodec.marker(in) : null,
                  TransactionCodec.actions(in));
          case FINISH -> new Request.Finish(group, TransactionCodec.id(in), in.bool(), in.int64());
          case CHECK_MARKER ->
              new Request.CheckMarker(group, TransactionCodec.marker(in), in.bool());
          case REMOVE_MARKERS -> new Request.RemoveMarkers(group, TransactionCodec.ids(in));
          case READ_ITEMS -> new Request.ReadItems(group, TransactionCodec.keys(in));
          case VALIDATE_READS -> {
            long since = in.int64();
            yield new Request.ValidateReads(group, TransactionCodec.keys(in), since);
          }
          case READ_UPDATES -> new Request.ReadUpdates(group, in.int64());
          case DESCRIBE -> new Request.Describe(group, in.bool());
          case FIND_SPLIT_KEY -> new Request.FindSplitKey(group, in.bool());
          case SPLIT -> new Request.Split(group, new Bytes(in.bytes()), in.int64());
          case SYNCHRONIZE ->
              new Request.Synchronize(
                  group, in.int64(), in.int64(), in.int64(), in.bool(), in.int64());
          case READ_VERSIONS ->
              new Request.ReadVersions(
                  group, in.int64(), new Bytes(in.bytes()), new Bytes(in.bytes()), in.varint());
          case READ -> read(group, in);
          case SEARCH_VECTORS -> new Request.SearchVectors(group, VectorSearch.read(in), in.bool());
          case READ_PAGE -> readPage(group, in);
          default -> throw in.malformed("unknown request " + kind);
        };
    in.end();
    return request;
  }

  private static int itemBytes(Request request) {
    return switch (request) {
      case Request.Write(long _, ItemWrite write) -> write.bytes();
      case Request.BatchWrite batch -> writeBytes(batch.writes());
      case Request.BulkPut put -> writeBytes(put.writes());
      case Request.ApplyIndexBatch(long _, var batch) -> IndexBatchCodec.bytes(batch);
      case Request.Prepare(_, _, var actions) -> itemBytes(actions);
      case Request.Transact(_, _, var actions) -> itemBytes(actions);
      default -> 0;
    };
  }

  private static int writeBytes(List<ItemWrite> writes) {
    return writes.stream().mapToInt(write -> BYTES_TYPICAL + write.bytes()).sum();
  }

  private static int itemBytes(List<TransactionAction> actions) {
    return actions.stream().mapToInt(action -> BYTES_TYPICAL + action.write().bytes()).sum();
  }

  public static void write(ItemWrite write, WireWriter out) {
    SchemaCodec.write(write.table(), out);
    SchemaCodec.write(write.partition(), write.sort(), out);
    write(write.condition(), out);
    switch (write.change()) {
      case ItemWrite.Change.Put(var item) -> out.int8(PUT).item(item);
      case ItemWrite.Change.Delete _ -> out.int8(DELETE);
      case ItemWrite.Change.Check _ -> out.int8(CHECK);
      case ItemWrite.Change.Rewrite _ -> out.int8(REWRITE);
      case ItemWrite.Change.Replicate(long id, int sender, var item) ->
          item.write(out.int8(REPLICATE).int64(id).varint(sender));
      case ItemWrite.Change.Expire(long now) -> out.int8(EXPIRE).int64(now);
      case ItemWrite.Change.Modify(var update) -> ExpressionEncoder.write(update, out.int8(MODIFY));
    }
  }

  public static ItemWrite itemWrite(WireReader in) throws IOException {
    TableSchema table = SchemaCodec.table(in);
    AttributeValue partition = SchemaCodec.key(table.keys().partition(), in);
    KeyAttribute sortAttribute = table.keys().sort();
    AttributeValue sort = sortAttribute == null ? null : SchemaCodec.key(sortAttribute, in);
    return new ItemWrite(table, partition, sort, condition(in), change(in));
  }

  private static ItemWrite.Change change(WireReader in) throws IOException {
    int kind = in.int8();
    return switch (kind) {
      case PUT -> new ItemWrite.Change.Put(in.item());
      case DELETE -> ItemWrite.Change.Delete.INSTANCE;
      case CHECK -> ItemWrite.Change.Check.INSTANCE;
      case REWRITE -> new ItemWrite.Change.Rewrite();
      case REPLICATE ->
          new ItemWrite.Change.Replicate(in.int64(), in.varint(), VersionedItem.read(in));
      case EXPIRE -> new ItemWrite.Change.Expire(in.int64());
      case MODIFY -> new ItemWrite.Change.Modify(ExpressionDecoder.update(in));
      default -> throw in.malformed("unknown change " + kind);
    };
  }

  static void write(@Nullable Condition condition, WireWriter out) {
    out.bool(condition != null);
    if (condition != null) {
      ExpressionEncoder.write(condition, out);
    }
  }

  static @Nullable Condition condition(WireReader in) throws IOException {
    return in.bool() ? ExpressionDecoder.condition(in) : null;
  }

  private static Request batchWrite(long group, WireReader in, boolean isBulkLoad)
      throws IOException {
    List<ItemWrite> writes = new ArrayList<>();
    for (int left = in.count(Request.WRITES_MAX); left > 0; left--) {
      writes.add(itemWrite(in));
    }
    return new Request.BatchWrite(group, writes, isBulkLoad);
  }

  private static void write(Request.BulkPut put, WireWriter out) {
    out.int64(put.serial()).text(put.job()).varint(put.writes().size());
    for (int i = 0; i < put.writes().size(); i++) {
      write(put.writes().get(i), out.int64(put.records().get(i)));
    }
  }

  private static Request bulkPut(long group, WireReader in) throws IOException {
    Request.BulkPut put =
        new Request.BulkPut(group, in.int64(), in.text(), new ArrayList<>(), new ArrayList<>());
    for (int left = in.count(Request.WRITES_MAX); left > 0; left--) {
      put.records().add(in.int64());
      put.writes().add(itemWrite(in));
    }
    return put;
  }

  private static Request backfillExpiry(long group, WireReader in) throws IOException {
    String attribute = in.text();
    List<byte[]> items = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      items.add(in.bytes());
    }
    return new Request.BackfillExpiry(group, attribute, items, in.bytes());
  }

  private static Request read(long group, WireReader in) throws IOException {
    boolean consistent = in.bool();
    return new Request.Read(group, in.bytes(), consistent);
  }

  private static void write(PageRead page, WireWriter out) {
    out.bytes(page.range().from()).bytes(page.range().to()).bool(page.descending());
    out.varint(page.itemsMax()).int64(page.bytesMax());
    write(page.filter(), out);
    PageRead.Fetch fetch = page.fetch();
    out.bool(fetch != null);
    if (fetch != null) {
      SchemaCodec.write(fetch.keys(), out.int64(fetch.table()));
    }
  }

  private static Request readPage(long group, WireReader in) throws IOException {
    boolean consistent = in.bool();
    StoredKeys.Range range = new StoredKeys.Range(in.bytes(), in.bytes());
    boolean descending = in.bool();
    int itemsMax = in.varint();
    long bytesMax = in.int64();
    Condition filter = condition(in);
    PageRead.Fetch fetch = in.bool() ? new PageRead.Fetch(in.int64(), SchemaCodec.keys(in)) : null;
    return new Request.ReadPage(
        group, new PageRead(range, descending, itemsMax, bytesMax, filter, fetch), consistent);
  }
}
