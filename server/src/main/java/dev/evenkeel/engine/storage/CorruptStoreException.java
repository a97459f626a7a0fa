package dev.evenkeel.engine.storage;

import java.io.IOException;
import org.rocksdb.RocksDBException;

/// Thrown when the store's data on disk fails verification.
public final class CorruptStoreException extends IOException {
  private static final long serialVersionUID = 1;

  CorruptStoreException(String message, RocksDBException cause) {
    super(message, cause);
  }
}
