package dev.evenkeel.chaos;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// One client's connection to one node. It is opened on demand and discarded when it breaks.
/// Requests are never retried.
final class Session implements AutoCloseable {
  private final Callable<Connection> node;
  private @Nullable Connection connection;

  /// @param node opens a connection to the node
  Session(Callable<Connection> node) {
    this.node = node;
  }

  /// Connects if necessary, and returns whether the connection is open.
  boolean isOpen() {
    if (connection == null) {
      try {
        connection = node.call();
      } catch (IOException unreachable) {
        return false;
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
    return true;
  }

  /// Sends a request. Returns null if no response arrived, in which case the outcome is unknown.
  /// Call only if [#isOpen].
  @Nullable Response call(String operation, String body) {
    Connection open = connection;
    if (open == null) {
      throw new IllegalStateException("not open");
    }
    try {
      Response response = open.call(operation, body);
      if (open.isClosing()) {
        close();
      }
      return response;
    } catch (IOException e) {
      close();
      return null;
    }
  }

  @Override
  public void close() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
