package dev.evenkeel.node;

import dev.evenkeel.environment.Clock;
import dev.evenkeel.rpc.Refusal;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Stops this node when rejected connections show that it must not run. That is the case if it runs
/// on an old copy of its directory, or if it has had no peer for a while and keeps being rejected.
///
/// A node that has other connections keeps running, because the rejecting peer is then the
/// misconfigured one. A rejection may also be temporary: peers remember a previous process with the
/// same node number until they detect that its connection is dead.
final class Unwanted {
  private static final System.Logger LOGGER = System.getLogger(Unwanted.class.getName());

  /// Longer than it takes to detect that a silent node is gone.
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  private final Clock clock;
  private final Supplier<Collection<Long>> connected;
  private final Consumer<String> stop;
  private final Repetitions repetitions = new Repetitions();
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by `lock`.
  private long refusedSince = Long.MIN_VALUE;
  private long refusedAt;

  /// Creates the check.
  ///
  /// @param connected supplies the currently connected peers
  /// @param stop called with the reason if this node must not run
  Unwanted(Clock clock, Supplier<Collection<Long>> connected, Consumer<String> stop) {
    this.clock = clock;
    this.connected = connected;
    this.stop = stop;
  }

  /// Handles a rejected connection. Thread-safe.
  void refused(Refusal refusal) {
    boolean isOldCopy = refusal.reason() == Refusal.Reason.OLDER_LIFE && refusal.byPeer();
    long now = clock.monotonicNanos();
    lock.lock();
    try {
      say(refusal.sentence(), now);
      if (isOldCopy || isAlone(now)) {
        stop.accept(refusal.sentence());
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean isAlone(long now) {
    if (!connected.get().isEmpty()) {
      refusedSince = Long.MIN_VALUE;
    } else if (refusedSince == Long.MIN_VALUE || now - refusedAt > PATIENCE.toNanos()) {
      // This is the first rejection, or the first in a while because the node was connected or
      // suspended in between.
      refusedSince = now;
    }
    refusedAt = now;
    return refusedSince != Long.MIN_VALUE && now - refusedSince > PATIENCE.toNanos();
  }

  private void say(String sentence, long now) {
    if (repetitions.isNew(sentence, now)) {
      LOGGER.log(
          System.Logger.Level.WARNING, "a connection between nodes was rejected: " + sentence);
    }
  }
}
