package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.IndexKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Tasks;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Reads a whole table or index, or one segment of it, page by page.
///
/// Source: [Scan](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_Scan.html)
final class Scan implements Operation {
  private static final Structure.Builder INPUT = Structure.of("ScanInput");
  private static final Member<String> TABLE_NAME =
      INPUT.required("TableName", Shape.itemsTableName());
  private static final Member<String> INDEX_NAME =
      INPUT.optional("IndexName", ItemShapes.INDEX_NAME);
  private static final Member<List<String>> ATTRIBUTES_TO_GET =
      INPUT.optional("AttributesToGet", ItemShapes.ATTRIBUTE_NAMES);
  private static final Member<Integer> LIMIT =
      INPUT.optional("Limit", Shape.integer(1, Integer.MAX_VALUE));
  private static final Member<String> SELECT = INPUT.optional("Select", ItemShapes.SELECT);
  private static final Member<SequencedMap<String, Members>> SCAN_FILTER =
      INPUT.optional("ScanFilter", ItemShapes.Filter.MAP);
  private static final Member<String> CONDITIONAL_OPERATOR =
      INPUT.optional("ConditionalOperator", ItemShapes.CONDITIONAL_OPERATOR);
  private static final Member<BinaryItem> EXCLUSIVE_START_KEY =
      INPUT.optional("ExclusiveStartKey", ItemShapes.START_KEY);
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Member<Integer> TOTAL_SEGMENTS =
      INPUT.optional("TotalSegments", Shape.integer(1, Limits.SCAN_SEGMENTS_MAX));
  private static final Member<Integer> SEGMENT =
      INPUT.optional("Segment", Shape.integer(0, Limits.SCAN_SEGMENTS_MAX - 1));
  private static final Member<String> PROJECTION_EXPRESSION =
      INPUT.optional("ProjectionExpression", Shape.string());
  private static final Member<String> FILTER_EXPRESSION =
      INPUT.optional("FilterExpression", Shape.string());
  private static final Member<SequencedMap<String, String>> NAMES =
      INPUT.optional("ExpressionAttributeNames", ItemShapes.NAMES);
  private static final Member<BinaryItem> VALUES =
      INPUT.optional("ExpressionAttributeValues", ItemShapes.VALUES);
  private static final Member<Boolean> CONSISTENT_READ =
      INPUT.optional("ConsistentRead", Shape.bool());
  private static final Structure SHAPE = INPUT.build();
  private static final SearchParameters.Keys SEARCH =
      new SearchParameters.Keys(
          SCAN_FILTER,
          FILTER_EXPRESSION,
          null,
          null,
          ATTRIBUTES_TO_GET,
          PROJECTION_EXPRESSION,
          CONDITIONAL_OPERATOR,
          EXCLUSIVE_START_KEY,
          NAMES,
          VALUES);

  private final ItemService service;
  private final Expressions expressions;
  private final Tasks tasks;

  Scan(ItemService service, Tasks tasks) {
    this.service = service;
    this.expressions = service.expressions();
    this.tasks = tasks;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    SEARCH
        .describe(
            new ItemAccess("dynamodb:Scan", in.need(TABLE_NAME)).index(in.get(INDEX_NAME)),
            expressions,
            in,
            in.get(SELECT))
        .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
        .declare(needs);
  }

  @Override
  public void run(Members in, Reply reply) {
    service.count(reply.caller(), in.need(TABLE_NAME), false);
    reply.completeBlocking(tasks, () -> respond(in, reply));
  }

  private Response respond(Members in, Reply reply) {
    SearchParameters parameters = new SearchParameters(expressions, in, SEARCH);
    Segment segment = Segment.of(in.get(SEGMENT), in.get(TOTAL_SEGMENTS));
    Selection selection = parameters.selection(in.get(SELECT), in.has(INDEX_NAME));
    String tableName = in.need(TABLE_NAME);
    Table table = service.tableEntry(tableName);
    parameters.requireScalars(table.schema());
    GlobalIndex global =
        service.globalIndex(
            table,
            in.get(INDEX_NAME),
            in.get(CONSISTENT_READ, false),
            "Scan operation not supported on this index type.");
    SearchRange scan =
        global == null
            ? new QueryRange(table.schema(), service.index(table.schema(), in.get(INDEX_NAME)))
            : new GlobalRange(global);
    StoredKeys.Range range = scan.segment(segment.number, segment.total);
    BinaryItem startKey = in.get(EXCLUSIVE_START_KEY);
    PageRead.@Nullable Fetch fetch = scan.fetch(selection);
    if (startKey != null) {
      try {
        range = after(scan, startKey, range, segment);
      } catch (ApiException invalid) {
        rejectWrongIndexKey(scan, startKey);
        rejectEmptyIndexKey(table, scan, in.get(INDEX_NAME), startKey);
        throw invalid;
      }
    }
    PageRead read =
        new PageRead(
            range,
            false,
            in.get(LIMIT, Integer.MAX_VALUE),
            reply.budget().reservePage(Limits.PAGE_BYTES_MAX),
            parameters.filter(),
            fetch);
    service.awaitCaughtUp(table.schema(), scan);
    boolean consistent = in.get(CONSISTENT_READ, false);
    Page page =
        service
            .router()
            .admit(table.schema(), scan, null, consistent)
            .read(read, startKey, reply::isAbandoned);
    return new PageResponse(
            service.router(),
            tableName,
            scan,
            selection,
            consistent,
            in.get(RETURN_CONSUMED_CAPACITY))
        .of(page, reply.budget());
  }

  /// In the Scan of an index, AWS words a wrong type in the start key as it does in an item.
  private static void rejectWrongIndexKey(SearchRange scan, BinaryItem startKey) {
    @Nullable String index = scan.indexName();
    for (KeySchema.KeyAttribute key : scan.keyAttributes()) {
      AttributeValue.@Nullable Type type = startKey.type(key.name());
      if (index != null && type != null && type != key.type()) {
        throw IndexKeys.mismatch(index, key, type);
      }
    }
  }

  /// In a Scan, AWS words an empty value in the start key as a fault of an index's key. If the
  /// table itself is scanned, it names a global index, whose entries contain the table's key.
  private static void rejectEmptyIndexKey(
      Table table, SearchRange scan, @Nullable String index, BinaryItem startKey) {
    KeySchema.@Nullable KeyAttribute empty = scan.emptyAttribute(startKey);
    if (empty != null) {
      Optional<String> named =
          index != null
              ? Optional.of(index)
              : table.derivedState().secondaryIndexes().stream()
                  .map(TableIndex::name)
                  .sorted()
                  .findFirst();
      throw named
          .map(name -> IndexKeys.empty(name, empty, IndexKeys.Origin.PUT))
          .orElseGet(() -> ItemKeys.empty(empty));
    }
  }

  private static StoredKeys.Range after(
      SearchRange scan, BinaryItem startKey, StoredKeys.Range range, Segment segment) {
    StoredKeys.Range after = scan.after(startKey, range);
    if (after == null) {
      throw ApiException.validation(
          "The provided starting key is invalid: Invalid ExclusiveStartKey. Please use"
              + " ExclusiveStartKey with correct Segment. TotalSegments: "
              + segment.total
              + " Segment: "
              + segment.number);
    }
    return after;
  }

  /// One segment of a parallel scan.
  private record Segment(int number, int total) {
    static Segment of(@Nullable Integer number, @Nullable Integer total) {
      if (number == null && total == null) {
        return new Segment(0, 1);
      }
      if (number == null) {
        throw ApiException.validation(
            "The Segment parameter is required but was not present in the request when"
                + " parameter TotalSegments is present");
      }
      if (total == null) {
        throw ApiException.validation(
            "The TotalSegments parameter is required but was not present in the request when"
                + " Segment parameter is present");
      }
      if (number >= total) {
        throw ApiException.validation(
            "The Segment parameter is zero-based and must be less than parameter TotalSegments");
      }
      return new Segment(number, total);
    }
  }
}
