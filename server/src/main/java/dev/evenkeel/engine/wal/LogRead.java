package dev.evenkeel.engine.wal;

import java.util.List;

/// The result of [LogGroup#read].
public sealed interface LogRead {
  /// The latest durable record of each requested slot, in slot order and up to the size limit.
  /// Slots without a record are omitted.
  record Records(List<LogRecord> records) implements LogRead {}

  /// The records are no longer available, because the first slot was released or the group was
  /// dropped.
  record Gone() implements LogRead {}
}
