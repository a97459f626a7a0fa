package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.Backup;
import dev.evenkeel.platform.environment.Environment;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

/// Generates random IDs for tables and backups. Thread-safe.
public final class ResourceIds {
  private final RandomGenerator random;

  /// Guards `random`.
  private final ReentrantLock lock = new ReentrantLock();

  ResourceIds(Environment environment) {
    this.random = environment.entropy().stream("table-ids");
  }

  public String table() {
    // Version 4, variant 2: RFC 9562.
    long high = (next() & ~0xf000L) | 0x4000L;
    long low = (next() & ~(3L << 62)) | (2L << 62);
    return new UUID(high, low).toString();
  }

  /// See [Backup#newId].
  public String backup(long createdMillis) {
    return Backup.newId(createdMillis, next());
  }

  public long next() {
    lock.lock();
    try {
      return random.nextLong();
    } finally {
      lock.unlock();
    }
  }
}
