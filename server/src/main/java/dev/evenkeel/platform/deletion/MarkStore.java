package dev.evenkeel.platform.deletion;

import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Stores [Mark]s and the running time. Each change is atomic. Methods may block.
public interface MarkStore {
  /// Returns all marks, sorted by ID.
  List<Mark> all();

  /// Replaces a mark if it has not changed since it was read, and returns whether it did.
  ///
  /// @param seen null if the mark must not exist
  /// @param next null to remove the mark
  boolean replace(String id, @Nullable Mark seen, @Nullable Mark next);

  long runningMillis();

  /// Changes the running time, and returns the result.
  ///
  /// @param change may be called several times
  long changeRunningMillis(LongUnaryOperator change);
}
