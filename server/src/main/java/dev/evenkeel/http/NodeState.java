package dev.evenkeel.http;

import dev.evenkeel.model.ApiException;
import java.util.function.Consumer;

/// What the node behind the endpoint says of itself. Asked on an event loop: must not block, where
/// it does not say otherwise.
@FunctionalInterface
public interface NodeState {
  /// For `GET /health`. Not asked on an event loop: blocks until the first check has ended.
  Health health();

  /// For `GET /health/ready`: checks whether writes through this process can succeed.
  ///
  /// @param done called once, on any thread
  default void checkReadiness(Consumer<Health> done) {
    done.accept(health());
  }

  /// For `GET /status`: a JSON object. Not asked on an event loop: blocks for a fresh verdict.
  default String status() {
    return "{}";
  }

  /// For `POST /ttl/sweep`: deletes what has expired of a table. Not asked on an event loop:
  /// blocks.
  ///
  /// @return how many items it has deleted
  /// @throws ApiException where it cannot be done; its text goes to whoever asked
  default long sweep(String table) {
    throw ApiException.resourceNotFound();
  }
}
