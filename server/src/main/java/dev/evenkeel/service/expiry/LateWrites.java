package dev.evenkeel.service.expiry;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.replication.partition.Command;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Notices that an item was written after its own expiry time.
///
/// Tests write such items to check that their code ignores them. `ttl-delay` counts from an item's
/// expiry, so it would not keep an item that expired an hour ago. On a test server, all deletions
/// therefore also wait for that delay after the latest such write. Thread-safe.
final class LateWrites {
  private final Clock clock;
  private volatile long wallSecond;

  /// On the monotonic clock; null until the first late write.
  private volatile @Nullable Long latestNanos;

  LateWrites(Clock clock) {
    this.clock = clock;
  }

  void follow(TrustedTime.Reading time) {
    wallSecond = TimeUnit.MICROSECONDS.toSeconds(time.wallMicros());
  }

  void onWrites(List<Command.Mutation> mutations) {
    for (Command.Mutation mutation : mutations) {
      if (mutation instanceof Command.Mutation.Put(var key, _)
          && StoredKeys.isOf(StoredKeys.Kind.EXPIRY_ENTRY, key)
          && StoredKeys.expirySecond(key) < wallSecond) {
        latestNanos = clock.monotonicNanos();
      }
    }
  }

  boolean isWithin(Duration delay) {
    @Nullable Long latest = latestNanos;
    return latest != null && clock.monotonicNanos() - latest < delay.toNanos();
  }
}
