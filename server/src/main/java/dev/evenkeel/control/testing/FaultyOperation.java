package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.frontend.api.AuditLog;
import dev.evenkeel.frontend.api.ForwardingOperation;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.item.Interference;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.RequestTrace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Applies the requested faults to the recorded requests for an operation. The server's own
/// requests, which load and save tables, are left alone.
///
/// @param rebuilt builds all operations on items for a request with faults
public record FaultyOperation(
    Operation operation,
    Function<Interference, List<Operation>> rebuilt,
    TestSession session,
    ControlledDatabase database)
    implements ForwardingOperation {
  static final Set<String> BATCHES = Set.of("BatchGetItem", "BatchWriteItem");

  private static final List<FaultKind> BEFORE_WRITE = List.of(FaultKind.CRASH, FaultKind.ERROR);
  private static final List<FaultKind> AFTER_WRITE =
      List.of(FaultKind.CRASH_AFTER_WRITE, FaultKind.ERROR_AFTER_WRITE);

  @Override
  public void authorizeAndRun(Members members, Reply reply) {
    if (reply.caller() instanceof RecordedCall call) {
      try {
        call.onParsed(members, reply.accesses(operation, members));
      } catch (ApiException _) {
        // The operation reports an invalid request in its usual way.
      }
    }
    ForwardingOperation.super.authorizeAndRun(members, reply);
  }

  @Override
  public void run(Members members, Reply reply) {
    if (!(reply.caller() instanceof RecordedCall call) || !call.isValid()) {
      operation.run(members, reply);
      return;
    }
    @Nullable Sweep sweep = session.sweep();
    if (sweep != null && DataOperations.contains(name()) && !call.isInternal()) {
      sweep.admit(call, faults -> run(members, reply, call, faults));
    } else {
      run(members, reply, call, List.of());
    }
  }

  /// @param ofSweep the faults that a sweep gives this request
  private void run(Members members, Reply reply, RecordedCall call, List<Fault> ofSweep) {
    List<Fault> matching = new ArrayList<>(ofSweep);
    for (Fault fault : session.faults().active()) {
      if (isFor(fault)) {
        matching.add(fault);
      }
    }
    RequestFaults request = new RequestFaults(call, matching, database);
    @Nullable Fault latency = request.striking(FaultKind.LATENCY, call.tables());
    if (latency == null) {
      runNow(members, reply, request, call);
    } else {
      Runnable later = RequestTrace.continued(() -> runNow(members, reply, request, call));
      Tasks tasks = database.environment().tasks();
      tasks.after(
          Duration.ofMillis(Objects.requireNonNull(latency.request().millis())),
          () -> tasks.fork(name(), later));
    }
  }

  private boolean isFor(Fault fault) {
    @Nullable String named = fault.request().operation();
    return named == null ? DataOperations.contains(name()) : named.equals(name());
  }

  private void runNow(Members members, Reply reply, RequestFaults request, RecordedCall call) {
    List<String> tables = call.tables();
    for (FaultKind kind : BEFORE_WRITE) {
      if (request.striking(kind, tables) != null) {
        reply.fail(injected(kind));
        return;
      }
    }
    Reply outcome = reply;
    if (mayWrite(name()) && !call.isSelect()) {
      for (FaultKind kind : AFTER_WRITE) {
        if (request.striking(kind, tables) != null) {
          outcome = outcome.failingWith(injected(kind));
        }
      }
    } else if (name().equals("GetRecords")) {
      tables.forEach(table -> call.effects().onRead(new KeyScope(table, List.of())));
      outcome = reply.onSuccess(page -> orEmpty(page, members, request, tables));
    }
    try {
      withFaults(request).run(members, outcome);
    } catch (Throwable cause) {
      outcome.fail(cause);
    }
  }

  /// Replaces a page with records by one that leads to the same position.
  private static Response orEmpty(
      Response page, Members members, RequestFaults request, List<String> tables) {
    if (ResponseSummary.of(page, 0).items() == 0
        || request.striking(FaultKind.EMPTY_PAGE, tables) == null) {
      return page;
    }
    JsonOut empty = JsonOut.start().array("Records").endArray();
    return Response.ok(empty.string("NextShardIterator", members.text("ShardIterator")));
  }

  private Operation withFaults(RequestFaults request) {
    List<Operation> onItems = DataOperations.contains(name()) ? rebuilt.apply(request) : List.of();
    return onItems.stream().filter(each -> each.id().equals(id())).findAny().orElse(operation);
  }

  /// Whether an operation can change anything. PartiQL can, depending on its statements.
  static boolean mayWrite(String operation) {
    return DataOperations.contains(operation)
        ? DataOperations.isWrite(operation)
        : AuditLog.isChange(operation);
  }

  /// The SDKs retry a server error for up to half a minute, so a crash is an error that they do not
  /// retry.
  private static ApiException injected(FaultKind kind) {
    String cause = " (injected fault: " + kind.label() + ")";
    return kind == FaultKind.CRASH || kind == FaultKind.CRASH_AFTER_WRITE
        ? ApiException.of(
            ApiException.Kind.ACCESS_DENIED, "The request has failed for good" + cause)
        : ApiException.internal("Internal server error" + cause);
  }
}
