package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.partiql.BoundStatement;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.item.AdmittedTransactions;
import dev.evenkeel.frontend.api.item.ConsumedCapacity;
import dev.evenkeel.frontend.api.item.ItemService;
import dev.evenkeel.frontend.api.item.ItemShapes;
import dev.evenkeel.frontend.api.item.TransactionCapacity;
import dev.evenkeel.frontend.api.item.TransactionErrors;
import dev.evenkeel.frontend.api.item.TransactionKeys;
import dev.evenkeel.frontend.api.item.WriteResponse;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.transaction.Coordinator;
import dev.evenkeel.service.transaction.ItemKey;
import dev.evenkeel.service.transaction.WriteResult;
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
public final class ExecuteTransaction implements Operation.WithCaller {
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
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    for (Members each : in.need(STATEMENTS)) {
      new StatementAccess(preparation)
          .of(each.need(STATEMENT), each.get(PARAMETERS, List.of()), each.get(RETURN_ON_FAILURE))
          .ifPresent(access ->
              access
                  .within(name())
                  .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
                  .declare(needs));
    }
  }

  @Override
  public Response run(Members in, Caller caller) {
    ResponseBudget budget = caller.budget();
    List<Members> requests = in.need(STATEMENTS);
    List<BoundStatement> statements = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      Members request = requests.get(i);
      // The error of a parameter does not name its statement.
      request.requireValid(PARAMETERS);
      statements.add(atPosition(i, () -> bind(request)));
    }
    long reads = statements.stream().filter(BoundStatement.Select.class::isInstance).count();
    if (reads > 0 && reads < statements.size()) {
      throw ApiException.validation(
          "ExecuteTransaction API does not support both read and write operations in the same request.");
    }
    statements.forEach(statement -> preparation.count(caller, statement));
    requireTables(statements);
    return reads > 0 ? read(in, statements, budget) : write(in, requests, statements, budget);
  }

  private static BoundStatement bind(Members request) {
    BoundStatement statement =
        BoundStatement.of(request.need(STATEMENT), request.get(PARAMETERS, List.of()));
    if (statement instanceof BoundStatement.Select select && select.index() != null) {
      throw ApiException.validation("Reads on indices are not supported within transactions.");
    }
    return statement;
  }

  /// @throws ApiException a TransactionCanceledException if a table does not exist
  private void requireTables(List<BoundStatement> statements) {
    List<WriteOutcome.Reason> reasons = new ArrayList<>();
    for (int i = 0; i < statements.size(); i++) {
      String table = statements.get(i).table();
      try {
        atPosition(i, () -> preparation.tableEntry(table));
        reasons.add(WriteOutcome.Reason.None.INSTANCE);
      } catch (ApiException problem) {
        if (problem.kind() != ApiException.Kind.RESOURCE_NOT_FOUND) {
          throw problem;
        }
        reasons.add(new WriteOutcome.Reason.Rejected(problem));
      }
    }
    if (reasons.stream().anyMatch(WriteOutcome.Reason.Rejected.class::isInstance)) {
      throw TransactionErrors.of(new WriteResult.Canceled(reasons));
    }
  }

  /// Runs a validation step and prefixes any validation error with the statement's position.
  private static <T> T atPosition(int position, Supplier<T> step) {
    try {
      return step.get();
    } catch (ApiException problem) {
      if (problem.kind() != ApiException.Kind.VALIDATION) {
        throw problem;
      }
      throw ApiException.validation(
          "Validation failed in TransactStatements[" + position + "]: " + problem.getMessage());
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

  private Response read(Members in, List<BoundStatement> statements, ResponseBudget budget) {
    List<PreparedStatement.ItemRead> reads = new ArrayList<>();
    List<ItemKey> keys = new ArrayList<>();
    TransactionKeys distinct = new TransactionKeys();
    for (int i = 0; i < statements.size(); i++) {
      BoundStatement statement = statements.get(i);
      PreparedStatement.ItemRead read = atPosition(i, () -> itemRead(statement));
      distinct.add(read.table(), read::key);
      reads.add(read);
      keys.add(new ItemKey(read.table(), read.key().partition(), read.key().sort()));
    }
    distinct.check();
    List<@Nullable BinaryItem> items = transactions.read(keys, budget);
    List<@Nullable BinaryItem> shown = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      BinaryItem item = items.get(i);
      shown.add(item == null ? null : reads.get(i).columns().apply(item));
    }
    List<String> tables = reads.stream().map(PreparedStatement::tableName).toList();

    return response(in, shown, budget, TransactionCapacity.read(tables, items, service.router()));
  }

  private Response write(
      Members in, List<Members> requests, List<BoundStatement> statements, ResponseBudget budget) {
    List<TransactionAction> actions = new ArrayList<>();
    TransactionKeys keys = new TransactionKeys();
    for (int i = 0; i < statements.size(); i++) {
      BoundStatement statement = statements.get(i);
      @Nullable ItemWrite write = keys.add(atPosition(i, () -> write(statement)));
      if (write != null) {
        actions.add(
            new TransactionAction(write, "ALL_OLD".equals(requests.get(i).get(RETURN_ON_FAILURE))));
      }
    }
    keys.check();
    List<String> tables = statements.stream().map(BoundStatement::table).toList();
    WriteResult result =
        transactions.write(
            in.get(CLIENT_REQUEST_TOKEN),
            List.of(in.get(RETURN_CONSUMED_CAPACITY, "NONE")),
            actions,
            budget);
    return switch (result) {
      case WriteResult.Committed(var effects) ->
          response(in, List.of(), budget, TransactionCapacity.written(tables, actions, effects));
      case WriteResult.Repeated _ ->
          response(
              in,
              List.of(),
              budget,
              TransactionCapacity.repeated(tables, actions, service.router()));
      case WriteResult.Canceled(var reasons) -> throw canceled(statements, reasons);
      case WriteResult.InProgress _ ->
          throw ApiException.of(
              ApiException.Kind.TRANSACTION_IN_PROGRESS,
              "Transaction from previous request is still in progress");
      default -> throw TransactionErrors.of(result);
    };
  }

  /// Reports the failed condition of an INSERT as a duplicate item.
  private static ApiException canceled(
      List<BoundStatement> statements, List<WriteOutcome.Reason> reported) {
    List<WriteOutcome.Reason> reasons = new ArrayList<>(reported);
    for (int i = 0; i < reasons.size(); i++) {
      if (reasons.get(i) instanceof WriteOutcome.Reason.ConditionFailed
          && statements.get(i) instanceof BoundStatement.Insert) {
        reasons.set(i, new WriteOutcome.Reason.Rejected(PreparedStatement.duplicateItem()));
      }
    }
    return TransactionErrors.of(new WriteResult.Canceled(reasons));
  }

  private Supplier<ItemWrite> write(BoundStatement statement) {
    Supplier<ItemWrite> write = preparation.write(statement);
    if (!StatementPreparation.returned(statement).equals(WriteResponse.Attributes.NONE)) {
      throw ApiException.validation("RETURNING clause is not supported in ExecuteTransaction.");
    }
    return write;
  }

  private static Response response(
      Members in,
      List<@Nullable BinaryItem> items,
      ResponseBudget budget,
      SequencedMap<String, ConsumedCapacity> consumed) {
    JsonOut out = JsonOut.start(items.stream().mapToInt(BinaryItem::sizeOf).sum(), budget);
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
