package dev.evenkeel.replication.replica;

import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.wal.AppendOutcome;
import dev.evenkeel.engine.wal.LogGroup;
import dev.evenkeel.platform.environment.Environment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/// Appends an acceptor's records to the node's log, in order and without loss. Records that the log
/// temporarily rejects are queued and retried. Accessed only on the serial executor.
final class AcceptorLog {
  private static final Duration RETRY_DELAY = Duration.ofMillis(20);

  private final LogGroup log;
  private final Environment environment;
  private final Executor serial;
  private final Deque<LogRecords.Encoded> waiting = new ArrayDeque<>(0);
  private final SpareVote spare = new SpareVote();
  private long sequence;

  AcceptorLog(LogGroup log, Environment environment, Executor serial) {
    this.log = log;
    this.environment = environment;
    this.serial = serial;
  }

  void append(AcceptorRecord record, long newestSlot) {
    append(LogRecords.encode(record, newestSlot));
  }

  /// Appends an entry that another node has proposed; see [SpareVote].
  void appendAsFollower(AcceptorRecord.Accepted accepted) {
    long slot = accepted.entry().slot();
    LogRecords.Encoded line = LogRecords.encode(accepted, slot);
    if (spare.onAppend(slot, sequence + 1)
        && waiting.isEmpty()
        && line.appendDeferredTo(log) == AppendOutcome.ACCEPTED) {
      sequence++;
    } else {
      append(line);
    }
  }

  /// See [SpareVote#onDurable].
  void onDurable(long durableSequence, long chosen) {
    spare.onDurable(durableSequence, chosen);
  }

  /// Appends the first record of a new replica.
  void begin(Partition partition, AcceptorRecord.Based base) {
    append(LogRecords.first(partition, base));
  }

  /// Appends the first record of a split child.
  void begin(LogRecords.ChildStart birth) {
    append(LogRecords.firstOfChild(birth));
  }

  /// Returns the sequence number that the log reports when the last record is durable.
  long sequence() {
    return sequence;
  }

  private void append(LogRecords.Encoded line) {
    sequence++;
    if (!waiting.isEmpty() || !tryAppend(line)) {
      if (waiting.isEmpty()) {
        scheduleRetry();
      }
      waiting.add(line);
    }
  }

  /// Whether every record has been handed to the log.
  boolean isDrained() {
    return waiting.isEmpty();
  }

  private boolean tryAppend(LogRecords.Encoded line) {
    return switch (line.appendTo(log)) {
      case ACCEPTED -> true;
      case DISK_FULL, OVERLOADED -> false;
      // Nothing can become durable any more. The listener is notified separately.
      case FAILED, CLOSED -> true;
    };
  }

  private void scheduleRetry() {
    environment.tasks().after(RETRY_DELAY, () -> serial.execute(this::drain));
  }

  private void drain() {
    while (!waiting.isEmpty()) {
      if (!tryAppend(waiting.getFirst())) {
        scheduleRetry();
        return;
      }
      waiting.removeFirst();
    }
  }
}
