package dev.evenkeel.platform.runtime;

/// Stops the current one of a series of nodes, and any node that is opened later. Thread-safe.
public final class StopAction {
  private volatile Runnable action = () -> {};
  private volatile boolean isRequested;

  /// Registers the action that stops a node, before that node is opened.
  public void set(Runnable next) {
    action = next;
    if (isRequested) {
      Thread.ofVirtual().start(next);
    }
  }

  /// Makes later nodes stop, but leaves the current one running.
  public void request() {
    isRequested = true;
  }

  public boolean isRequested() {
    return isRequested;
  }

  public void run() {
    request();
    action.run();
  }
}
