package dev.evenkeel.engine.rpc;

/// The outcome of a call. Every call completes exactly once.
///
/// @param <M> the message type
public sealed interface CallOutcome<M> {
  /// The peer responded.
  record Responded<M>(M response) implements CallOutcome<M> {}

  /// The call failed, and no response will be delivered.
  record Failed<M>(Reason reason) implements CallOutcome<M> {}

  /// Why a call failed, which determines whether the request may have been executed.
  enum Reason {
    /// The peer is unreachable, is a different incarnation, or could not decode the request. The
    /// request was not executed.
    NOT_SENT(1, "not-sent"),
    /// Too many requests are in flight or queued at the peer. The request was not executed and may
    /// be retried later.
    OVERLOADED(2, "overloaded"),
    /// The connection broke after the request was sent. It may have been executed.
    LOST(3, "lost"),
    /// No response arrived before the deadline. The request may have been executed or may still be.
    TIMED_OUT(4, "timed-out"),
    /// The request does not fit into a frame, or into the peer's memory. It was not executed, and a
    /// retry would fail too.
    REQUEST_TOO_LARGE(5, "request-too-large"),
    /// The response does not fit into a frame. The request may have been carried out.
    RESPONSE_TOO_LARGE(6, "response-too-large");

    private final int number;
    private final String label;

    Reason(int number, String label) {
      this.number = number;
      this.label = label;
    }

    /// Returns the code used on the wire.
    int number() {
      return number;
    }

    /// Decodes a failure code sent by a peer. An unknown code maps to `LOST`, because the request
    /// did reach the peer.
    static Reason of(int number) {
      return switch (number) {
        case 1 -> NOT_SENT;
        case 2 -> OVERLOADED;
        case 5 -> REQUEST_TOO_LARGE;
        case 6 -> RESPONSE_TOO_LARGE;
        default -> LOST;
      };
    }

    /// Returns the label used in metrics.
    String label() {
      return label;
    }

    /// Whether the other node may have acted on the request.
    public boolean isUnknown() {
      return this == LOST || this == TIMED_OUT || this == RESPONSE_TOO_LARGE;
    }

    /// Whether a message is too large, so that a retry is pointless.
    public boolean isTooLarge() {
      return this == REQUEST_TOO_LARGE || this == RESPONSE_TOO_LARGE;
    }
  }
}
