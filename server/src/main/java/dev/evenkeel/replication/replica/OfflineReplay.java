package dev.evenkeel.replication.replica;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.Log;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Brings a copy of a stopped node's store to the end of the node's log.
///
/// It also applies the entries that the log does not show as chosen, because the latest
/// acknowledged writes are among them. The copy must therefore never serve as a replica.
public final class OfflineReplay {
  private OfflineReplay() {}

  /// Returns the replicas whose items the store then holds, including those that were being
  /// rebuilt.
  ///
  /// @param onDamage receives the reason if a part of the log cannot be applied
  public static List<ReplicaState> run(Disk disk, ItemStore copy, Consumer<IOException> onDamage)
      throws IOException {
    GroupRecovery recovery = GroupRecovery.of(copy);
    try {
      Log.replay(disk, LogOptions.DEFAULT, recovery);
    } catch (IOException e) {
      onDamage.accept(e);
    }
    List<GroupRecovery.RecoveredReplica> replicas;
    try {
      replicas = recovery.finish(0);
    } catch (IOException e) {
      onDamage.accept(e);
      replicas = GroupRecovery.of(copy).finish(0);
    }
    List<ReplicaState> states = new ArrayList<>();
    for (GroupRecovery.RecoveredReplica replica : replicas) {
      if (replica.state().hasItems()) {
        states.add(applyAccepted(replica, copy));
      } else if (!replica.state().isSplit() && hasSomeItems(replica.state(), copy)) {
        states.add(replica.state());
      }
    }
    return states;
  }

  private static ReplicaState applyAccepted(GroupRecovery.RecoveredReplica replica, ItemStore store)
      throws IOException {
    ReplicaState state = replica.state();
    try (Batch batch = store.batch()) {
      for (Entry entry : replica.recovered().accepted()) {
        if (entry.slot() != state.appliedSlot() + 1 || entry.value() instanceof Value.Split) {
          break;
        }
        state = ChosenEntry.apply(entry, state, store, batch, _ -> {});
      }
      store.writeBlocking(batch);
    }
    return state;
  }

  private static boolean hasSomeItems(ReplicaState state, ItemStore store) {
    StoredKeys.Range items = PartitionKeys.items(state.partition());
    try (Cursor cursor = store.scanOnce(items.from(), items.to())) {
      return cursor.next();
    } catch (IOException _) {
      return true;
    }
  }
}
