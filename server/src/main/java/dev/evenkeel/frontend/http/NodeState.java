package dev.evenkeel.frontend.http;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Origin;
import java.util.function.Consumer;

/// The node's health and status, as served by the endpoint. Unless documented otherwise, methods
/// are called on an event loop and must not block.
@FunctionalInterface
public interface NodeState {
  /// Serves `GET /health`. Called off the event loop; blocks until the first check has finished.
  Health health();

  /// Serves `GET /health/ready` by checking whether writes through this process can succeed.
  ///
  /// @param done called once, on any thread
  default void checkReadiness(Consumer<Health> done) {
    done.accept(health());
  }

  /// Serves `GET /health/redundant` by checking whether any one node can be stopped. Called off the
  /// event loop; blocks.
  ///
  /// @param isOfNode whether to fail only if a rolling update must wait for this node
  default Health redundancy(boolean isOfNode) {
    return health();
  }

  /// Returns how long a write may currently wait for disks and links, even if nothing is queued.
  default long commitNanos() {
    return 0;
  }

  /// Whether several client tables have recently used this process.
  default boolean isShared() {
    return true;
  }

  /// Returns the JSON object for `GET /status`. Called off the event loop; blocks for a fresh
  /// check.
  default String status() {
    return "{}";
  }

  /// Serves `POST /console/calls/NAME` for a signed-in user. Called off the event loop; blocks.
  ///
  /// @return a JSON object
  /// @throws ApiException if the call is unknown or invalid
  default byte[] serveConsole(String name, Origin origin, byte[] body) {
    throw ApiException.of(ApiException.Kind.UNKNOWN_OPERATION, null);
  }

  /// Serves `POST /ttl/sweep` by deleting a table's expired items. Called off the event loop;
  /// blocks.
  ///
  /// @return the number of items deleted
  /// @throws ApiException if the sweep is not possible; its message is returned to the client
  default long sweep(String table) {
    throw ApiException.resourceNotFound();
  }
}
