package dev.evenkeel.control.recovery;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.replica.StoppedReplicas;
import dev.evenkeel.service.archive.ArchivedCopies;
import dev.evenkeel.service.archive.ScratchStore;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the steps of a recovery share.
///
/// @param archive null if the archive is not used
/// @param store the new store
/// @param builds whether the store receives this node's items, which a plan alone does not need
/// @param notes the sentences that the plan shows after its table
record Workspace(
    Survivors survivors,
    @Nullable ArchivedCopies archive,
    ScratchStore.Opener scratch,
    ItemStore store,
    boolean builds,
    List<String> notes) {
  boolean isMember(List<Integer> members) {
    return builds && members.contains(survivors.self);
  }

  /// Deletes a group from the new store. Blocks.
  void discard(SalvagedGroup group) throws IOException {
    Pairs.clear(store, StoppedReplicas.ranges(group.state()));
    Pairs.delete(store, StoredKeys.replicaState(group.group()));
  }
}
