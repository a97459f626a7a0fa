package dev.evenkeel.simulation.control;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.KeyText;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogSalvage;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.StoppedReplicas;
import dev.evenkeel.service.transaction.LedgerOutcome;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds the transactions of [LostQuorum] whose commit appears in a log. A node that has caught up
/// from a snapshot has the items of other transactions too, which no recovery plan can name.
final class LoggedCommits implements StoppedReplicas.Votes {
  private final Set<String> keys = new HashSet<>();

  private LoggedCommits() {}

  /// Returns the keys of the transactions in the logs of some stopped nodes.
  static Set<String> on(List<ZonedNode> nodes) {
    LoggedCommits found = new LoggedCommits();
    for (ZonedNode node : nodes) {
      try {
        LogSalvage.read(
            node.machine().disk().durableCopy(),
            ZonedRegion.LOG.directory(),
            new StoppedReplicas(MemoryItemStore.create(), found));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return found.keys;
  }

  @Override
  public void onLogged(long group, Entry entry) {
    if (entry.value() instanceof Value.Command(var bytes)) {
      for (Command.Mutation mutation : Command.decode(ByteBuffer.wrap(bytes)).mutations()) {
        if (mutation instanceof Command.Mutation.Put(var key, var value)
            && StoredKeys.isItem(key)
            && (group < ReservedGroups.LEDGER || isCommit(value))) {
          // The key of an index entry has two parts, so it matches no transaction.
          keys.add(KeyText.of(key).replaceFirst("^item (token/)?", ""));
        }
      }
    }
  }

  private static boolean isCommit(byte[] ledgerItem) {
    try {
      return LedgerOutcome.commit(BinaryItem.parse(ledgerItem)) != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void onGap(long group) {}

  @Override
  public void onVote(long group, Entry entry, boolean isChosen) {}
}
