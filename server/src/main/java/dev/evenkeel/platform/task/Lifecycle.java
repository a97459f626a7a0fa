package dev.evenkeel.platform.task;

import java.util.ArrayDeque;
import java.util.Deque;

/// Tracks a node's open components and closes them in reverse order.
public final class Lifecycle implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Lifecycle.class.getName());

  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  /// Registers a component, which will be closed before all earlier ones.
  public <P extends AutoCloseable> P add(P component) {
    open.push(component);
    return component;
  }

  /// Closes all components, newest first. A failure is logged and does not prevent the others from
  /// closing.
  @Override
  public void close() {
    for (AutoCloseable component = open.poll(); component != null; component = open.poll()) {
      close(component);
    }
  }

  private static void close(AutoCloseable component) {
    try {
      component.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      LOGGER.log(
          System.Logger.Level.ERROR, "cannot close " + component.getClass().getSimpleName(), e);
    }
  }
}
