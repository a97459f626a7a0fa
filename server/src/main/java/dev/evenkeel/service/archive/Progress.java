package dev.evenkeel.service.archive;

import java.io.IOException;

/// Is told how much data a long task has processed. It may pause the task, or throw to end it.
public interface Progress {
  Progress IGNORED = _ -> {};

  void onRead(long bytes) throws IOException;

  /// Lets requests interrupt the decompression of data that [#onRead] reports later.
  default void onDecompressed(long bytes) {}
}
