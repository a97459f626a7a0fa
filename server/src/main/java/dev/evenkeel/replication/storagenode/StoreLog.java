package dev.evenkeel.replication.storagenode;

import dev.evenkeel.engine.storage.PrecedingLog;
import dev.evenkeel.engine.wal.Log;
import java.util.concurrent.CompletableFuture;

/// A node's log, as its store sees it.
record StoreLog(Log log) implements PrecedingLog {
  @Override
  public long appended() {
    return log.appended();
  }

  @Override
  public long durable() {
    return log.durable();
  }

  @Override
  public CompletableFuture<Void> sync(long position) {
    return log.sync(position);
  }
}
