package dev.evenkeel.api.table;

import dev.evenkeel.environment.Environment;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

/// Draws the ids that the API gives tables and backups. Any thread.
public final class ResourceIds {
  private final RandomGenerator random;

  /// Guards `random`.
  private final ReentrantLock drawing = new ReentrantLock();

  ResourceIds(Environment environment) {
    this.random = environment.entropy().stream("table-ids");
  }

  String table() {
    // Version 4, variant 2: RFC 9562.
    long high = (next() & ~0xf000L) | 0x4000L;
    long low = (next() & ~(3L << 62)) | (2L << 62);
    return new UUID(high, low).toString();
  }

  /// Backups sort by when they were made, wall-clock milliseconds since 1970.
  public String backup(long createdMillis) {
    return String.format(Locale.ROOT, "%014d-%08x", createdMillis, (int) next());
  }

  private long next() {
    drawing.lock();
    try {
      return random.nextLong();
    } finally {
      drawing.unlock();
    }
  }
}
