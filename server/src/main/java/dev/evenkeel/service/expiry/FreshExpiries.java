package dev.evenkeel.service.expiry;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.replication.partition.Command;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// Remembers what was written to a developer's server while its trusted time lags.
///
/// A laptop is off every night, so its trusted time is hours behind in the morning. An item that a
/// test writes then must still expire on time. The test computes the expiry from the same wall
/// clock, so that clock is right for the items and tables that were created since its last step.
/// Whatever is not remembered here only expires later.
///
/// If a client has another clock, the server's may be the wrong one. Only an expiry that is close
/// to the wall clock's time then shows that it was computed from that clock.
///
/// [#onWrites] is thread-safe. Only the sweeper calls the other methods.
final class FreshExpiries {
  private static final long BYTES_MAX = 4 << 20;

  /// The heap that an entry takes besides its key.
  private static final int ENTRY_BYTES = 64;

  private final BooleanSupplier isForDevelopment;
  private final BooleanSupplier isDisputed;

  /// The stored keys of the expiry entries.
  private final NavigableSet<byte[]> entries = new ConcurrentSkipListSet<>(Arrays::compareUnsigned);

  private final AtomicLong bytes = new AtomicLong();
  private volatile boolean isActive;
  private volatile long wallSecond;
  private long sinceMicros;

  /// @param isDisputed see [TrustedTime#isDisputed]
  FreshExpiries(BooleanSupplier isForDevelopment, BooleanSupplier isDisputed) {
    this.isDisputed = isDisputed;
    this.isForDevelopment = isForDevelopment;
  }

  /// Must precede each use of a new reading of the wall clock.
  void follow(TrustedTime.Reading time) {
    wallSecond = TimeUnit.MICROSECONDS.toSeconds(time.wallMicros());
    isActive = time.lag().isPositive() && isForDevelopment.getAsBoolean();
    if (!isActive || time.steadySinceMicros() != sinceMicros) {
      entries.forEach(this::remove);
      sinceMicros = time.steadySinceMicros();
    }
  }

  /// A backfill also creates entries, but for items that may be old.
  void onWrites(List<Command.Mutation> mutations) {
    if (!isActive
        || mutations.stream().anyMatch(each -> is(StoredKeys.Kind.EXPIRY_BACKFILL, each))) {
      return;
    }
    for (Command.Mutation mutation : mutations) {
      if (is(StoredKeys.Kind.EXPIRY_ENTRY, mutation)) {
        switch (mutation) {
          case Command.Mutation.Put(var key, _) -> add(key);
          case Command.Mutation.Delete(var key) -> remove(key);
          default -> {}
        }
      }
    }
  }

  private static boolean is(StoredKeys.Kind kind, Command.Mutation mutation) {
    return switch (mutation) {
      case Command.Mutation.Put(var key, _) -> StoredKeys.isOf(kind, key);
      case Command.Mutation.Delete(var key) -> StoredKeys.isOf(kind, key);
      default -> false;
    };
  }

  private void add(byte[] entry) {
    boolean isByWallClock =
        !isDisputed.getAsBoolean()
            || Math.abs(StoredKeys.expirySecond(entry) - wallSecond)
                <= TrustedTime.TOLERANCE.toSeconds();
    if (isByWallClock && bytes.get() < BYTES_MAX && entries.add(entry)) {
      bytes.addAndGet(entry.length + ENTRY_BYTES);
    }
  }

  private void remove(byte[] entry) {
    if (entries.remove(entry)) {
      bytes.addAndGet(-entry.length - ENTRY_BYTES);
    }
  }

  /// Whether all items of a table expire by the wall clock.
  boolean covers(Table table, TrustedTime.Reading time) {
    long created = table.identity().createdMillis();
    return isActive
        && !isDisputed.getAsBoolean()
        && TimeUnit.MICROSECONDS.toMillis(sinceMicros) <= created
        && created <= TimeUnit.MICROSECONDS.toMillis(time.wallMicros());
  }

  /// Returns a partition's entries for the times up to an epoch second.
  List<byte[]> due(long group, long second) {
    StoredKeys.Range range = StoredKeys.expiryEntries(group, 0, second + 1);
    return new ArrayList<>(entries.subSet(range.from(), range.to()));
  }
}
