package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.TableSchema;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Delays a read of a global index until the index reflects earlier writes.
@FunctionalInterface
public interface IndexWait {
  /// Called when a read arrives. Does not block.
  ///
  /// @return null if the index already has all committed writes; otherwise a future that completes
  ///   when it catches up or the wait times out
  @Nullable CompletableFuture<Void> whenCaughtUp(TableSchema table, GlobalIndex index);
}
