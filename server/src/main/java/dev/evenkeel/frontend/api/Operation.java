package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Tasks;

/// One API operation. Each implementation declares its input shape, validates the request and
/// executes it.
public interface Operation {
  /// The `X-Amz-Target` service prefix that most operations use.
  String DYNAMODB = "DynamoDB_20120810";

  /// The service prefix of Lambda's operations, which AWS serves only through REST paths.
  String LAMBDA = "AWSLambda_20150331";

  /// Returns the part of `X-Amz-Target` before the dot.
  default String service() {
    return DYNAMODB;
  }

  /// Returns the part of `X-Amz-Target` after the dot.
  default String name() {
    return input().operation();
  }

  /// Returns the unique name used to dispatch the operation and to label its metrics.
  default String id() {
    return name();
  }

  /// Returns the input shape, as defined in the service model.
  Structure input();

  /// Declares the permissions that a request needs. Must not block.
  void needs(Members members, Needs needs);

  /// Checks the caller's permissions against the current view of the catalogue, and runs the
  /// request.
  default void authorizeAndRun(Members members, Reply reply) {
    reply.authorize(this, members);
    run(members, reply);
  }

  /// Runs one request whose members satisfy the input constraints. Must not block. A thrown
  /// exception is handled as if it had been passed to [Reply#fail].
  ///
  /// @param reply must be used exactly once, on any thread
  void run(Members members, Reply reply);

  /// An operation written as sequential code that may block.
  interface Blocking {
    default String service() {
      return DYNAMODB;
    }

    default String name() {
      return input().operation();
    }

    default String id() {
      return name();
    }

    Structure input();

    void needs(Members members, Needs needs);

    /// Runs one request on a virtual thread.
    Response run(Members members);

    /// Runs one request and returns the response, without passing it to the caller.
    default Response run(Members members, Caller caller) {
      return run(members);
    }

    default Response run(Members members, Caller caller, Permissions permissions) {
      return run(members, caller);
    }
  }

  /// A blocking operation that needs its caller, for the memory budget of a large response or to
  /// name the tables for which the request is counted.
  interface WithCaller extends Blocking {
    @Override
    Response run(Members members, Caller caller);

    @Override
    default Response run(Members members) {
      return run(members, _ -> {});
    }
  }

  /// Adapts a blocking operation so that each request runs on its own virtual thread.
  static Operation onVirtualThread(Blocking operation, Tasks tasks) {
    return new Operation() {
      @Override
      public String service() {
        return operation.service();
      }

      @Override
      public String name() {
        return operation.name();
      }

      @Override
      public String id() {
        return operation.id();
      }

      @Override
      public Structure input() {
        return operation.input();
      }

      @Override
      public void needs(Members members, Needs needs) {
        operation.needs(members, needs);
      }

      @Override
      public void run(Members members, Reply reply) {
        reply.completeBlocking(tasks, () -> operation.run(members, reply.caller(), reply::allows));
      }
    };
  }
}
