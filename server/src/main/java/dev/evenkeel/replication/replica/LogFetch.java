package dev.evenkeel.replication.replica;

import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Effects;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.wal.CorruptLogException;
import dev.evenkeel.engine.wal.LogGroup;
import dev.evenkeel.engine.wal.LogRead;
import dev.evenkeel.engine.wal.LogRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a group's old entries from the node's log, on the read pool.
final class LogFetch {
  private static final System.Logger LOGGER = System.getLogger(LogFetch.class.getName());

  private LogFetch() {}

  /// Reads the entries in `[from, to)` asynchronously and passes them to the replica.
  static void start(
      StorageReplica replica, ReplicaContext node, Effects.Fetch purpose, long from, long to) {
    node.environment()
        .tasks()
        .reads()
        .execute(() -> {
          try {
            Found found = read(replica.log(), from, to, node.protocol().messageBytes());
            if (found.gone || !found.entries.isEmpty()) {
              List<Entry> entries = found.gone ? null : found.entries;
              deliver(replica, purpose, entries);
            }
            // Otherwise the entries are not durable yet, and Paxos will request them again.
          } catch (CorruptLogException e) {
            LOGGER.log(System.Logger.Level.ERROR, e.getMessage());
            node.host().onCorruption(e);
          } catch (IOException e) {
            LOGGER.log(System.Logger.Level.ERROR, "cannot read the log: " + e.getMessage());
          }
        });
  }

  private static void deliver(
      StorageReplica replica, Effects.Fetch purpose, @Nullable List<Entry> entries) {
    replica.step(now -> replica.participant().fetched(purpose, entries, now));
  }

  /// @param gone whether the requested entries have been truncated from the log
  /// @param entries consecutive entries starting at the first slot; empty if they are not durable
  ///   yet
  record Found(boolean gone, List<Entry> entries) {}

  /// Reads the entries in `[from, to)`. Blocks on disk I/O.
  static Found read(LogGroup log, long from, long to, int bytesMax) throws IOException {
    return switch (log.read(from, to, bytesMax)) {
      case LogRead.Gone _ -> new Found(true, List.of());
      case LogRead.Records(var records) -> {
        List<Entry> entries = new ArrayList<>(records.size());
        long next = from;
        for (LogRecord record : records) {
          AcceptorRecord.Accepted accepted = LogRecords.accepted(record);
          if (accepted.entry().slot() != next) {
            break;
          }
          entries.add(accepted.entry());
          next++;
        }
        boolean gone = entries.isEmpty() && !records.isEmpty();
        yield new Found(gone, entries);
      }
    };
  }
}
