package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.OrphanedLocks;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the transactions whose writes appear in one group's log. Such an entry is proposed only
/// after the commit, so it proves the commit even if the ledger's record is lost.
final class CommitEvidence {
  private final Map<Transaction, Long> commits;
  private final Map<Bytes, Held> locks = new HashMap<>();

  /// @param barrier identifies the leadership in which the lock was proposed
  private record Held(Transaction owner, long barrier, long micros) {
    boolean precedes(Command command) {
      return barrier == command.barrier()
          ? micros < command.commitMicros()
          : barrier < command.barrier();
    }
  }

  /// @param commits receives an upper bound for the commit time of each transaction
  CommitEvidence(Map<Transaction, Long> commits) {
    this.commits = commits;
  }

  /// Notes a lock from before all commands.
  void onLock(byte[] key, byte[] value) {
    locks.put(new Bytes(key), new Held(OrphanedLocks.owner(value), 0, 0));
  }

  /// Commands may be repeated, and may come from a deposed leader.
  void onCommand(Command command) {
    boolean writes = command.mutations().stream().anyMatch(CommitEvidence::changesItem);
    for (Command.Mutation mutation : command.mutations()) {
      if (mutation instanceof Command.Mutation.Put(var key, var value) && isLock(key)) {
        locks.merge(
            new Bytes(key),
            new Held(OrphanedLocks.owner(value), command.barrier(), command.commitMicros()),
            (known, next) -> known.precedes(command) ? next : known);
      } else if (mutation instanceof Command.Mutation.Delete(var key) && isLock(key)) {
        @Nullable Held held = locks.get(new Bytes(key));
        if (held != null && held.precedes(command)) {
          locks.remove(new Bytes(key));
          if (writes) {
            commits.merge(held.owner, command.commitMicros(), Math::min);
          }
        }
      }
    }
  }

  private static boolean isLock(byte[] key) {
    return StoredKeys.isOf(StoredKeys.Kind.LOCK, key);
  }

  private static boolean changesItem(Command.Mutation mutation) {
    return switch (mutation) {
      case Command.Mutation.Put(var key, _) -> StoredKeys.isItem(key);
      case Command.Mutation.Delete(var key) -> StoredKeys.isItem(key);
      default -> false;
    };
  }
}
