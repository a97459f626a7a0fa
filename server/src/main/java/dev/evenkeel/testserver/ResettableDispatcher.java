package dev.evenkeel.testserver;

import dev.evenkeel.control.testing.TestOperations;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.ForwardingCaller;
import dev.evenkeel.frontend.api.Response;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The operations of a database that a reset may close. A closed database never responds, so this
/// keeps track of the requests in progress. Thread-safe.
final class ResettableDispatcher implements Dispatcher {
  private final Dispatcher operations;
  private final Reset reset;
  private final Set<Pending> pending = ConcurrentHashMap.newKeySet();
  private volatile boolean isRetired;

  @FunctionalInterface
  interface Reset {
    /// Blocks.
    ///
    /// @throws ApiException if the server is not in its initial state afterwards
    void run();
  }

  ResettableDispatcher(Dispatcher operations, Reset reset) {
    this.operations = operations;
    this.reset = reset;
  }

  @Override
  public String operation(String target) {
    return operations.operation(target);
  }

  @Override
  public boolean needsSignature(String operation) {
    return operations.needsSignature(operation);
  }

  @Override
  public void dispatch(String operation, byte[] body, Caller reply) {
    Pending request = new Pending(reply, TestOperations.RESETS.contains(operation));
    pending.add(request);
    if (isRetired) {
      request.accept(unavailable());
    } else {
      operations.dispatch(operation, body, request);
    }
  }

  @Override
  public void reject(String operation, ApiException error, Caller reply) {
    operations.reject(operation, error, reply);
  }

  @Override
  public void deny(String operation, ApiException error, Caller reply) {
    operations.deny(operation, error, reply);
  }

  @Override
  public Response error(ApiException error) {
    return operations.error(error);
  }

  /// Fails the requests in progress and all later ones.
  void retire() {
    isRetired = true;
    pending.forEach(request -> request.accept(unavailable()));
  }

  private Response unavailable() {
    return error(resetting());
  }

  static ApiException resetting() {
    return ApiException.of(ApiException.Kind.SERVICE_UNAVAILABLE, "The server is being reset");
  }

  private final class Pending implements ForwardingCaller {
    private final Caller caller;
    private final boolean isReset;

    Pending(Caller caller, boolean isReset) {
      this.caller = caller;
      this.isReset = isReset;
    }

    @Override
    public void accept(Response response) {
      if (!pending.remove(this)) {
        return;
      }
      if (isReset && response.error().isEmpty()) {
        // The database's own threads end during the reset.
        Thread.ofPlatform().name("reset").daemon().start(() -> respondAfterReset(response));
      } else {
        caller.accept(response);
      }
    }

    private void respondAfterReset(Response success) {
      Response response = unavailable();
      try {
        reset.run();
        response = success;
      } catch (ApiException e) {
        response = error(e);
      } finally {
        caller.accept(response);
      }
    }

    @Override
    public Caller original() {
      return caller;
    }
  }
}
