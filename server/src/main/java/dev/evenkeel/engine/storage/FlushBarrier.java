package dev.evenkeel.engine.storage;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.TableFileCreationBriefInfo;
import org.rocksdb.TableFileCreationReason;

/// Delays each of RocksDB's flushes until the [PrecedingLog] has the entries in its memtables.
final class FlushBarrier extends AbstractEventListener {
  /// A stuck log must not stop the store too. Recovery copes with a store that is ahead.
  private static final long WAIT_SECONDS_MAX = 10;

  private volatile @Nullable PrecedingLog log;

  FlushBarrier() {
    super(EnabledEventCallback.ON_TABLE_FILE_CREATION_STARTED);
  }

  void follow(PrecedingLog next) {
    log = next;
  }

  /// RocksDB calls this after it has selected the memtables, and holds no lock.
  @Override
  public void onTableFileCreationStarted(TableFileCreationBriefInfo file) {
    @Nullable PrecedingLog current = log;
    if (current == null || file.getReason() != TableFileCreationReason.FLUSH) {
      return;
    }
    try {
      current.sync(current.appended()).get(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException _) {
      // The log reports its own trouble.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
