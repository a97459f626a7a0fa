package dev.evenkeel.data.stream;

import java.util.List;

/// Where a consumer continues in a shard. Unlike a shard iterator, a position does not expire.
public sealed interface Position {
  /// At the oldest record that the shard still has.
  ///
  /// @param sinceMillis the consumer needs the records from this time on, in epoch milliseconds
  record Oldest(long sinceMillis) implements Position {}

  record At(String sequenceNumber) implements Position {}

  record After(String sequenceNumber) implements Position {}

  /// The shard is closed, and the consumer needs none of its records any more.
  record Finished() implements Position {}

  default boolean isFinished() {
    return this instanceof Finished;
  }

  /// Returns the stored form, which later releases must be able to read.
  default String encode() {
    return switch (this) {
      case Oldest(long sinceMillis) -> "oldest:" + sinceMillis;
      case At(String sequenceNumber) -> "at:" + sequenceNumber;
      case After(String sequenceNumber) -> "after:" + sequenceNumber;
      case Finished() -> "finished:";
    };
  }

  /// @throws IllegalArgumentException if [#encode] cannot have returned the text
  static Position decode(String text) {
    List<String> parts = List.of(text.split(":", 2));
    return switch (parts.size() == 2 ? parts.getFirst() : "") {
      case "oldest" -> new Oldest(Long.parseLong(parts.getLast()));
      case "at" -> new At(parts.getLast());
      case "after" -> new After(parts.getLast());
      case "finished" -> new Finished();
      default -> throw new IllegalArgumentException("invalid stream position '" + text + "'");
    };
  }
}
