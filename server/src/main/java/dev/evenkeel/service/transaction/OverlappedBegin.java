package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.function.BooleanSupplier;

/// Decides when a transaction may take its locks while its ledger entry is still being written,
/// which saves one round trip of four. Thread-safe.
///
/// Recovery releases a lock that has no entry. If the entry arrived afterwards, the coordinator
/// would commit a transaction that has lost a lock. Commit times order the two events, whatever the
/// clocks show. Recovery first moves the ledger's commit time beyond the lock's [#deadline], and
/// then reads the entry again. The coordinator commits only if its entry was written by that
/// deadline.
final class OverlappedBegin {
  /// Covers a slow write and the offset between two clocks. It is shorter than
  /// [TransactionRecovery#AGE_MAX], so recovery does not move the ledger's time into the future.
  private static final long WINDOW_MICROS = 1_000_000;

  /// A ledger that is late or unavailable is likely to stay so, and each attempt holds locks in
  /// vain.
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final Clock clock;
  private final BooleanSupplier isFinalized;

  /// When the latest pause ends, on the monotonic clock.
  private volatile long resumeNanos;

  /// @param isFinalized whether no node can run a release whose recovery ignores the deadline
  OverlappedBegin(Clock clock, BooleanSupplier isFinalized) {
    this.clock = clock;
    this.isFinalized = isFinalized;
    this.resumeNanos = clock.monotonicNanos();
  }

  /// Returns the latest commit time of an entry that may commit a lock. Times are in epoch
  /// microseconds.
  static long deadline(long lockMicros) {
    return lockMicros + WINDOW_MICROS;
  }

  /// Whether an entry was written by the deadline of every lock.
  static boolean isInTime(long entryMicros, Collection<WriteOutcome> prepared) {
    for (WriteOutcome outcome : prepared) {
      if (outcome instanceof WriteOutcome.Transacted(long lockMicros, _)
          && entryMicros > deadline(lockMicros)) {
        return false;
      }
    }
    return true;
  }

  boolean isAllowed() {
    return clock.monotonicNanos() - resumeNanos >= 0 && isFinalized.getAsBoolean();
  }

  void pause() {
    resumeNanos = clock.monotonicNanos() + PAUSE.toNanos();
  }
}
