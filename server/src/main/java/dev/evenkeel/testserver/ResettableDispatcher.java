package dev.evenkeel.testserver;

import dev.evenkeel.control.testing.TestOperations;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.ForwardingCaller;
import dev.evenkeel.frontend.api.Response;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The operations of a database that a reset may close. A closed database never responds, so this
/// keeps track of the requests in progress. Thread-safe.
final class ResettableDispatcher implements Dispatcher {
  private final Dispatcher operations;
  private final Resets resets;
  private final Set<Pending> pending = ConcurrentHashMap.newKeySet();
  private volatile boolean isRetired;

  /// The operations of the database that has replaced this one.
  private volatile @Nullable ResettableDispatcher successor;

  @FunctionalInterface
  interface Resets {
    /// Waits for any reset, runs a request, and then resets if the request has prepared that.
    ///
    /// @throws ApiException if the server is not in the prepared state afterwards
    Response runAlone(Supplier<Response> request);
  }

  ResettableDispatcher(Dispatcher operations, Resets resets) {
    this.operations = operations;
    this.resets = resets;
  }

  void setSuccessor(ResettableDispatcher next) {
    successor = next;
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
    if (TestOperations.MAY_RESET.contains(operation)) {
      // The database's own threads end during the reset.
      Thread.ofPlatform().name("reset").daemon().start(() -> runAlone(operation, body, reply));
    } else {
      start(operation, body, new Pending(reply, reply));
    }
  }

  private void start(String operation, byte[] body, Pending request) {
    pending.add(request);
    if (isRetired) {
      request.accept(unavailable());
    } else {
      operations.dispatch(operation, body, request);
    }
  }

  private void runAlone(String operation, byte[] body, Caller reply) {
    Response response = unavailable();
    try {
      response = resets.runAlone(() -> call(operation, body, reply));
    } catch (ApiException e) {
      response = error(e);
    } finally {
      reply.accept(response);
    }
  }

  /// Runs a request on the current database. A test's end or reset can arrive during the reset of a
  /// sweep that its runner has abandoned, and must not fail. Blocks.
  private Response call(String operation, byte[] body, Caller reply) {
    @Nullable ResettableDispatcher next = successor;
    if (next != null) {
      return next.call(operation, body, reply);
    }
    CompletableFuture<Response> response = new CompletableFuture<>();
    start(operation, body, new Pending(reply, response::complete));
    return response.join();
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
    private final Consumer<Response> receiver;

    Pending(Caller caller, Consumer<Response> receiver) {
      this.caller = caller;
      this.receiver = receiver;
    }

    @Override
    public void accept(Response response) {
      if (pending.remove(this)) {
        receiver.accept(response);
      }
    }

    @Override
    public Caller original() {
      return caller;
    }
  }
}
