package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Puts and deletes up to 25 items in one or more tables. Each write succeeds or fails
/// independently.
///
/// Source:
/// [BatchWriteItem](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_BatchWriteItem.html)
final class BatchWriteItem implements Operation.WithCaller {
  private static final Structure.Builder PUT_INPUT = Structure.of("PutRequest");
  private static final Member<BinaryItem> ITEM = PUT_INPUT.required("Item", ItemShapes.ITEM);
  private static final Structure.Builder DELETE_INPUT = Structure.of("DeleteRequest");
  private static final Member<BinaryItem> KEY = DELETE_INPUT.required("Key", ItemShapes.KEY);
  private static final Structure.Builder REQUEST_INPUT = Structure.of("WriteRequest");
  private static final Member<Members> PUT_REQUEST =
      REQUEST_INPUT.optional("PutRequest", PUT_INPUT.build());
  private static final Member<Members> DELETE_REQUEST =
      REQUEST_INPUT.optional("DeleteRequest", DELETE_INPUT.build());
  private static final Structure.Builder INPUT = Structure.of("BatchWriteItemInput");
  private static final Member<SequencedMap<String, List<Members>>> REQUEST_ITEMS =
      INPUT.required(
          "RequestItems",
          Shape.map(
              Shape.itemsTableName(),
              Shape.list(REQUEST_INPUT.build(), 1, Limits.BATCH_WRITE_REQUESTS_MAX),
              1,
              Limits.BATCH_WRITE_REQUESTS_MAX));
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Member<String> RETURN_ITEM_COLLECTION_METRICS =
      INPUT.optional("ReturnItemCollectionMetrics", ItemShapes.RETURN_ITEM_COLLECTION_METRICS);

  /// An extension: the `TableId` that the table must have. A delayed request then cannot reach a
  /// later table of the same name.
  private static final Member<String> TABLE_ID = INPUT.optional("EvenkeelTableId", Shape.string());

  private static final Structure SHAPE = INPUT.build();

  private final ItemService service;

  BatchWriteItem(ItemService service) {
    this.service = service;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    in.need(REQUEST_ITEMS)
        .forEach((table, writes) ->
            new ItemAccess("dynamodb:BatchWriteItem", table)
                .items(() -> writes.stream().map(BatchWriteItem::itemOrKey).toList())
                .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
                .declare(needs));
  }

  private static BinaryItem itemOrKey(Members write) {
    check(write);
    return write.has(PUT_REQUEST)
        ? write.need(PUT_REQUEST).need(ITEM)
        : write.need(DELETE_REQUEST).need(KEY);
  }

  /// One put or delete in the batch.
  ///
  /// @param item the item to put, or null
  /// @param key the key to delete, or null
  private record Request(
      String tableName, @Nullable BinaryItem item, @Nullable BinaryItem key, ItemWrite write) {}

  @Override
  public Response run(Members in, Caller caller) {
    in.need(REQUEST_ITEMS).keySet().forEach(table -> service.count(caller, table, true));
    List<Request> requests = requests(in.need(REQUEST_ITEMS), in.get(TABLE_ID));
    List<WriteOutcome.Part> parts =
        service.router().writeEach(requests.stream().map(Request::write).toList());
    rejectIfFailed(parts);
    List<Request> unprocessed = new ArrayList<>();
    SequencedMap<String, ConsumedCapacity> consumed = new LinkedHashMap<>();
    SequencedMap<String, List<ItemCollectionMetrics>> collections = new LinkedHashMap<>();
    for (int i = 0; i < requests.size(); i++) {
      Request request = requests.get(i);
      switch (parts.get(i)) {
        case WriteOutcome.Part.Done(var effect) -> {
          consumed
              .computeIfAbsent(request.tableName, ConsumedCapacity::new)
              .add(WriteResponse.consumed(request.tableName, request.write.table(), effect));
          ItemCollectionMetrics collection =
              ItemCollectionMetrics.of(
                  request.write.table(), request.write.partition(), effect.collectionBytes());
          if (collection.isKnown()) {
            collections.computeIfAbsent(request.tableName, _ -> new ArrayList<>()).add(collection);
          }
        }
        case WriteOutcome.Part.NotDone _ -> unprocessed.add(request);
      }
    }

    return response(in, unprocessed, consumed, collections);
  }

  /// Throws the error of the whole batch, if it has one. A rejection promises that nothing was
  /// written, and `UnprocessedItems` promises that for its items. A write that cannot succeed is
  /// therefore returned as unprocessed beside successful ones, and its retry gets the error.
  private static void rejectIfFailed(List<WriteOutcome.Part> parts) {
    List<WriteOutcome> failures = new ArrayList<>(0);
    for (WriteOutcome.Part part : parts) {
      if (part instanceof WriteOutcome.Part.NotDone(var outcome)) {
        if (outcome instanceof WriteOutcome.Unknown) {
          throw WriteFailures.error(outcome);
        }
        failures.add(outcome);
      }
    }
    if (failures.size() == parts.size()) {
      WriteOutcome cause =
          failures.stream()
              .filter(BatchWriteItem::isPermanent)
              .findFirst()
              .orElse(failures.getFirst());
      if (!(cause instanceof WriteOutcome.Conflict)) {
        throw WriteFailures.error(cause);
      }
    }
  }

  private static boolean isPermanent(WriteOutcome failure) {
    return failure instanceof WriteOutcome.Rejected(var error) && !error.isThrottle();
  }

  private List<Request> requests(
      Map<String, List<Members>> requestItems, @Nullable String tableId) {
    int count = 0;
    for (List<Members> ofTable : requestItems.values()) {
      count += ofTable.size();
      ofTable.forEach(BatchWriteItem::check);
    }
    if (count > Limits.BATCH_WRITE_REQUESTS_MAX) {
      throw ApiException.validation("Too many items requested for the BatchWriteItem call");
    }
    for (List<Members> ofTable : requestItems.values()) {
      BatchKeys.requireDistinct(
          ofTable.stream()
              .filter(each -> each.has(DELETE_REQUEST))
              .map(each -> each.need(DELETE_REQUEST).need(KEY))
              .toList());
    }
    ItemService.requireOneAccount(requestItems.keySet());
    List<Request> requests = new ArrayList<>(count);
    BatchKeys keys = new BatchKeys();
    requestItems.forEach((tableName, ofTable) -> {
      Table table = service.tableEntry(tableName);
      if (tableId != null && !tableId.equals(table.identity().uuid())) {
        throw ApiException.of(
            ApiException.Kind.RESOURCE_NOT_FOUND,
            "table '" + tableName + "' was deleted and created again meanwhile");
      }
      for (Members each : ofTable) {
        requests.add(request(tableName, table, each, keys));
      }
    });
    return requests;
  }

  /// Performs the checks that do not need the table.
  private static void check(Members request) {
    if (request.has(PUT_REQUEST) == request.has(DELETE_REQUEST)) {
      throw ApiException.validation(
          "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the"
              + " supported datatypes");
    }

    Members put = request.get(PUT_REQUEST);
    if (put != null) {
      ItemWrites.checkSize(put.need(ITEM));
    } else {
      request.need(DELETE_REQUEST).requireValid(KEY);
    }
  }

  private static Request request(String tableName, Table of, Members in, BatchKeys keys) {
    TableSchema table = of.schema();
    Members put = in.get(PUT_REQUEST);
    BinaryItem item = put == null ? null : put.need(ITEM);
    BinaryItem given = put == null ? in.need(DELETE_REQUEST).need(KEY) : null;
    if (item != null) {
      ItemKeys.requireTypes(table.keys(), item);
    }
    ItemWrite write =
        item != null
            ? ItemWrites.put(of, item, null)
            : ItemWrites.delete(table, in.need(DELETE_REQUEST).need(KEY), null);
    keys.add(table, new ItemKeys.Key(write.partition(), write.sort()));
    return new Request(tableName, item, given, write);
  }

  private static Response response(
      Members in,
      List<Request> unprocessed,
      SequencedMap<String, ConsumedCapacity> consumed,
      SequencedMap<String, List<ItemCollectionMetrics>> collections) {
    JsonOut out = JsonOut.start();
    unprocessed(out, unprocessed);
    if ("SIZE".equals(in.get(RETURN_ITEM_COLLECTION_METRICS))) {
      ItemCollectionMetrics.write(out, collections);
    }
    ConsumedCapacity.write(out, consumed.values(), in.get(RETURN_CONSUMED_CAPACITY));
    return Response.ok(out);
  }

  private static void unprocessed(JsonOut out, List<Request> unprocessed) {
    SequencedMap<String, List<Request>> byTable = new LinkedHashMap<>();
    unprocessed.forEach(
        each -> byTable.computeIfAbsent(each.tableName, _ -> new ArrayList<>()).add(each));
    out.object("UnprocessedItems");
    byTable.forEach((tableName, requests) -> {
      out.array(tableName);
      for (Request request : requests) {
        out.object();
        if (request.item != null) {
          out.object("PutRequest").name("Item");
          out.item(request.item);
        } else if (request.key != null) {
          out.object("DeleteRequest").name("Key");
          out.item(request.key);
        }
        out.end().end();
      }
      out.endArray();
    });
    out.end();
  }
}
