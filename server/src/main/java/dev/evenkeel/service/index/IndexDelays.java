package dev.evenkeel.service.index;

import dev.evenkeel.data.model.Table;
import java.time.Duration;

/// Slows global indexes down on purpose, for `--like-aws`. Thread-safe and non-blocking.
public interface IndexDelays {
  IndexDelays NONE = new IndexDelays() {};

  /// Returns the minimum time from the commit of a change until an index receives it.
  default Duration lag() {
    return Duration.ZERO;
  }

  /// Whether the table and its indexes must keep their status for now.
  default boolean holds(Table table) {
    return false;
  }
}
