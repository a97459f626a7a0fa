package dev.evenkeel.tools.workload;

import org.jspecify.annotations.Nullable;

/// One operation on one key, as observed by its client.
public final class Operation {
  private static final long OPEN = Long.MAX_VALUE;

  private final String text;
  private final long invoked;
  private Step step;
  private long returned = OPEN;
  private boolean optional;

  /// The effect of an operation on the key's state.
  @FunctionalInterface
  public interface Step {
    /// Returns the new state, or null if the operation's outcome is impossible in the given state.
    @Nullable String apply(String state);
  }

  /// @param text a description of the request, for failure reports
  /// @param invoked the logical time of the invocation
  /// @param step the operation's effect while its outcome is unknown
  public Operation(String text, long invoked, Step step) {
    this.text = text;
    this.invoked = invoked;
    this.step = step;
  }

  /// Records that the operation returned, with the step that matches its observed outcome.
  public void returned(long when, Step observed) {
    returned = when;
    step = observed;
  }

  /// Marks the outcome as unknown. The operation may take effect at any time until [#settle].
  public void unknown() {
    optional = true;
  }

  /// Records that an operation with an unknown outcome can no longer take effect.
  public void settle(long when) {
    if (optional && returned == OPEN) {
      returned = when;
    }
  }

  public boolean isOptional() {
    return optional;
  }

  public boolean isOpen() {
    return returned == OPEN;
  }

  long invoked() {
    return invoked;
  }

  long returned() {
    return returned;
  }

  @Nullable String apply(String state) {
    return step.apply(state);
  }

  @Override
  public String toString() {
    return invoked + "–" + (isOpen() ? "" : returned) + (optional ? "? " : "  ") + text;
  }
}
