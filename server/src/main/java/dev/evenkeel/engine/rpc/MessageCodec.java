package dev.evenkeel.engine.rpc;

import java.io.IOException;

/// Converts messages to and from the protobuf wire format. Implementations must be thread-safe.
///
/// Readers skip unknown fields and use defaults for missing ones, so a message can gain fields
/// without a new version. Field numbers are never reused.
///
/// @param <M> the message type
public interface MessageCodec<M> {
  /// Writes the message's fields. The caller is responsible for keeping the message within the
  /// frame size.
  void encode(M message, MessageOutput out);

  /// Reads fields until [MessageInput#next] returns false.
  ///
  /// @throws IOException if the bytes are not a valid message
  M decode(MessageInput in) throws IOException;
}
