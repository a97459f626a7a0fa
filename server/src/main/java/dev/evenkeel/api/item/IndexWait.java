package dev.evenkeel.api.item;

import dev.evenkeel.model.GlobalIndex;
import dev.evenkeel.model.TableSchema;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Delays a read of a global index until the index reflects earlier writes.
@FunctionalInterface
public interface IndexWait {
  /// Called when a read arrives. Does not block.
  ///
  /// @return null if the index already has all committed writes; otherwise a future that completes
  ///     when it catches up or the wait times out
  @Nullable CompletableFuture<Void> behind(TableSchema table, GlobalIndex index);
}
