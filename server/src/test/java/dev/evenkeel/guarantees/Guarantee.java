package dev.evenkeel.guarantees;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// The promises of `docs/reference/guarantees.md`, in order.
public enum Guarantee {
  DURABLE("An acknowledged write stays"),
  AUTHENTIC("A table contains only what its clients wrote"),
  DELETED("What was deleted or revoked stays so"),
  ATOMIC("A transaction is whole"),
  CONVERGENT("Replicas converge"),
  DERIVED("Indexes, streams and TTL follow the table"),
  EXACT("A copy equals the table at the time it reports"),
  JOBS_END("Every job ends"),
  HONEST("Healthy means restorable"),
  TRIGGERED("A trigger delivers every change"),
  READS("A read returns what was written"),
  KEPT("The last copy is never destroyed"),
  STREAMED("A Kinesis destination receives every change");

  private final String title;

  Guarantee(String title) {
    this.title = title;
  }

  /// A broken promise.
  public static final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    public final Guarantee guarantee;

    private Violation(Guarantee guarantee, String message) {
      super(message);
      this.guarantee = guarantee;
    }
  }

  /// Throws a [Violation] unless the condition holds.
  ///
  /// @param evidence the parts of the message
  public void require(boolean condition, Object... evidence) {
    if (!condition) {
      throw violation(evidence);
    }
  }

  public Violation violation(Object... evidence) {
    return new Violation(
        this,
        "broken guarantee "
            + this
            + ": "
            + Arrays.stream(evidence).map(String::valueOf).collect(Collectors.joining(" ")));
  }

  @Override
  public String toString() {
    return (List.of(values()).indexOf(this) + 1) + ". " + title;
  }
}
