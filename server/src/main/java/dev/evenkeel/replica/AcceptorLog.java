package dev.evenkeel.replica;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.model.Partition;
import dev.evenkeel.paxos.AcceptorRecord;
import dev.evenkeel.wal.LogGroup;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/// Appends an acceptor's records to the node's log, in order and without loss. Records that the log
/// temporarily rejects are queued and retried. Accessed only on the serial executor.
final class AcceptorLog {
  private static final Duration AGAIN_AFTER = Duration.ofMillis(20);

  private final LogGroup log;
  private final Environment environment;
  private final Executor serial;
  private final Deque<LogRecords.Line> waiting = new ArrayDeque<>(0);

  AcceptorLog(LogGroup log, Environment environment, Executor serial) {
    this.log = log;
    this.environment = environment;
    this.serial = serial;
  }

  void append(AcceptorRecord record, long newestSlot) {
    append(LogRecords.line(record, newestSlot));
  }

  /// Appends the first record of a new replica.
  void begin(Partition partition, AcceptorRecord.Based base) {
    append(LogRecords.first(partition, base));
  }

  /// Appends the first record of a split child.
  void begin(LogRecords.Birth birth) {
    append(LogRecords.born(birth));
  }

  private void append(LogRecords.Line line) {
    if (!waiting.isEmpty() || !isTaken(line)) {
      if (waiting.isEmpty()) {
        again();
      }
      waiting.add(line);
    }
  }

  /// Whether every record has been handed to the log.
  boolean isClear() {
    return waiting.isEmpty();
  }

  private boolean isTaken(LogRecords.Line line) {
    return switch (line.appendTo(log)) {
      case ACCEPTED -> true;
      case DISK_FULL, OVERLOADED -> false;
      // Nothing can become durable any more. The listener is notified separately.
      case FAILED, CLOSED -> true;
    };
  }

  private void again() {
    environment.tasks().after(AGAIN_AFTER, () -> serial.execute(this::drain));
  }

  private void drain() {
    while (!waiting.isEmpty()) {
      if (!isTaken(waiting.getFirst())) {
        again();
        return;
      }
      waiting.removeFirst();
    }
  }
}
