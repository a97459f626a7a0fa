package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.frontend.api.AuditLog;
import dev.evenkeel.frontend.api.ForwardingOperation;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.item.Interference;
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
    Tasks tasks)
    implements ForwardingOperation {
  static final Set<String> BATCHES = Set.of("BatchGetItem", "BatchWriteItem");

  @Override
  public void authorizeAndRun(Members members, Reply reply) {
    if (reply.caller() instanceof RecordedCall call) {
      try {
        call.setAccesses(reply.accesses(operation, members));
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
    List<Fault> matching = new ArrayList<>(session.faults().active());
    matching.removeIf(fault -> !isFor(fault));
    @Nullable SweepRun run = session.sweepRun();
    if (run != null && DataOperations.contains(name()) && !call.isInternal()) {
      run.onRequest(call).ifPresent(matching::addFirst);
    }
    RequestFaults request = new RequestFaults(call, matching);
    @Nullable Fault latency = request.striking(FaultKind.LATENCY, call.tables());
    if (latency == null) {
      runNow(members, reply, request, call);
    } else {
      Runnable later = RequestTrace.continued(() -> runNow(members, reply, request, call));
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
    if (request.striking(FaultKind.ERROR, tables) != null) {
      reply.fail(injected(FaultKind.ERROR));
      return;
    }
    Reply outcome =
        mayWrite(name())
                && !call.isSelect()
                && request.striking(FaultKind.ERROR_AFTER_WRITE, tables) != null
            ? reply.failingWith(injected(FaultKind.ERROR_AFTER_WRITE))
            : reply;
    try {
      withFaults(request).run(members, outcome);
    } catch (Throwable cause) {
      outcome.fail(cause);
    }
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

  private static ApiException injected(FaultKind kind) {
    return ApiException.internal("Internal server error (injected fault: " + kind.label() + ")");
  }
}
