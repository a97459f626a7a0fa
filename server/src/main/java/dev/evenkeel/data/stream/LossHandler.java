package dev.evenkeel.data.stream;

import java.io.IOException;

/// Decides what happens when a stream has removed records that a consumer has not read.
@FunctionalInterface
public interface LossHandler {
  /// Throws to stop the consumer, or returns to continue with the oldest remaining record.
  ///
  /// @param message names the shard and the cause
  void onLoss(String message) throws IOException;
}
