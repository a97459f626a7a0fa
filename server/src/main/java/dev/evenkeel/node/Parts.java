package dev.evenkeel.node;

import java.util.ArrayDeque;
import java.util.Deque;

/// Tracks a node's open components and closes them in reverse order.
final class Parts implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Parts.class.getName());

  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  /// Registers a component, which will be closed before all earlier ones.
  <P extends AutoCloseable> P add(P part) {
    open.push(part);
    return part;
  }

  /// Closes all components, newest first. A failure is logged and does not prevent the others from
  /// closing.
  @Override
  public void close() {
    for (AutoCloseable part = open.poll(); part != null; part = open.poll()) {
      close(part);
    }
  }

  private static void close(AutoCloseable part) {
    try {
      part.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      LOGGER.log(System.Logger.Level.ERROR, "cannot close " + part.getClass().getSimpleName(), e);
    }
  }
}
