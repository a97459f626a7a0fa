package dev.evenkeel.api.statement;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.item.AdmittedTransactions;
import dev.evenkeel.api.item.ConsumedCapacity;
import dev.evenkeel.api.item.ItemKeys;
import dev.evenkeel.api.item.ItemService;
import dev.evenkeel.api.item.ItemShapes;
import dev.evenkeel.api.item.TransactGetItems;
import dev.evenkeel.api.item.TransactionCapacity;
import dev.evenkeel.api.item.TransactionErrors;
import dev.evenkeel.api.item.TransactionKeys;
import dev.evenkeel.api.item.WriteAnswer;
import dev.evenkeel.api.wire.AnswerRoom;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.TransactionAction;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Limits;
import dev.evenkeel.partiql.BoundStatement;
import dev.evenkeel.transaction.Coordinator;
import dev.evenkeel.transaction.ItemKey;
import dev.evenkeel.transaction.WriteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs up to 100 single-item PartiQL statements as one transaction: either an atomic read, or
/// atomic writes and condition checks.
///
/// Source:
/// [ExecuteTransaction](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_ExecuteTransaction.html)
public final class ExecuteTransaction implements Operation.Gathering {
  private static final Structure.Builder STATEMENT_INPUT = Structure.of("ParameterizedStatement");
  private static final Member<String> STATEMENT =
      STATEMENT_INPUT.required("Statement", StatementShapes.STATEMENT);
  private static final Member<List<AttributeValue>> PARAMETERS =
      STATEMENT_INPUT.optional("Parameters", StatementShapes.PARAMETERS);
  private static final Member<String> RETURN_ON_FAILURE =
      STATEMENT_INPUT.optional(
          "ReturnValuesOnConditionCheckFailure",
          ItemShapes.RETURN_VALUES_ON_CONDITION_CHECK_FAILURE);
  private static final Structure.Builder INPUT = Structure.of("ExecuteTransactionInput");
  private static final Member<List<Members>> STATEMENTS =
      INPUT.required(
          "TransactStatements",
          Shape.list(STATEMENT_INPUT.build(), 1, Limits.TRANSACTION_ACTIONS_MAX));
  private static final Member<String> CLIENT_REQUEST_TOKEN =
      INPUT.optional("ClientRequestToken", Shape.string(1, Limits.REQUEST_TOKEN_CHARS_MAX));
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Structure SHAPE = INPUT.build();

  private final ItemService service;
  private final AdmittedTransactions transactions;
  private final StatementPreparation preparation;

  ExecuteTransaction(ItemService service, Coordinator coordinator) {
    this.service = service;
    this.transactions = service.admitted(coordinator);
    this.preparation = new StatementPreparation(service);
  }

  @Override
  public String name() {
    return "ExecuteTransaction";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members in, AnswerRoom room) {
    List<Members> requests = in.need(STATEMENTS);
    List<BoundStatement> statements = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      Members request = requests.get(i);
      statements.add(
          within(
              i,
              () ->
                  BoundStatement.of(request.need(STATEMENT), request.get(PARAMETERS, List.of()))));
    }
    long reads = statements.stream().filter(BoundStatement.Select.class::isInstance).count();
    if (reads > 0 && reads < statements.size()) {
      throw ApiException.validation(
          "A transaction must contain either only reads, or only writes and EXISTS checks");
    }
    return reads > 0 ? read(in, statements, room) : write(in, requests, statements);
  }

  /// Runs a validation step and prefixes any validation error with the statement's position.
  private static <T> T within(int place, Supplier<T> judged) {
    try {
      return judged.get();
    } catch (ApiException problem) {
      if (problem.kind() != ApiException.Kind.VALIDATION) {
        throw problem;
      }
      throw ApiException.validation(
          "Validation failed in TransactStatements[" + place + "]: " + problem.getMessage());
    }
  }

  private PreparedStatement.ItemRead itemRead(BoundStatement statement) {
    if (preparation.prepare(statement, false) instanceof PreparedStatement.ItemRead read) {
      return read;
    }
    throw ApiException.validation(
        "Select statements within ExecuteTransaction must specify the primary key in the where"
            + " clause.");
  }

  private Response read(Members in, List<BoundStatement> statements, AnswerRoom room) {
    List<PreparedStatement.ItemRead> reads = new ArrayList<>();
    List<ItemKey> keys = new ArrayList<>();
    TransactionKeys distinct = new TransactionKeys();
    for (int i = 0; i < statements.size(); i++) {
      BoundStatement statement = statements.get(i);
      PreparedStatement.ItemRead read = within(i, () -> itemRead(statement));
      distinct.add(read.table(), read::key);
      reads.add(read);
      keys.add(new ItemKey(read.table(), read.key().partition(), read.key().sort()));
    }
    distinct.check();
    List<@Nullable BinaryItem> items = transactions.read(keys);
    List<@Nullable BinaryItem> shown = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      BinaryItem item = items.get(i);
      shown.add(item == null ? null : reads.get(i).columns().apply(item));
    }
    List<String> tables = reads.stream().map(PreparedStatement::tableName).toList();
    TransactGetItems.checkSize(items, room);
    return response(in, shown, TransactionCapacity.read(tables, items));
  }

  private Response write(Members in, List<Members> requests, List<BoundStatement> statements) {
    List<TransactionAction> actions = new ArrayList<>();
    TransactionKeys keys = new TransactionKeys();
    for (int i = 0; i < statements.size(); i++) {
      BoundStatement statement = statements.get(i);
      ItemWrite write = within(i, () -> write(statement));
      boolean returnsItem = "ALL_OLD".equals(requests.get(i).get(RETURN_ON_FAILURE));
      keys.add(write.table(), () -> new ItemKeys.Key(write.partition(), write.sort()));
      actions.add(new TransactionAction(write, returnsItem));
    }
    keys.check();
    List<String> tables = statements.stream().map(BoundStatement::table).toList();
    WriteResult result = transactions.write(in.get(CLIENT_REQUEST_TOKEN), actions);
    return switch (result) {
      case WriteResult.Committed(var effects) ->
          response(in, List.of(), TransactionCapacity.written(tables, actions, effects));
      case WriteResult.Repeated _ ->
          response(in, List.of(), TransactionCapacity.repeated(tables, actions, service.router()));
      default -> throw TransactionErrors.of(result);
    };
  }

  private ItemWrite write(BoundStatement statement) {
    if (statement instanceof BoundStatement.Check check) {
      return preparation.check(check);
    }
    if (preparation.prepare(statement, false) instanceof PreparedStatement.Write write
        && write.returned().equals(WriteAnswer.Attributes.NONE)) {
      return write.write();
    }
    throw ApiException.validation("RETURNING is not supported in a transaction");
  }

  private static Response response(
      Members in,
      List<@Nullable BinaryItem> items,
      SequencedMap<String, ConsumedCapacity> consumed) {
    JsonOut out = JsonOut.start();
    out.array("Responses");
    for (BinaryItem item : items) {
      out.object();
      if (item != null) {
        out.name("Item");
        out.item(item);
      }
      out.end();
    }
    out.endArray();
    ConsumedCapacity.write(out, consumed.values(), in.get(RETURN_CONSUMED_CAPACITY));
    return Response.ok(out);
  }
}
