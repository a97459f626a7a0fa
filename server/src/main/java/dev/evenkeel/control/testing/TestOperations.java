package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.service.stream.ShardCloser;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The admin operations for faults, shards, roles, `save` and the reset.
///
/// @param session null if the server has no test controls, so that every request is rejected
/// @param operations the names of the operations that can have faults
public record TestOperations(
    @Nullable TestSession session,
    Set<String> operations,
    ControlledDatabase database,
    ShardCloser shards) {
  public static final String RESET = "Reset";

  /// These operations only prepare a reset. The process runs them one at a time, and replaces the
  /// database before it sends their response.
  public static final Set<String> MAY_RESET =
      Set.of(
          RESET, SweepOperations.START, SweepOperations.CONTINUE, RequestOperations.REPORT_OUTCOME);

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
  private static final Member<Boolean> KEEP = INPUT.optional("Keep", Shape.bool());
  private static final Structure ADD_FAULT = INPUT.build();

  private static final Structure.Builder CLOSE = Structure.of("CloseShardsInput");
  private static final Member<String> CLOSED_TABLE =
      CLOSE.required("TableName", Shape.name(3, 255));
  private static final Structure CLOSE_SHARDS = CLOSE.build();

  private static final Structure.Builder ROLE = Structure.of("UseRoleInput");
  private static final Member<String> FUNCTION = ROLE.optional("Function", Shape.string(1, 255));
  private static final Structure USE_ROLE = ROLE.build();

  /// Returns all operations of the test controls.
  public List<Operation> all() {
    RequestOperations requests = new RequestOperations(this::enabled, database.catalogue());
    List<JsonOperation> all = new ArrayList<>(requests.all());
    all.addAll(new SweepOperations(this::enabled, requests).all());
    all.add(new JsonOperation("AddFault", ADD_FAULT, this::add));
    all.add(
        withoutInput(
            "ListFaults", test -> list(test.faults()).number("savedMillis", test.savedMillis())));
    all.add(withoutInput("ClearFaults", TestOperations::clear));
    all.add(new JsonOperation("CloseShards", CLOSE_SHARDS, this::closeShards));
    all.add(new JsonOperation("UseRole", USE_ROLE, this::useRole));
    all.add(withoutInput("Save", TestOperations::save));
    all.add(withoutInput(RESET, TestOperations::reset));
    Tasks tasks = database.environment().tasks();
    return all.stream().map(each -> Operation.onVirtualThread(each, tasks)).toList();
  }

  private JsonOperation withoutInput(String name, Function<TestSession, JsonOut> action) {
    return new JsonOperation(
        name, Structure.of(name + "Input").build(), _ -> action.apply(enabled()));
  }

  private TestSession enabled() {
    if (session == null) {
      throw ApiException.validation(
          "Test controls need a server that was started with --in-memory or --test-controls");
    }
    return session;
  }

  private static JsonOut save(TestSession test) {
    test.save();
    return JsonOut.start();
  }

  private static JsonOut reset(TestSession test) {
    test.prepareReset();
    return test.withWarnings(JsonOut.start());
  }

  private JsonOut useRole(Members in) {
    enabled().useRole(in.get(FUNCTION));
    return JsonOut.start();
  }

  private JsonOut closeShards(Members in) {
    var _ = enabled();
    return JsonOut.start()
        .number("closed", shards.close(database.catalogue().named(in.need(CLOSED_TABLE))));
  }

  private JsonOut add(Members in) {
    Faults all = enabled().faults();
    Fault.Request request =
        new Fault.Request(
            FaultKind.of(in.need(KIND)),
            in.get(TABLE),
            in.get(OPERATION),
            in.get(COUNT),
            in.get(FRACTION, 1.0),
            in.get(MILLIS),
            in.get(KEEP, false));
    check(request);
    checkTable(request);
    long id = all.add(request, new TableCopies(database).of(request, List.of()));
    return list(all).number("id", id);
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
    if (request.isKept()
        && EnumSet.of(FaultKind.STALE_READ, FaultKind.INDEX_LAG, FaultKind.SLOW_CREATE)
            .contains(kind)) {
      throw ApiException.validation("The fault " + kind.label() + " cannot outlast a reset");
    }
    if (operation != null && !operations.contains(operation)) {
      throw ApiException.validation("Unknown operation: " + operation);
    }
    if (operation != null && !affects(kind, operation)) {
      throw ApiException.validation("The fault " + kind.label() + " cannot affect " + operation);
    }
  }

  /// A test with a misspelt table would pass without its fault. Only a fault that can wait for a
  /// new table may name one that does not exist.
  private void checkTable(Fault.Request request) {
    @Nullable String table = request.table();
    if (table == null) {
      return;
    }
    if (request.kind() == FaultKind.REDELIVERY) {
      throw ApiException.validation("The fault redelivery strikes all triggers, and has no table");
    }
    boolean mayBeNew =
        request.isKept()
            || request.kind() == FaultKind.SLOW_CREATE
            || (request.operation() != null && !DataOperations.contains(request.operation()));
    if (!mayBeNew && database.catalogue().find(table) == null) {
      throw ApiException.validation(
          "Table '"
              + table
              + "' not found; check its name, or add the fault after you create the table");
    }
  }

  private static boolean affects(FaultKind kind, String operation) {
    boolean isStatement = operation.endsWith("ExecuteStatement");
    boolean isPage = operation.equals("Query") || operation.equals("Scan");
    return switch (kind) {
      case ERROR, LATENCY, CRASH -> true;
      case ERROR_AFTER_WRITE, CRASH_AFTER_WRITE -> FaultyOperation.mayWrite(operation);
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
      case SHORT_PAGE -> isPage || operation.equals("ExecuteStatement");
      case SLOW_CREATE -> operation.equals("CreateTable");
      case FAILED_STATEMENT -> operation.equals("BatchExecuteStatement");
      case REORDER -> operation.equals("BatchGetItem");
      case EMPTY_PAGE -> operation.equals("GetRecords");
      case NO_EXPIRY, REDELIVERY -> false;
    };
  }

  private static JsonOut clear(TestSession test) {
    test.faults().clear();
    return test.withWarnings(list(test.faults()));
  }

  private static JsonOut list(Faults all) {
    JsonOut out =
        write(JsonOut.start().array("faults"), all.active().stream().map(Fault::summary).toList());
    return write(out.array("ended"), all.ended());
  }

  private static JsonOut write(JsonOut out, List<Fault.Summary> faults) {
    for (Fault.Summary fault : faults) {
      Fault.Request request = fault.request();
      out.object()
          .number("id", fault.id())
          .bool("keep", request.isKept())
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
