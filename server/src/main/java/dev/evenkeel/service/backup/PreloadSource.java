package dev.evenkeel.service.backup;

import dev.evenkeel.replication.partition.Command;
import java.io.IOException;
import java.util.List;

/// Supplies the items of one partition of a new table, in key order. Not thread-safe.
interface PreloadSource {
  /// Stores items.
  interface Target {
    /// Keeps the commands even if it throws.
    void accept(List<Command> commands) throws IOException;

    /// Waits until this load may hold several megabytes, which it then may until it ends or fails.
    void reserveMemory();
  }

  /// Passes the remaining items to the target. After a failure, the next call continues with the
  /// first item that the target has not received. Blocks.
  void load(Target target) throws IOException;
}
