package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.OrphanedLocks;
import dev.evenkeel.service.transaction.LedgerOutcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The steps of multi-group transactions near the end of one archived log. Not thread-safe.
final class TransactionSteps {
  /// How much earlier the log is read, to find the locks of the transactions in question.
  private static final long LOOKBACK_MICROS = 60_000_000;

  final LogEnd end;

  /// The slot at which each transaction acquired its last lock.
  final Map<Transaction, Long> prepares = new HashMap<>();

  /// The ledger's decisions, by slot.
  final NavigableMap<Long, LedgerOutcome.Commit> commits = new TreeMap<>();

  /// The transactions whose writes were applied after the settled time, by slot.
  final NavigableMap<Long, Transaction> finishes = new TreeMap<>();

  /// Whether some entries after the settled time could not be read.
  boolean hasHole;

  private final long settledMicros;
  private final Map<Bytes, Transaction> locks = new HashMap<>();
  private long slot;

  /// Reads the log. Blocks.
  ///
  /// @param settledMicros a time up to which all logs are complete
  TransactionSteps(ArchiveReader reader, LogEnd end, long settledMicros) throws IOException {
    this.end = end;
    this.settledMicros = settledMicros;
    long since = settledMicros - LOOKBACK_MICROS;
    ArchivedHistory history = reader.history(end.group());
    try {
      for (LogBatch batch :
          end.commitMicros() > since ? plan(history, since) : List.<LogBatch>of()) {
        if (batch.micros() > since) {
          history.read(batch).entries().forEach(this::add);
        }
      }
    } catch (DamagedObjectException _) {
      hasHole = true;
    }
  }

  /// Returns the continuous log up to the end, from before the given time if possible.
  private List<LogBatch> plan(ArchivedHistory history, long since) throws IOException {
    @Nullable LogEnd parent = end.parent();
    long base = parent == null ? 0 : parent.slot();
    for (PartitionSnapshot snapshot : end.snapshots()) {
      if (snapshot.micros() > since) {
        List<LogBatch> plan = history.plan(base, _ -> false);
        if (!plan.isEmpty() && plan.getLast().last() >= end.slot()) {
          break;
        }
        hasHole |= snapshot.micros() > settledMicros && snapshot.slot() > base;
      }
      base = snapshot.slot();
    }
    slot = base;
    return history.plan(base, batch -> batch.last() >= end.slot());
  }

  private void add(Entry entry) {
    if (entry.slot() <= slot
        || entry.slot() > end.slot()
        || !(entry.value() instanceof Value.Command(var bytes))) {
      return;
    }
    slot = entry.slot();
    Command command = Command.decode(ByteBuffer.wrap(bytes));
    @Nullable Transaction released = null;
    boolean writesItems = false;
    for (Command.Mutation mutation : command.mutations()) {
      if (mutation instanceof Command.Mutation.Put(var key, var value)) {
        writesItems |= StoredKeys.isItem(key);
        onPut(key, value);
      } else if (mutation instanceof Command.Mutation.Delete(var key)) {
        writesItems |= StoredKeys.isItem(key);
        released =
            StoredKeys.isOf(StoredKeys.Kind.LOCK, key) ? locks.get(new Bytes(key)) : released;
      }
    }
    if (released != null && writesItems && command.commitMicros() > settledMicros) {
      finishes.put(slot, released);
    }
  }

  private void onPut(byte[] key, byte[] value) {
    if (StoredKeys.isOf(StoredKeys.Kind.LOCK, key)) {
      Transaction owner = OrphanedLocks.owner(value);
      locks.put(new Bytes(key), owner);
      prepares.put(owner, slot);
    } else if (ReservedGroups.has(end.group()) && StoredKeys.isItem(key)) {
      Optional.ofNullable(LedgerOutcome.commit(BinaryItem.wrap(value)))
          .ifPresent(commit -> commits.put(slot, commit));
    }
  }
}
