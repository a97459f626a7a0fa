package dev.evenkeel.service.scrub;

import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.deletion.MarkStore;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The damage to one local node's files, and the means to repair it. Thread-safe.
public interface NodeRepair {
  /// Records damage that was found in the node's log or store.
  void onDamage(IOException found);

  /// Returns the worst damage that was found since the node was opened, or null.
  @Nullable IOException damage();

  /// Whether the cluster has enough other nodes to rebuild this one.
  boolean hasPeers();

  /// Has the node closed, repaired and opened again. Does not wait for that.
  void repair() throws IOException;

  /// Returns a description of a completed repair once, and otherwise null.
  @Nullable String takeRepair();

  /// Deletes the files that repairs and starts have set aside, once they are no longer needed. Must
  /// not be called concurrently.
  ///
  /// @param deletions creates the mechanism for the node's own marks
  /// @param isHealthy only the time for which the cluster is healthy counts, because a rescue may
  ///   need the files
  void deleteKeptFiles(Function<MarkStore, DeferredDeletion> deletions, BooleanSupplier isHealthy)
      throws IOException;
}
