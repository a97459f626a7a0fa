package dev.evenkeel.frontend.api;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.RequestTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Delivers the outcome of one request. Must be completed exactly once, from any thread.
public final class Reply {
  private final String operation;
  private final Failures failures;
  private final Caller caller;
  private final Authorizer authorizer;

  /// The operation's action in policies.
  private final String action;

  /// Receives the response.
  private final Consumer<Response> receiver;

  /// Null if the view of the catalogue is known to be current.
  private final @Nullable Attempt attempt;

  /// Whether an error may get the prefix that counts errors. Only an error that the request shows
  /// on its own, without its table, has that prefix.
  private boolean isRequestValidation = true;

  Reply(
      String operation,
      String action,
      Operations operations,
      Caller caller,
      Consumer<Response> receiver) {
    this.operation = operation;
    this.action = action;
    this.failures = operations.failures();
    this.authorizer = operations.authorizer();
    this.caller = caller;
    this.receiver = receiver;
    this.attempt = null;
  }

  private Reply(Reply other, Consumer<Response> receiver, @Nullable Attempt attempt) {
    this.operation = other.operation;
    this.action = other.action;
    this.failures = other.failures;
    this.authorizer = other.authorizer;
    this.caller = other.caller;
    this.receiver = receiver;
    this.attempt = attempt;
    this.isRequestValidation = other.isRequestValidation;
  }

  void authorize(Operation called, Members members) {
    try {
      authorizer.check(caller.origin(), action, needs -> called.needs(members, needs));
    } catch (ApiException error) {
      if (error.kind() != ApiException.Kind.ACCESS_DENIED) {
        // A policy's conditions can read the request with the table's definition.
        Attempt.onLookup();
      }
      throw error;
    }
  }

  /// See [Permissions#allows].
  boolean allows(String otherAction, @Nullable String table) {
    return authorizer.allows(caller.origin(), otherAction, table);
  }

  /// Returns a reply to the same request that sends no error that a stale catalogue could explain.
  Reply during(Attempt next) {
    return new Reply(this, receiver, next);
  }

  /// Returns the error to report for one part of a request that has sent nothing yet.
  ///
  /// @throws ApiException if the whole request must first run again on a refreshed catalogue
  public ApiException errorOfPart(ApiException error) {
    return attempt == null ? error : attempt.errorOfPart(error);
  }

  /// Returns a reply to the same request that sends `error` in place of a successful response.
  public Reply failingWith(ApiException error) {
    return onSuccess(_ -> failures.error(error));
  }

  /// Returns a reply to the same request that replaces a successful response.
  public Reply onSuccess(UnaryOperator<Response> change) {
    return new Reply(
        this,
        response -> receiver.accept(response.error().isEmpty() ? change.apply(response) : response),
        attempt);
  }

  /// Returns the permissions that the request needs, without checking them.
  ///
  /// @throws ApiException if the request is invalid
  public List<Access> accesses(Operation called, Members members) {
    List<Access> accesses = new ArrayList<>();
    called.needs(members, authorizer.needs(caller.origin(), action, accesses::add));
    return accesses;
  }

  /// See [Caller#hasDisconnected].
  public boolean isAbandoned() {
    return caller.hasDisconnected();
  }

  /// Marks the request as valid on its own. Any later rejection depends on the table.
  public void markRequestValid() {
    isRequestValidation = false;
  }

  /// Leaves the prefix off every error, as AWS does for an irregular request.
  void omitErrorCount() {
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
    receiver.accept(response);
  }

  /// Responds with the error if the cause is an [ApiException]. Any other cause is reported and
  /// returned as an InternalServerError.
  public void fail(Throwable cause) {
    if (attempt == null
        || !(cause instanceof ApiException error)
        || !attempt.intercepts(error, this)) {
      reject(cause);
    }
  }

  void reject(Throwable cause) {
    receiver.accept(failures.response(operation, cause, isRequestValidation));
  }

  /// Like [#complete], but on a new virtual thread, so that `work` may block.
  public void completeBlocking(Tasks tasks, Supplier<Response> work) {
    Runnable rest = () -> complete(work);
    tasks.fork(operation, RequestTrace.continued(attempt == null ? rest : () -> attempt.run(rest)));
  }

  /// Like [#complete], but on another thread if `work` reads large items and they may wait in
  /// memory.
  public void completeWithItems(int itemBytes, Supplier<Response> work) {
    if (itemBytes > LongStep.SHORT_BYTES_MAX && budget().reserve(itemBytes)) {
      caller.offload(() -> complete(work));
    } else {
      complete(work);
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
