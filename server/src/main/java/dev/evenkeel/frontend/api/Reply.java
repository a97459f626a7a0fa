package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.api.wire.ResponseBudget;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Delivers the outcome of one request. Must be completed exactly once, from any thread.
public final class Reply {
  private final String operation;
  private final Failures failures;
  private final Caller caller;

  /// Intercepts failures. Returns true if it handles the failure itself.
  private final Predicate<Throwable> interceptor;

  /// Whether the request is still being validated on its own, without its table.
  private boolean isRequestValidation = true;

  Reply(String operation, Failures failures, Caller caller) {
    this(operation, failures, caller, _ -> false);
  }

  private Reply(
      String operation, Failures failures, Caller caller, Predicate<Throwable> interceptor) {
    this.operation = operation;
    this.failures = failures;
    this.caller = caller;
    this.interceptor = interceptor;
  }

  /// Returns a reply to the same request that offers each failure to `interceptor` first. If that
  /// returns true, nothing is sent and the interceptor must respond.
  Reply withInterceptor(Predicate<Throwable> interceptor) {
    return new Reply(operation, failures, caller, interceptor);
  }

  /// See [Caller#hasDisconnected].
  public boolean isAbandoned() {
    return caller.hasDisconnected();
  }

  /// Marks the request as valid on its own. Any later rejection depends on the table.
  public void markRequestValid() {
    isRequestValidation = false;
  }

  /// Returns the memory budget for the response.
  public ResponseBudget budget() {
    return caller.budget();
  }

  public Caller caller() {
    return caller;
  }

  public void send(Response response) {
    caller.accept(response);
  }

  /// Responds with the error if the cause is an [dev.evenkeel.data.model.ApiException]. Any other
  /// cause is reported and returned as an InternalServerError.
  public void fail(Throwable cause) {
    if (!interceptor.test(cause)) {
      caller.accept(failures.response(operation, cause, isRequestValidation));
    }
  }

  /// Responds with the result of `work`, or with the error that it throws.
  public void complete(Supplier<Response> work) {
    Response response;
    try {
      response = work.get();
    } catch (Throwable cause) {
      fail(cause);
      return;
    }
    send(response);
  }
}
