package dev.evenkeel.data.stream;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The durable positions of one consumer, by shard ID. Methods block.
public interface Checkpoints {
  /// Returns null if the consumer has not started the shard.
  @Nullable Position get(String shardId) throws IOException;

  /// Stores a shard's first position, unless it already has one.
  void putIfAbsent(String shardId, Position position) throws IOException;

  /// Marks a shard as finished, whatever its position.
  void finish(String shardId) throws IOException;
}
