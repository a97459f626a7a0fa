package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.partiql.BoundStatement;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.item.AdmittedRouter;
import dev.evenkeel.frontend.api.item.BatchKeys;
import dev.evenkeel.frontend.api.item.ConsumedCapacity;
import dev.evenkeel.frontend.api.item.GetItem;
import dev.evenkeel.frontend.api.item.ItemKeys;
import dev.evenkeel.frontend.api.item.ItemService;
import dev.evenkeel.frontend.api.item.ItemShapes;
import dev.evenkeel.frontend.api.item.ParallelReads;
import dev.evenkeel.frontend.api.item.WriteResponse;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Tasks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs up to 25 single-item PartiQL statements, either all reads or all writes. Each succeeds or
/// fails independently.
///
/// Source:
/// [BatchExecuteStatement](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_BatchExecuteStatement.html)
final class BatchExecuteStatement implements Operation {
  private static final Structure.Builder REQUEST_INPUT = Structure.of("BatchStatementRequest");
  private static final Member<String> STATEMENT =
      REQUEST_INPUT.required("Statement", StatementShapes.STATEMENT);
  private static final Member<List<AttributeValue>> PARAMETERS =
      REQUEST_INPUT.optional("Parameters", StatementShapes.PARAMETERS);
  private static final Member<Boolean> CONSISTENT_READ =
      REQUEST_INPUT.optional("ConsistentRead", Shape.bool());
  private static final Member<String> RETURN_ON_FAILURE =
      REQUEST_INPUT.optional(
          "ReturnValuesOnConditionCheckFailure",
          ItemShapes.RETURN_VALUES_ON_CONDITION_CHECK_FAILURE);
  private static final Structure.Builder INPUT = Structure.of("BatchExecuteStatementInput");
  private static final Member<List<Members>> STATEMENTS =
      INPUT.required(
          "Statements", Shape.list(REQUEST_INPUT.build(), 1, Limits.BATCH_STATEMENTS_MAX));
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Structure SHAPE = INPUT.build();

  private final ItemService service;
  private final Tasks tasks;
  private final StatementPreparation preparation;

  BatchExecuteStatement(ItemService service, Tasks tasks) {
    this.service = service;
    this.tasks = tasks;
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
          .ifPresent(
              access -> access.consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY)).declare(needs));
    }
  }

  /// A statement that was either parsed or rejected.
  private sealed interface Entry {
    /// @param in the request members of this statement
    record Bound(BoundStatement statement, Members in) implements Entry {}
  }

  /// A statement that was either resolved against its table or rejected.
  private sealed interface Resolved {
    record Prepared(PreparedStatement statement, Members in) implements Resolved {}
  }

  private record Rejected(ApiException problem) implements Entry, Resolved {}

  /// The result of one statement.
  ///
  /// @param tableName null if the statement was rejected before it started
  private record Result(
      @Nullable String tableName,
      @Nullable BinaryItem item,
      @Nullable ApiException problem,
      @Nullable ConsumedCapacity consumed) {
    int itemBytes() {
      return problem != null && problem.members().get("Item") instanceof BinaryItem old
          ? old.weight()
          : BinaryItem.weightOf(item);
    }
  }

  @Override
  public void run(Members in, Reply reply) {
    reply.completeBlocking(tasks, () -> execute(in, reply));
  }

  private Response execute(Members in, Reply reply) {
    List<Entry> entries = new ArrayList<>();
    in.need(STATEMENTS).forEach(each -> entries.add(entry(each)));
    rejectMixedBatch(entries);
    for (Entry entry : entries) {
      if (entry instanceof Entry.Bound(var statement, _)) {
        preparation.count(reply.caller(), statement);
      }
    }
    // No statement starts until all are resolved, because the whole request may be repeated.
    List<Resolved> resolved = entries.stream().map(entry -> resolve(entry, reply)).toList();
    rejectDuplicates(resolved);
    Batch batch = new Batch(service.router().forBatch(), reply.budget());
    List<Supplier<Result>> running = resolved.stream().map(batch::start).toList();
    return response(running.stream().map(Supplier::get).toList(), in.get(RETURN_CONSUMED_CAPACITY));
  }

  private static Entry entry(Members in) {
    try {
      return new Entry.Bound(
          BoundStatement.of(in.need(STATEMENT), in.get(PARAMETERS, List.of())), in);
    } catch (ApiException problem) {
      return new Rejected(problem);
    }
  }

  /// @throws ApiException a ValidationException if the batch mixes reads and writes
  private static void rejectMixedBatch(List<Entry> entries) {
    boolean reads = false;
    boolean writes = false;
    for (Entry entry : entries) {
      if (entry instanceof Entry.Bound(BoundStatement statement, Members _)) {
        boolean read = statement instanceof BoundStatement.Select;
        reads |= read;
        writes |= !read;
      }
    }
    if (reads && writes) {
      throw ApiException.validation(
          "Read and write requests together in the same batch is not supported.");
    }
  }

  /// @throws ApiException a ValidationException if two statements name the same item
  private static void rejectDuplicates(List<Resolved> statements) {
    BatchKeys keys = new BatchKeys();
    for (Resolved each : statements) {
      if (each instanceof Resolved.Prepared(PreparedStatement.ItemRead read, _)) {
        keys.add(read.table(), read.key());
      } else if (each
          instanceof Resolved.Prepared(PreparedStatement.Write(_, var write, _, _), _)) {
        keys.add(write.table(), new ItemKeys.Key(write.partition(), write.sort()));
      }
    }
  }

  /// @throws ApiException if the statement might be valid after a refresh of the catalogue
  private Resolved resolve(Entry entry, Reply reply) {
    try {
      return switch (entry) {
        case Rejected rejected -> rejected;
        case Entry.Bound(BoundStatement statement, Members in) ->
            new Resolved.Prepared(prepare(statement, in.get(CONSISTENT_READ, false)), in);
      };
    } catch (ApiException problem) {
      return new Rejected(reply.errorOfPart(problem));
    }
  }

  private PreparedStatement prepare(BoundStatement statement, boolean consistent) {
    PreparedStatement prepared = preparation.prepare(statement, consistent);
    if (prepared instanceof PreparedStatement.Search search) {
      new StatementSearch(service.router(), search, consistent, () -> false).checkRanges();
      throw ApiException.validation(
          "Select statements within BatchExecuteStatement must specify the primary key in the"
              + " where clause.");
    }
    return prepared;
  }

  /// Runs the statements of one request. A write's outcome has the old and the new item, so it is
  /// reduced to its result as it arrives.
  private static final class Batch {
    private final AdmittedRouter router;
    private final ResponseBudget budget;
    private final ParallelReads reads;
    private final AtomicLong returnedBytes = new AtomicLong();

    Batch(AdmittedRouter router, ResponseBudget budget) {
      this.router = router;
      this.budget = budget;
      this.reads = new ParallelReads(router, budget, Long.MAX_VALUE);
    }

    /// Returns what waits for the statement's result.
    Supplier<Result> start(Resolved resolved) {
      return switch (resolved) {
        case Rejected(var problem) -> () -> new Result(null, null, problem, null);
        case Resolved.Prepared(PreparedStatement.Write write, Members in) -> {
          CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
          router.write(write.write(), outcome::complete);
          yield outcome.thenApply(each -> reserved(result(write, each, in.get(RETURN_ON_FAILURE))))
              ::join;
        }
        case Resolved.Prepared(PreparedStatement.ItemRead read, Members in) -> {
          boolean consistent = in.get(CONSISTENT_READ, false);
          CompletableFuture<ReadOutcome> outcome = new CompletableFuture<>();
          reads.read(read.table(), read.key(), consistent, outcome);
          yield () -> result(router, read, outcome.join(), consistent);
        }
        case Resolved.Prepared _ -> throw new IllegalStateException("a batch cannot search");
      };
    }

    private Result reserved(Result result) {
      int bytes = result.itemBytes();
      return bytes == 0 || budget.reserveItems(returnedBytes.addAndGet(bytes))
          ? result
          : new Result(
              result.tableName,
              null,
              ApiException.internal(
                  "The statement was executed, but there is not enough memory for its result"),
              result.consumed);
    }
  }

  private static Result result(
      PreparedStatement.Write write, WriteOutcome outcome, @Nullable String onFailure) {
    try {
      WriteOutcome.Applied applied = write.applied(outcome, onFailure);
      return new Result(
          write.tableName(),
          write.returned(applied),
          null,
          WriteResponse.consumed(write.tableName(), write.write().table(), applied));
    } catch (ApiException problem) {
      return new Result(write.tableName(), null, problem, null);
    }
  }

  private static Result result(
      AdmittedRouter router,
      PreparedStatement.ItemRead read,
      ReadOutcome outcome,
      boolean consistent) {
    try {
      @Nullable BinaryItem item = GetItem.item(outcome);
      return new Result(
          read.tableName(),
          item == null ? null : read.columns().apply(item),
          null,
          GetItem.consumed(router, read.tableName(), item, consistent));
    } catch (ApiException problem) {
      return new Result(read.tableName(), null, problem, null);
    }
  }

  private static Response response(List<Result> results, @Nullable String capacity) {
    SequencedMap<String, ConsumedCapacity> consumed = new LinkedHashMap<>();
    JsonOut out = JsonOut.start();
    out.array("Responses");
    for (Result result : results) {
      if (result.consumed != null) {
        consumed.computeIfAbsent(result.tableName, ConsumedCapacity::new).add(result.consumed);
      }
      out.object();
      if (result.problem != null) {
        error(result.problem, out);
      }
      out.string("TableName", result.tableName);
      if (result.item != null) {
        out.name("Item");
        out.item(result.item);
      }
      out.end();
    }
    out.endArray();
    ConsumedCapacity.write(out, consumed.values(), capacity);
    return Response.ok(out);
  }

  private static void error(ApiException problem, JsonOut out) {
    out.object("Error").string("Code", code(problem)).string("Message", problem.getMessage());
    if (problem.members().get("Item") instanceof BinaryItem item) {
      out.name("Item");
      out.item(item);
    }
    out.end();
  }

  /// Maps an error to its BatchStatementErrorCodeEnum value.
  private static String code(ApiException problem) {
    return switch (problem.kind()) {
      case VALIDATION -> "ValidationError";
      case CONDITIONAL_CHECK_FAILED -> "ConditionalCheckFailed";
      case DUPLICATE_ITEM -> "DuplicateItem";
      case TRANSACTION_CONFLICT -> "TransactionConflict";
      case RESOURCE_NOT_FOUND -> "ResourceNotFound";
      case ITEM_COLLECTION_SIZE_LIMIT_EXCEEDED -> "ItemCollectionSizeLimitExceeded";
      case PROVISIONED_THROUGHPUT_EXCEEDED -> "ProvisionedThroughputExceeded";
      case REQUEST_LIMIT_EXCEEDED -> "RequestLimitExceeded";
      case THROTTLING -> "ThrottlingError";
      case ACCESS_DENIED -> "AccessDenied";
      default -> "InternalServerError";
    };
  }
}
