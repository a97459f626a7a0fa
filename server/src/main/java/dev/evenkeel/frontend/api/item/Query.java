package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.IndexCondition;
import dev.evenkeel.data.expression.KeyCondition;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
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
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads the items with one partition key from a table or index, in sort key order. Small pages in
/// memory are served on the calling thread, and all others on a virtual thread.
///
/// Source: [Query](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_Query.html)
public final class Query implements Operation {
  private static final String ON_VECTOR_INDEX = "Query operation not supported on this index type.";

  private static final Structure.Builder INPUT = Structure.of("QueryInput");
  private static final Member<String> TABLE_NAME =
      INPUT.required("TableName", Shape.itemsTableName());
  private static final Member<String> INDEX_NAME =
      INPUT.optional("IndexName", ItemShapes.INDEX_NAME);
  private static final Member<String> SELECT = INPUT.optional("Select", ItemShapes.SELECT);
  private static final Member<List<String>> ATTRIBUTES_TO_GET =
      INPUT.optional("AttributesToGet", ItemShapes.ATTRIBUTE_NAMES);
  private static final Member<Integer> LIMIT =
      INPUT.optional("Limit", Shape.integer(1, Integer.MAX_VALUE));
  private static final Member<Boolean> CONSISTENT_READ =
      INPUT.optional("ConsistentRead", Shape.bool());
  private static final Member<SequencedMap<String, Members>> KEY_CONDITIONS =
      INPUT.optional("KeyConditions", ItemShapes.Filter.MAP);
  private static final Member<SequencedMap<String, Members>> QUERY_FILTER =
      INPUT.optional("QueryFilter", ItemShapes.Filter.MAP);
  private static final Member<String> CONDITIONAL_OPERATOR =
      INPUT.optional("ConditionalOperator", ItemShapes.CONDITIONAL_OPERATOR);
  private static final Member<Boolean> SCAN_INDEX_FORWARD =
      INPUT.optional("ScanIndexForward", Shape.bool());
  private static final Member<BinaryItem> EXCLUSIVE_START_KEY =
      INPUT.optional("ExclusiveStartKey", ItemShapes.START_KEY);
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Member<String> PROJECTION_EXPRESSION =
      INPUT.optional("ProjectionExpression", Shape.string());
  private static final Member<String> FILTER_EXPRESSION =
      INPUT.optional("FilterExpression", Shape.string());
  private static final Member<String> KEY_CONDITION_EXPRESSION =
      INPUT.optional("KeyConditionExpression", Shape.string());
  private static final Member<SequencedMap<String, String>> NAMES =
      INPUT.optional("ExpressionAttributeNames", ItemShapes.NAMES);
  private static final Member<BinaryItem> VALUES =
      INPUT.optional("ExpressionAttributeValues", ItemShapes.VALUES);
  private static final Structure SHAPE = INPUT.build();
  private static final SearchParameters.Keys SEARCH =
      new SearchParameters.Keys(
          QUERY_FILTER,
          FILTER_EXPRESSION,
          KEY_CONDITIONS,
          KEY_CONDITION_EXPRESSION,
          ATTRIBUTES_TO_GET,
          PROJECTION_EXPRESSION,
          CONDITIONAL_OPERATOR,
          EXCLUSIVE_START_KEY,
          NAMES,
          VALUES);

  private final ItemService service;
  private final Tasks tasks;

  Query(ItemService service, Tasks tasks) {
    this.service = service;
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
            new ItemAccess("dynamodb:Query", in.need(TABLE_NAME)).index(in.get(INDEX_NAME)),
            service.expressions(),
            in,
            in.get(SELECT))
        .partitionKeys(table -> List.of(partitionKey(table, in)))
        .attributes(table ->
            source(table, in).keyAttributes().stream().map(KeySchema.KeyAttribute::name).toList())
        .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
        .declare(needs);
  }

  private SearchRange source(Table table, Members in) {
    @Nullable GlobalIndex global =
        service.globalIndex(table, in.get(INDEX_NAME), false, ON_VECTOR_INDEX);
    return global == null
        ? new QueryRange(table.schema(), service.index(table.schema(), in.get(INDEX_NAME)))
        : new GlobalRange(global);
  }

  private List<AttributeValue> partitionKey(Table table, Members in) {
    SearchParameters parameters = new SearchParameters(service.expressions(), in, SEARCH);
    parameters.requireKeys();
    return switch (source(table, in)) {
      case GlobalRange(var index) -> parameters.keyCondition(index).partition();
      case QueryRange range -> List.of(parameters.keyCondition(range.keys()).partition());
    };
  }

  @Override
  public void run(Members in, Reply reply) {
    service.count(reply.caller(), in.need(TABLE_NAME), false);
    SearchParameters parameters = new SearchParameters(service.expressions(), in, SEARCH);
    parameters.requireKeys();
    Selection selection = parameters.selection(in.get(SELECT), in.has(INDEX_NAME));
    String tableName = in.need(TABLE_NAME);
    Table table = service.tableEntry(tableName);
    GlobalIndex global =
        service.globalIndex(
            table, in.get(INDEX_NAME), in.get(CONSISTENT_READ, false), ON_VECTOR_INDEX);
    Target target =
        global == null
            ? target(table.schema(), in, parameters)
            : target(table.schema(), global, in, parameters);
    SearchRange query = target.source;
    PageRead read =
        new PageRead(
            target.range,
            !in.get(SCAN_INDEX_FORWARD, true),
            in.get(LIMIT, Integer.MAX_VALUE),
            Limits.PAGE_BYTES_MAX,
            parameters.filter(),
            query.fetch(selection));
    if (in.has(INDEX_NAME) && read.filter() != null) {
      query.requireFilterProjected(read.filter().attributes());
    }
    boolean consistent = in.get(CONSISTENT_READ, false);
    PageResponse response =
        new PageResponse(
            service.router(),
            tableName,
            query,
            selection,
            consistent,
            in.get(RETURN_CONSUMED_CAPACITY));
    AdmittedPage admitted =
        service.router().admit(table.schema(), query, target.partition, consistent);
    CompletableFuture<Void> caughtUp = service.whenCaughtUp(table.schema(), query);
    Page page = caughtUp == null ? admitted.fromMemory(read) : null;
    if (page != null) {
      reply.complete(() -> response.of(trimmed(page, query, read), reply.budget()));
    } else {
      Supplier<Response> found =
          () -> {
            ItemService.await(caughtUp);
            PageRead bounded = read.withBytesMax(reply.budget().reservePage(read.bytesMax()));
            return response.of(
                trimmed(
                    admitted.read(bounded, in.get(EXCLUSIVE_START_KEY), reply::isAbandoned),
                    query,
                    read),
                reply.budget());
          };
      reply.completeBlocking(tasks, found);
    }
  }

  /// Removes the page's last key if the key condition admits no further key.
  private static Page trimmed(Page page, SearchRange source, PageRead read) {
    @Nullable BinaryItem last = page.last();
    return last != null && source.endsAt(source.keyOf(last), read.range(), read.descending())
        ? new Page(page.items(), page.evaluated(), page.bytes(), page.fetchedBytes(), null)
        : page;
  }

  /// @param range the keys to read
  /// @param partition the table partition key shared by the whole range; null for a global index
  private record Target(
      SearchRange source, @Nullable AttributeValue partition, StoredKeys.Range range) {}

  private Target target(TableSchema table, Members in, SearchParameters parameters) {
    QueryRange query = new QueryRange(table, service.index(table, in.get(INDEX_NAME)));
    KeyCondition condition = parameters.keyCondition(query.keys());
    parameters.rejectKeysInFilter(query.keys());
    parameters.requireScalars(table);
    BinaryItem startKey = in.get(EXCLUSIVE_START_KEY);
    if (startKey == null) {
      return new Target(query, condition.partition(), query.of(condition));
    }
    boolean descending = !in.get(SCAN_INDEX_FORWARD, true);
    query.rejectFinalKey(startKey, condition, descending);
    return new Target(query, condition.partition(), query.after(startKey, condition, descending));
  }

  private static Target target(
      TableSchema table, GlobalIndex index, Members in, SearchParameters parameters) {
    GlobalRange query = new GlobalRange(index);
    IndexCondition condition = parameters.keyCondition(index);
    parameters.rejectKeysInFilter(index);
    parameters.requireScalars(table);
    BinaryItem startKey = in.get(EXCLUSIVE_START_KEY);
    return new Target(
        query,
        null,
        startKey == null
            ? query.of(condition)
            : query.after(startKey, condition, !in.get(SCAN_INDEX_FORWARD, true)));
  }
}
