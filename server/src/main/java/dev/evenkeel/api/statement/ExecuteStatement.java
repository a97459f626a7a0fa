package dev.evenkeel.api.statement;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Reply;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.item.ConsumedCapacity;
import dev.evenkeel.api.item.GetItem;
import dev.evenkeel.api.item.ItemService;
import dev.evenkeel.api.item.ItemShapes;
import dev.evenkeel.api.item.WriteAnswer;
import dev.evenkeel.api.wire.AnswerRoom;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Limits;
import dev.evenkeel.partiql.BoundStatement;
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

  private static final int BYTES_USUAL = 1024;

  private final ItemService service;
  private final StatementPreparation preparation;
  private final Tasks tasks;

  ExecuteStatement(ItemService service, Tasks tasks) {
    this.service = service;
    this.preparation = new StatementPreparation(service);
    this.tasks = tasks;
  }

  @Override
  public String name() {
    return "ExecuteStatement";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void run(Members in, Reply reply) {
    List<AttributeValue> parameters = in.get(PARAMETERS, List.of());
    PreparedStatement prepared =
        preparation.prepare(
            BoundStatement.of(in.need(STATEMENT), parameters), in.get(CONSISTENT_READ, false));
    switch (prepared) {
      case PreparedStatement.Write write -> {
        refuseToken(in);
        service
            .router()
            .write(write.write(), outcome -> reply.complete(() -> written(write, outcome, in)));
      }
      case PreparedStatement.ItemRead read -> {
        refuseToken(in);
        boolean consistent = in.get(CONSISTENT_READ, false);
        service
            .router()
            .read(
                read.table(),
                read.key().partition(),
                read.key().sort(),
                consistent,
                outcome ->
                    reply.complete(() -> read(read, GetItem.item(outcome), in, reply.room())));
      }
      case PreparedStatement.Search search ->
          tasks.fork(name(), () -> reply.complete(() -> search(search, parameters, in, reply)));
    }
  }

  /// Rejects a NextToken on a statement that is not paginated.
  private static void refuseToken(Members in) {
    if (in.has(NEXT_TOKEN)) {
      throw StatementToken.mismatch();
    }
  }

  private static Response written(PreparedStatement.Write write, WriteOutcome outcome, Members in) {
    WriteOutcome.Applied applied = write.applied(outcome, in.get(RETURN_ON_FAILURE));
    @Nullable BinaryItem returned = write.returned(applied);
    return answer(
        returned == null ? List.of() : List.of(returned),
        WriteAnswer.consumed(write.tableName(), write.write().table(), applied),
        in,
        AnswerRoom.UNBOUNDED);
  }

  private static Response read(
      PreparedStatement.ItemRead read, @Nullable BinaryItem item, Members in, AnswerRoom room) {
    return answer(
        item == null ? List.of() : List.of(read.columns().apply(item)),
        GetItem.consumed(read.tableName(), item, in.get(CONSISTENT_READ, false)),
        in,
        room);
  }

  private Response search(
      PreparedStatement.Search search, List<AttributeValue> parameters, Members in, Reply reply) {
    byte[] binding = StatementToken.binding(in.need(STATEMENT), parameters, search.table().id());
    @Nullable String given = in.get(NEXT_TOKEN);
    service.awaitLevel(search.table(), search.range());
    StatementSearch.Found found =
        new StatementSearch(
                service.router(), search, in.get(CONSISTENT_READ, false), reply::isAbandoned)
            .run(
                in.get(LIMIT, Integer.MAX_VALUE),
                reply.room().holdPage(Limits.PAGE_BYTES_MAX),
                given == null ? null : StatementToken.parse(given, binding));
    JsonOut out = items(found.items(), reply.room());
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

  private static Response answer(
      List<BinaryItem> items, ConsumedCapacity consumed, Members in, AnswerRoom room) {
    JsonOut out = items(items, room);
    consumed.write(out, in.get(RETURN_CONSUMED_CAPACITY));
    return Response.ok(out);
  }

  private static JsonOut items(List<BinaryItem> items, AnswerRoom room) {
    JsonOut out = JsonOut.start(BYTES_USUAL, room);
    out.array("Items");
    items.forEach(out::item);
    out.endArray();
    return out;
  }
}
