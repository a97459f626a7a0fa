package dev.evenkeel.node;

/// Stops the current one of a series of nodes, and any node that is opened later. Thread-safe.
final class StopAction {
  private volatile Runnable action = () -> {};
  private volatile boolean isRequested;

  /// Registers the action that stops a node, before that node is opened.
  void set(Runnable next) {
    action = next;
    if (isRequested) {
      Thread.ofVirtual().start(next);
    }
  }

  /// Makes later nodes stop, but leaves the current one running.
  void request() {
    isRequested = true;
  }

  boolean isRequested() {
    return isRequested;
  }

  void run() {
    request();
    action.run();
  }
}
