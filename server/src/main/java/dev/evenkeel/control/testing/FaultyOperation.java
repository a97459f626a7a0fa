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
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.MeteredRequest;
import dev.evenkeel.platform.telemetry.RequestTrace;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Applies the requested faults to the requests for an operation.
///
/// @param rebuilt builds all operations on items for a request with faults
public record FaultyOperation(
    Operation operation,
    Function<Interference, List<Operation>> rebuilt,
    Faults faults,
    Tasks tasks)
    implements ForwardingOperation {
  static final Set<String> BATCHES = Set.of("BatchGetItem", "BatchWriteItem");

  private static final Pattern TABLE_IN_ARN = Pattern.compile(":table/([^/]+)");

  @Override
  public void run(Members members, Reply reply) {
    List<Fault> active = faults.active();
    List<Fault> matching = active.isEmpty() ? active : active.stream().filter(this::isFor).toList();
    if (matching.isEmpty()) {
      operation.run(members, reply);
      return;
    }
    List<Access> accesses;
    try {
      accesses = reply.accesses(operation, members);
    } catch (ApiException _) {
      // The operation reports an invalid request in its usual way.
      operation.run(members, reply);
      return;
    }
    RequestFaults request = new RequestFaults(name(), matching, () -> dropTrace(reply));
    @Nullable Fault latency = request.striking(FaultKind.LATENCY, tables(accesses));
    if (latency == null) {
      runNow(members, reply, request, accesses);
    } else {
      Runnable later = RequestTrace.continued(() -> runNow(members, reply, request, accesses));
      tasks.after(
          Duration.ofMillis(Objects.requireNonNull(latency.request().millis())),
          () -> tasks.fork(name(), later));
    }
  }

  /// The diagnosis of slow and failed requests would look for a real cause, and name a wrong one.
  private static void dropTrace(Reply reply) {
    @Nullable MeteredRequest request = reply.caller().metered();
    if (request != null) {
      request.setTrace(null);
    }
  }

  private boolean isFor(Fault fault) {
    @Nullable String named = fault.request().operation();
    return named == null ? DataOperations.contains(name()) : named.equals(name());
  }

  private void runNow(Members members, Reply reply, RequestFaults request, List<Access> accesses) {
    List<String> tables = tables(accesses);
    if (request.striking(FaultKind.ERROR, tables) != null) {
      reply.fail(injected(FaultKind.ERROR));
      return;
    }
    Reply outcome =
        isWrite(accesses) && request.striking(FaultKind.ERROR_AFTER_WRITE, tables) != null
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

  private boolean isWrite(List<Access> accesses) {
    return mayWrite(name())
        && !accesses.stream().allMatch(each -> each.action().equals("dynamodb:PartiQLSelect"));
  }

  private static List<String> tables(List<Access> accesses) {
    return accesses.stream()
        .map(access -> TABLE_IN_ARN.matcher(access.resource()))
        .filter(Matcher::find)
        .map(found -> found.group(1))
        .toList();
  }

  private static ApiException injected(FaultKind kind) {
    return ApiException.internal(
        "Internal server error (the requested fault " + kind.label() + ")");
  }
}
