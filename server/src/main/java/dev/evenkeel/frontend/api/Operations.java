package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import dev.evenkeel.platform.memory.MemoryShortage;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The registry of supported operations. Dispatches each request to its operation.
public final class Operations implements Dispatcher {
  /// Notified of internal errors, once per affected request.
  @FunctionalInterface
  public interface Faults {
    void unexpected(String operation, Throwable cause);
  }

  /// @param action the operation's name in policies
  private record Entry(Operation operation, String action, boolean isAudited) {}

  /// The prefix of actions, by `X-Amz-Target` service.
  private static final Map<String, String> ACTION_PREFIXES =
      Map.of(
          Operation.DYNAMODB,
          "dynamodb:",
          "DynamoDBStreams_20120810",
          "dynamodb:",
          "AnyScaleFrontendService",
          "application-autoscaling:",
          Operation.LAMBDA,
          "lambda:",
          "TrentService",
          "kms:",
          "EvenkeelAdmin_1",
          "evenkeel:");

  private final Map<String, Entry> byId;

  /// Operation IDs, keyed by `<service>.<name>`.
  private final Map<String, String> byTarget;

  private final Failures failures;
  private final MemoryPool memory;
  private final Authorizer authorizer;

  /// @param values the writer for non-string error members
  public Operations(
      Collection<Operation> operations,
      Authorizer authorizer,
      ErrorBody.ValueWriter values,
      Faults faults,
      MemoryPool memory) {
    this.memory = memory;
    this.authorizer = authorizer;
    this.failures = new Failures(values, faults);
    this.byId = HashMap.newHashMap(operations.size());
    this.byTarget = HashMap.newHashMap(operations.size());
    for (Operation operation : operations) {
      String action =
          Objects.requireNonNull(ACTION_PREFIXES.get(operation.service())) + operation.name();
      Entry entry = new Entry(operation, action, AuditLog.isChange(operation.name()));
      if (byId.put(operation.id(), entry) != null) {
        throw new IllegalArgumentException("duplicate operation ID: " + operation.id());
      }
      byTarget.put(operation.service() + "." + operation.name(), operation.id());
    }
  }

  /// Returns the `X-Amz-Target` of every operation.
  public Set<String> targets() {
    return new TreeSet<>(byTarget.keySet());
  }

  @Override
  public String operation(String target) {
    return byTarget.getOrDefault(target, "");
  }

  @Override
  public void dispatch(String operation, byte[] body, Caller reply) {
    @Nullable Entry called = byId.get(operation);
    if (called == null) {
      reply.accept(error(ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, null)));
      return;
    }
    Reservation parsed = memory.open();
    Consumer<Response> receiver =
        response -> {
          parsed.close();
          reply.accept(response);
        };
    Reply once = new Reply(operation, called.action, this, reply, receiver);
    try {
      Members members = called.operation.input().read(body, parsed, authorizer.arns().region());
      if (called.isAudited) {
        once =
            new Reply(
                operation, called.action, this, reply, audited(called, members, reply, receiver));
      }
      if (!members.isRegular()) {
        once.omitErrorCount();
      }
      called.operation.authorizeAndRun(members, once);
    } catch (MemoryShortage shortage) {
      once.fail(ApiException.of(shortage));
    } catch (Throwable cause) {
      once.fail(cause);
    }
  }

  private Consumer<Response> audited(
      Entry called, Members members, Caller caller, Consumer<Response> receiver) {
    return response -> {
      Map<String, @Nullable Object> parameters = members.toTree();
      parameters.putAll(response.audited());
      authorizer
          .audit()
          .change(
              caller.origin(),
              called.action,
              parameters,
              response.error(),
              () -> receiver.accept(response));
    };
  }

  @Override
  public void deny(String operation, ApiException error, Caller reply) {
    authorizer
        .audit()
        .denial(reply.origin(), Objects.requireNonNull(byId.get(operation)).action, "", error);
    reply.accept(error(error));
  }

  Failures failures() {
    return failures;
  }

  Authorizer authorizer() {
    return authorizer;
  }

  @Override
  public Response error(ApiException error) {
    return failures.error(error);
  }
}
