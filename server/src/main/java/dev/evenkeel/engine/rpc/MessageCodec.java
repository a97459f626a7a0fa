package dev.evenkeel.engine.rpc;

import java.io.IOException;

/// Converts messages to and from the protobuf wire format. Implementations must be thread-safe.
///
/// Readers skip unknown fields and use defaults for missing ones, so a message can gain fields
/// without a new version. Field numbers are never reused.
///
/// @param <M> the message type
public interface MessageCodec<M> {
  /// The [#laneKey] of small messages that must not wait behind others.
  long CONTROL = -1;

  /// The [#laneKey] of large transfers that no client waits for.
  long BULK = -2;

  /// Returns a key that selects the message's lane. Only messages with equal keys stay in order.
  default long laneKey(M message) {
    return CONTROL;
  }

  /// Writes the message's fields. The caller is responsible for keeping the message within the
  /// frame size.
  void encode(M message, MessageOutput out);

  /// Reads fields until [MessageInput#next] returns false.
  ///
  /// @throws IOException if the bytes are not a valid message
  M decode(MessageInput in) throws IOException;
}
