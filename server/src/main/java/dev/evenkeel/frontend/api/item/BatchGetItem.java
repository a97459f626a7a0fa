package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.ExpressionKind;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.ItemJsonReader;
import dev.evenkeel.frontend.api.wire.ItemJsonReader.WrittenKey;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Reads up to 100 items, or 16 MB, from one or more tables. The remaining keys are returned as
/// unprocessed.
///
/// Source:
/// [BatchGetItem](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_BatchGetItem.html)
final class BatchGetItem implements Operation.WithCaller {
  private static final Structure.Builder KEYS_INPUT = Structure.of("KeysAndAttributes");
  private static final Member<List<WrittenKey>> KEYS =
      KEYS_INPUT.required(
          "Keys",
          Shape.list(
              Shape.delegated("Key", ItemJsonReader::readWritten), 1, Limits.BATCH_GET_KEYS_MAX));
  private static final Member<List<String>> ATTRIBUTES_TO_GET =
      KEYS_INPUT.optional("AttributesToGet", ItemShapes.ATTRIBUTE_NAMES);
  private static final Member<Boolean> CONSISTENT_READ =
      KEYS_INPUT.optional("ConsistentRead", Shape.bool());
  private static final Member<String> PROJECTION_EXPRESSION =
      KEYS_INPUT.optional("ProjectionExpression", Shape.string());
  private static final Member<SequencedMap<String, String>> NAMES =
      KEYS_INPUT.optional("ExpressionAttributeNames", ItemShapes.NAMES);
  private static final Structure.Builder INPUT = Structure.of("BatchGetItemInput");
  private static final Member<SequencedMap<String, Members>> REQUEST_ITEMS =
      INPUT.required(
          "RequestItems",
          Shape.map(Shape.itemsTableName(), KEYS_INPUT.build(), 1, Limits.BATCH_GET_KEYS_MAX));
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Structure SHAPE = INPUT.build();
  private static final ProjectionParameters.Keys PROJECTION =
      new ProjectionParameters.Keys(PROJECTION_EXPRESSION, ATTRIBUTES_TO_GET, NAMES);

  private static final int BYTES_TYPICAL = 16 << 10;

  /// The limit on the response's JSON size. Small values can take many times their item size as
  /// JSON.
  private static final int TEXT_BYTES_MAX = 2 * Limits.BATCH_BYTES_MAX;

  private final ItemService service;

  BatchGetItem(ItemService service) {
    this.service = service;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    in.need(REQUEST_ITEMS)
        .forEach((table, keys) ->
            new ProjectionParameters(service.expressions(), keys, PROJECTION)
                .describe(new ItemAccess("dynamodb:BatchGetItem", table))
                .items(() -> keys.need(KEYS).stream().map(WrittenKey::key).toList())
                .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
                .declare(needs));
  }

  /// One key of the batch.
  private record Request(
      BinaryItem given, ItemKeys.Key key, CompletableFuture<ReadOutcome> outcome) {}

  /// The keys of one table.
  private record TableRequests(
      String tableName,
      TableSchema table,
      Members in,
      @Nullable Projection projection,
      boolean consistent,
      List<Request> requests) {}

  /// The results for one table, excluding the items, which are written to the response immediately.
  private record TableResults(
      TableRequests of, List<BinaryItem> unprocessed, ConsumedCapacity consumed) {}

  @Override
  public Response run(Members in, Caller caller) {
    ResponseBudget budget = caller.budget();
    in.need(REQUEST_ITEMS).keySet().forEach(table -> service.count(caller, table, false));
    List<TableRequests> tables = tables(in.need(REQUEST_ITEMS));
    ParallelReads reads =
        new ParallelReads(service.router().forBatch(), budget, Limits.BATCH_BYTES_MAX);
    for (TableRequests table : tables) {
      for (Request request : table.requests) {
        reads.read(table.table, request.key, table.consistent, request.outcome);
      }
    }
    requireProgress(tables);
    JsonOut out = JsonOut.start(BYTES_TYPICAL, budget);
    List<TableResults> results = new ArrayList<>();
    out.object("Responses");
    tables.forEach(table -> results.add(results(table, out)));
    out.end().object("UnprocessedKeys");
    for (TableResults result : results) {
      if (!result.unprocessed.isEmpty()) {
        unprocessed(out, result);
      }
    }
    out.end();
    ConsumedCapacity.write(
        out,
        results.stream().map(TableResults::consumed).toList(),
        in.get(RETURN_CONSUMED_CAPACITY));
    return Response.ok(out);
  }

  /// Fails the batch if no key was processed. Clients resend unprocessed keys immediately, but back
  /// off after an error.
  ///
  /// @throws ApiException the first throttling error, or a ServiceUnavailable if only memory was
  ///   short
  private static void requireProgress(List<TableRequests> tables) {
    @Nullable ApiException throttled = null;
    for (TableRequests table : tables) {
      for (Request request : table.requests) {
        ReadOutcome outcome = request.outcome.join();
        if (outcome instanceof ReadRejected(var error)) {
          throttled = throttled == null ? error : throttled;
        } else if (!outcome.equals(ParallelReads.OVER_BUDGET)) {
          return;
        }
      }
    }
    throw throttled == null ? ResponseBudget.busy() : throttled;
  }

  private TableResults results(TableRequests table, JsonOut out) {
    BilledSize billed = service.router().billedSize(table.tableName);
    List<BinaryItem> unprocessed = new ArrayList<>();
    ConsumedCapacity consumed = new ConsumedCapacity(table.tableName);
    out.array(table.tableName);
    boolean isReversed =
        table.requests.size() > 1 && service.interference().reorders(table.table.name());
    for (Request request : isReversed ? table.requests.reversed() : table.requests) {
      if (out.body().length() < TEXT_BYTES_MAX
          && request.outcome.join() instanceof ReadOutcome.Item(var item)) {
        consumed.table(Capacity.readHalves(billed.of(item), table.consistent));
        if (item != null) {
          out.item(table.projection == null ? item : table.projection.apply(item));
        }
      } else {
        unprocessed.add(request.given);
      }
    }
    out.endArray();
    return new TableResults(table, unprocessed, consumed);
  }

  /// One table's part of the request, validated without the table's schema.
  private record Parsed(
      String tableName, Members in, List<WrittenKey> keys, @Nullable Projection projection) {}

  private List<TableRequests> tables(Map<String, Members> requestItems) {
    rejectMixedParameters(requestItems.values());
    requestItems.values().forEach(in -> ExpressionScope.checkNames(in.get(NAMES)));
    List<Parsed> parsed = new ArrayList<>();
    int count = 0;
    for (Map.Entry<String, Members> ofTable : requestItems.entrySet()) {
      Parsed each = parse(ofTable.getKey(), ofTable.getValue());
      count += each.keys.size();
      parsed.add(each);
    }
    parsed.forEach(each -> BatchKeys.requireDistinct(each.keys));
    if (count > Limits.BATCH_GET_KEYS_MAX) {
      throw ApiException.validation("Too many items requested for the BatchGetItem call");
    }
    ItemService.requireOneAccount(requestItems.keySet());
    List<TableRequests> tables = new ArrayList<>();
    BatchKeys keys = new BatchKeys();
    parsed.forEach(each -> tables.add(resolve(each, keys)));
    return tables;
  }

  /// Rejects a batch that mixes expressions with legacy parameters, even for different tables.
  private static void rejectMixedParameters(Collection<Members> tables) {
    MixedParameters mixed = new MixedParameters();
    firstWith(ATTRIBUTES_TO_GET, tables).ifPresent(in -> mixed.legacy(in, ATTRIBUTES_TO_GET));
    firstWith(PROJECTION_EXPRESSION, tables)
        .ifPresent(in -> mixed.expression(ExpressionKind.PROJECTION, in, PROJECTION_EXPRESSION));
    mixed.check();
  }

  private static Optional<Members> firstWith(Member<?> parameter, Collection<Members> tables) {
    return tables.stream().filter(in -> in.has(parameter)).findFirst();
  }

  private Parsed parse(String tableName, Members in) {
    ProjectionParameters parameters =
        new ProjectionParameters(service.expressions(), in, PROJECTION);
    parameters.checkCombination();
    return new Parsed(tableName, in, in.need(KEYS), parameters.projection());
  }

  private TableRequests resolve(Parsed parsed, BatchKeys keys) {
    TableSchema table = service.table(parsed.tableName);
    ProjectionParameters.check(parsed.projection, table);
    List<Request> requests = new ArrayList<>();
    for (WrittenKey given : parsed.keys) {
      ItemKeys.Key key = ItemKeys.ofKey(table.keys(), given.key());
      if (keys.add(table, key, given.numbers())) {
        requests.add(new Request(given.key(), key, new CompletableFuture<>()));
      }
    }
    return new TableRequests(
        parsed.tableName,
        table,
        parsed.in,
        parsed.projection,
        parsed.in.get(CONSISTENT_READ, false),
        requests);
  }

  /// Writes the unprocessed keys with their original parameters, so that the client can resend them
  /// unchanged.
  private static void unprocessed(JsonOut out, TableResults result) {
    Members in = result.of.in;
    out.object(result.of.tableName).array("Keys");
    result.unprocessed.forEach(out::item);
    out.endArray();
    List<String> attributes = in.get(ATTRIBUTES_TO_GET);
    if (attributes != null) {
      out.strings("AttributesToGet", attributes);
    }
    if (in.has(CONSISTENT_READ)) {
      out.bool("ConsistentRead", result.of.consistent);
    }
    out.string("ProjectionExpression", in.get(PROJECTION_EXPRESSION));
    SequencedMap<String, String> names = in.get(NAMES);
    if (names != null) {
      out.object("ExpressionAttributeNames");
      names.forEach(out::string);
      out.end();
    }
    out.end();
  }
}
