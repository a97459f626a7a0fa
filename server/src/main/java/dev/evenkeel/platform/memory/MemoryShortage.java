package dev.evenkeel.platform.memory;

/// A [MemoryPool] has refused a reservation. The message is meant for the client.
public final class MemoryShortage extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean isPermanent;

  public MemoryShortage(boolean isPermanent) {
    super(
        isPermanent
            ? "The request needs more memory than the server has. Send a smaller one, or raise --memory."
            : "Too many large requests at once. Try again later.",
        null,
        false,
        false);
    this.isPermanent = isPermanent;
  }

  /// Whether the work would fail even if it ran alone.
  public boolean isPermanent() {
    return isPermanent;
  }
}
