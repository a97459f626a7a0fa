package dev.evenkeel.service.scrub;

import java.io.IOException;
import java.util.function.BooleanSupplier;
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

  /// Deletes all but the latest files that repairs have kept.
  ///
  /// @param isHealthy asked before a quarantined copy is deleted, which a recovery could need
  void deleteOldEvidence(BooleanSupplier isHealthy) throws IOException;
}
