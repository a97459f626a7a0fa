package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.partiql.BoundStatement;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.item.ConsumedCapacity;
import dev.evenkeel.frontend.api.item.GetItem;
import dev.evenkeel.frontend.api.item.ItemService;
import dev.evenkeel.frontend.api.item.ItemShapes;
import dev.evenkeel.frontend.api.item.WriteResponse;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Tasks;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs one PartiQL statement. Single-item reads and writes use the same path as the native
/// operations and do not block. Pages are read on a virtual thread.
///
/// Source:
/// [ExecuteStatement](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_ExecuteStatement.html)
final class ExecuteStatement implements Operation {
  private static final Structure.Builder INPUT = Structure.of("ExecuteStatementInput");
  private static final Member<String> STATEMENT =
      INPUT.required("Statement", StatementShapes.STATEMENT);
  private static final Member<List<AttributeValue>> PARAMETERS =
      INPUT.optional("Parameters", StatementShapes.PARAMETERS);
  private static final Member<Boolean> CONSISTENT_READ =
      INPUT.optional("ConsistentRead", Shape.bool());
  private static final Member<String> NEXT_TOKEN =
      INPUT.optional("NextToken", Shape.string(1, Limits.NEXT_TOKEN_CHARS_MAX));
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Member<Integer> LIMIT =
      INPUT.optional("Limit", Shape.integer(1, Integer.MAX_VALUE));
  private static final Member<String> RETURN_ON_FAILURE =
      INPUT.optional(
          "ReturnValuesOnConditionCheckFailure",
          ItemShapes.RETURN_VALUES_ON_CONDITION_CHECK_FAILURE);
  private static final Structure SHAPE = INPUT.build();

  private static final int BYTES_TYPICAL = 1024;

  private final ItemService service;
  private final StatementPreparation preparation;
  private final Tasks tasks;

  ExecuteStatement(ItemService service, Tasks tasks) {
    this.service = service;
    this.preparation = new StatementPreparation(service);
    this.tasks = tasks;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    new StatementAccess(preparation)
        .of(in.need(STATEMENT), in.get(PARAMETERS, List.of()), in.get(RETURN_ON_FAILURE))
        .ifPresent(
            access -> access.consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY)).declare(needs));
  }

  @Override
  public void run(Members in, Reply reply) {
    List<AttributeValue> parameters = in.get(PARAMETERS, List.of());
    BoundStatement statement = BoundStatement.of(in.need(STATEMENT), parameters);
    preparation.count(reply.caller(), statement);
    PreparedStatement prepared = preparation.prepare(statement, in.get(CONSISTENT_READ, false));
    switch (prepared) {
      case PreparedStatement.Write write ->
          service
              .router()
              .write(write.write(), outcome -> reply.complete(() -> written(write, outcome, in)));
      case PreparedStatement.ItemRead read -> {
        rejectToken(in);
        boolean consistent = in.get(CONSISTENT_READ, false);
        service
            .router()
            .read(
                read.table(),
                read.key().partition(),
                read.key().sort(),
                consistent,
                outcome ->
                    reply.complete(() -> read(read, GetItem.item(outcome), in, reply.budget())));
      }
      case PreparedStatement.Search search ->
          reply.completeBlocking(tasks, () -> search(search, parameters, in, reply));
    }
  }

  /// Rejects a NextToken on a statement that is not paginated.
  private static void rejectToken(Members in) {
    if (in.has(NEXT_TOKEN)) {
      throw StatementToken.mismatch();
    }
  }

  private static Response written(PreparedStatement.Write write, WriteOutcome outcome, Members in) {
    WriteOutcome.Applied applied = write.applied(outcome, in.get(RETURN_ON_FAILURE));
    @Nullable BinaryItem returned = write.returned(applied);
    return respond(
        returned == null ? List.of() : List.of(returned),
        WriteResponse.consumed(write.tableName(), write.write().table(), applied),
        in,
        ResponseBudget.UNBOUNDED);
  }

  private Response read(
      PreparedStatement.ItemRead read,
      @Nullable BinaryItem item,
      Members in,
      ResponseBudget budget) {
    return respond(
        item == null ? List.of() : List.of(read.columns().apply(item)),
        GetItem.consumed(service.router(), read.tableName(), item, in.get(CONSISTENT_READ, false)),
        in,
        budget);
  }

  private Response search(
      PreparedStatement.Search search, List<AttributeValue> parameters, Members in, Reply reply) {
    byte[] binding = StatementToken.binding(in.need(STATEMENT), parameters, search.table().id());
    @Nullable String given = in.get(NEXT_TOKEN);
    service.awaitCaughtUp(search.table(), search.range());
    StatementSearch.Found found =
        new StatementSearch(
                service.router(), search, in.get(CONSISTENT_READ, false), reply::isAbandoned)
            .run(
                in.get(LIMIT, Integer.MAX_VALUE),
                reply.budget().reservePage(Limits.PAGE_BYTES_MAX),
                given == null ? null : StatementToken.parse(given, binding));
    JsonOut out = items(found.items(), reply.budget());
    @Nullable StatementToken next = found.next();
    if (next != null) {
      out.string("NextToken", next.text(binding));
    }
    found.consumed().write(out, in.get(RETURN_CONSUMED_CAPACITY));
    if (next != null && next.last() != null) {
      out.name("LastEvaluatedKey");
      out.item(next.last());
    }
    return Response.ok(out);
  }

  private static Response respond(
      List<BinaryItem> items, ConsumedCapacity consumed, Members in, ResponseBudget budget) {
    JsonOut out = items(items, budget);
    consumed.write(out, in.get(RETURN_CONSUMED_CAPACITY));
    return Response.ok(out);
  }

  private static JsonOut items(List<BinaryItem> items, ResponseBudget budget) {
    JsonOut out = JsonOut.start(BYTES_TYPICAL, budget);
    out.array("Items");
    items.forEach(out::item);
    out.endArray();
    return out;
  }
}
