package dev.evenkeel.engine.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Thrown when the store's data on disk fails verification.
public final class CorruptStoreException extends IOException {
  private static final long serialVersionUID = 1;

  /// How much of the store is affected.
  enum Scope {
    /// The keys of some blocks cannot be read.
    BLOCKS,
    /// A compaction has met a damaged block, so all writes fail too.
    WRITES,
    /// The store cannot be salvaged.
    METADATA
  }

  private final Scope scope;

  CorruptStoreException(String message, Scope scope, @Nullable Exception cause) {
    super(message, cause);
    this.scope = scope;
  }

  /// Whether the store rejects all writes until it is salvaged.
  public boolean stopsWrites() {
    return scope == Scope.WRITES;
  }

  /// Whether the store cannot be salvaged.
  public boolean isMetadata() {
    return scope == Scope.METADATA;
  }
}
