package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The registry of supported operations. Dispatches each request to its operation.
public final class Operations implements Dispatcher {
  /// Notified of internal errors, once per affected request.
  @FunctionalInterface
  public interface Faults {
    void unexpected(String operation, Throwable cause);
  }

  private final Map<String, Operation> byId;

  /// Operation IDs, keyed by `<service>.<name>`.
  private final Map<String, String> byTarget;

  private final Failures failures;

  /// @param values the writer for non-string error members
  public Operations(Collection<Operation> operations, ErrorBody.ValueWriter values, Faults faults) {
    this.failures = new Failures(values, faults);
    this.byId = HashMap.newHashMap(operations.size());
    this.byTarget = HashMap.newHashMap(operations.size());
    for (Operation operation : operations) {
      if (byId.put(operation.id(), operation) != null) {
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
    Reply once = new Reply(operation, failures, reply);
    @Nullable Operation called = byId.get(operation);
    if (called == null) {
      once.fail(ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, null));
      return;
    }
    try {
      called.run(called.input().read(body), once);
    } catch (Throwable cause) {
      once.fail(cause);
    }
  }

  @Override
  public Response error(ApiException error) {
    return failures.error(error);
  }
}
