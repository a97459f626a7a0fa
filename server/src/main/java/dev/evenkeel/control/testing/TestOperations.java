package dev.evenkeel.control.testing;

import dev.evenkeel.service.stream.ShardCloser;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.item.IndexWait;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The admin operations for tests.
///
/// @param faults null if the server has no test controls, so that every request is rejected
/// @param operations the names of the operations that can have faults
public record TestOperations(
    Environment environment,
    @Nullable Faults faults,
    Set<String> operations,
    Catalogue catalogue,
    LocalNodes nodes,
    IndexWait indexWait, ShardCloser shards) {
  /// This operation only authorizes and audits a reset. The process then replaces the database.
  public static final String RESET = "Reset";

  private static final int MILLIS_MAX = 3_600_000;

  private static final Structure.Builder INPUT = Structure.of("AddFaultInput");
  private static final Member<String> KIND =
      INPUT.required("Kind", Shape.enumeration(FaultKind.labels().toArray(String[]::new)));
  private static final Member<String> TABLE = INPUT.optional("TableName", Shape.name(3, 255));
  private static final Member<String> OPERATION = INPUT.optional("Operation", Shape.string(1, 255));
  private static final Member<Integer> COUNT =
      INPUT.optional("Count", Shape.integer(1, Integer.MAX_VALUE));
  private static final Member<Double> FRACTION = INPUT.optional("Fraction", Shape.decimal());
  private static final Member<Integer> MILLIS =
      INPUT.optional("Millis", Shape.integer(1, MILLIS_MAX));
  private static final Structure ADD_FAULT = INPUT.build();

  private static final Structure.Builder CLOSE = Structure.of("CloseShardsInput");
  private static final Member<String> CLOSED_TABLE = CLOSE.required("TableName", Shape.name(3, 255));
  private static final Structure CLOSE_SHARDS = CLOSE.build();

  public List<Operation> all() {
    return Stream.of(
            new JsonOperation("AddFault", ADD_FAULT, this::add),
            withoutInput("ListFaults", TestOperations::list),
            withoutInput("ClearFaults", TestOperations::clear),
            new JsonOperation("CloseShards", CLOSE_SHARDS, this::closeShards),
withoutInput(RESET, _ -> JsonOut.start()))
        .map(each -> Operation.onVirtualThread(each, environment.tasks()))
        .toList();
  }

  private JsonOperation withoutInput(String name, Function<Faults, JsonOut> action) {
    return new JsonOperation(
        name, Structure.of(name + "Input").build(), _ -> action.apply(enabled()));
  }

  private Faults enabled() {
    if (faults == null) {
      throw ApiException.validation(
          "Reset, faults and closing shards need a server that was started with --in-memory or --test-controls");
    }
    return faults;
  }

  private JsonOut closeShards(Members in) {
    var _ = enabled();
    return JsonOut.start().number("closed", shards.close(catalogue.named(in.need(CLOSED_TABLE))));
  }

  private JsonOut add(Members in) {
    Faults all = enabled();
    Fault.Request request =
        new Fault.Request(
            FaultKind.of(in.need(KIND)),
            in.get(TABLE),
            in.get(OPERATION),
            in.get(COUNT),
            in.get(FRACTION, 1.0),
            in.get(MILLIS));
    check(request);
    @Nullable TableCopy copy = copy(request);
    all.add(new Fault(request, environment.clock().wallMillis(), copy));
    return list(all);
  }

  /// Rejects a fault that could never strike as requested.
  private void check(Fault.Request request) {
    FaultKind kind = request.kind();
    @Nullable String operation = request.operation();
    if (!(request.fraction() > 0 && request.fraction() <= 1)) {
      throw ApiException.validation("The fraction must be above 0 and at most 1");
    }
    if (kind == FaultKind.LATENCY && request.millis() == null) {
      throw ApiException.validation("The fault latency needs a delay in milliseconds");
    }
    if (kind == FaultKind.NO_EXPIRY && (request.count() != null || request.fraction() < 1)) {
      throw ApiException.validation("The fault no-expiry takes no count or fraction");
    }
    if (operation != null && !operations.contains(operation)) {
      throw ApiException.validation("Unknown operation: " + operation);
    }
    if (operation != null && !affects(kind, operation)) {
      throw ApiException.validation("The fault " + kind.label() + " cannot affect " + operation);
    }
  }

  private static boolean affects(FaultKind kind, String operation) {
    boolean isStatement = operation.endsWith("ExecuteStatement");
    boolean isPage = operation.equals("Query") || operation.equals("Scan");
    return switch (kind) {
      case ERROR, LATENCY -> true;
      case ERROR_AFTER_WRITE -> FaultyOperation.mayWrite(operation);
      case THROTTLE -> DataOperations.contains(operation) && !operation.equals("GetRecords");
      case UNPROCESSED -> FaultyOperation.BATCHES.contains(operation);
      case CONFLICT ->
          operation.equals("TransactGetItems")
              || (DataOperations.isWrite(operation) && !operation.equals("BatchWriteItem"));
      case STALE_READ ->
          isStatement
              || isPage
              || operation.endsWith("GetItem")
              || operation.equals("SearchVectors");
      case INDEX_LAG ->
          isPage || operation.equals("ExecuteStatement") || operation.equals("SearchVectors");
      case SLOW_CREATE -> operation.equals("CreateTable");
      case NO_EXPIRY -> false;
    };
  }

  private @Nullable TableCopy copy(Fault.Request request) {
    if (request.kind() != FaultKind.STALE_READ && request.kind() != FaultKind.INDEX_LAG) {
      return null;
    }
    List<Partitioning> sources = new ArrayList<>();
    for (Table table : catalogue.tables()) {
      if (table.servesItems()
          && !table.isInternal()
          && (request.table() == null || request.table().equals(table.name()))) {
        if (request.kind() == FaultKind.STALE_READ) {
          sources.add(table.schema().partitioning());
        }
        sources.addAll(currentIndexes(table));
      }
    }
    return TableCopy.of(sources, nodes);
  }

  /// Waits until the table's global indexes have its writes, as a read would.
  private List<Partitioning> currentIndexes(Table table) {
    List<Partitioning> indexes = new ArrayList<>();
    for (TableIndex index : table.derivedState().globalIndexes()) {
      if (index.serves()) {
        Stream.ofNullable(indexWait.whenCaughtUp(table.schema(), index.definition()))
            .forEach(CompletableFuture::join);
        indexes.add(index.definition().partitioning());
      }
    }
    return indexes;
  }

  private static JsonOut clear(Faults all) {
    all.clear();
    return list(all);
  }

  private static JsonOut list(Faults all) {
    JsonOut out = JsonOut.start().array("faults");
    for (Fault fault : all.active()) {
      Fault.Request request = fault.request();
      out.object()
          .string("kind", request.kind().label())
          .string("table", request.table())
          .string("operation", request.operation())
          .number("count", widened(request.count()))
          .decimal("fraction", request.fraction())
          .number("millis", widened(request.millis()))
          .number("struck", fault.struck())
          .end();
    }
    return out.endArray();
  }

  private static @Nullable Long widened(@Nullable Integer number) {
    return number == null ? null : Long.valueOf(number);
  }
}
