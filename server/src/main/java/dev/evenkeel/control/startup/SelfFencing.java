package dev.evenkeel.control.startup;

import dev.evenkeel.engine.rpc.HandshakeRejection;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.LogThrottle;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Stops this node when rejected connections show that it must not run. That is the case if it runs
/// on an old copy of its directory, or if it has had no peer for a while and keeps being rejected.
///
/// A node that has other connections keeps running, because the rejecting peer is then the
/// misconfigured one. A rejection may also be temporary: peers remember a previous process with the
/// same node number until they detect that its connection is dead.
///
/// Another cluster never stops a node that has reached its own, and never by connecting to it.
final class SelfFencing {
  private static final System.Logger LOGGER = System.getLogger(SelfFencing.class.getName());

  /// Longer than it takes to detect that a silent node is gone.
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(8);

  private final Clock clock;
  private final Supplier<Collection<Long>> connected;
  private final BooleanSupplier isEstablished;
  private final Consumer<String> stop;
  private final LogThrottle logThrottle = new LogThrottle();
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by `lock`.
  private long rejectedSince = Long.MIN_VALUE;
  private long rejectedAt;

  /// Creates the check.
  ///
  /// @param connected supplies the currently connected peers
  /// @param isEstablished whether this is a storage node that has reached its cluster
  /// @param stop called with the reason if this node must not run
  SelfFencing(
      Clock clock,
      Supplier<Collection<Long>> connected,
      BooleanSupplier isEstablished,
      Consumer<String> stop) {
    this.isEstablished = isEstablished;
    this.clock = clock;
    this.connected = connected;
    this.stop = stop;
  }

  /// Handles a rejected connection. Thread-safe.
  void onRejected(HandshakeRejection rejection) {
    long now = clock.monotonicNanos();
    lock.lock();
    try {
      logOnce(rejection.message(), now);
      if (rejection.isOldCopy()
          || rejection.isBesideOldVersion()
          || (concernsThisNode(rejection) && isIsolated(now))) {
        stop.accept(rejection.message());
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean concernsThisNode(HandshakeRejection rejection) {
    return switch (rejection.reason()) {
      case OTHER_REGION, UNKNOWN_VERSION, OLD_VERSION ->
          rejection.byPeer() && !isEstablished.getAsBoolean();
      // The affiliation reports this to the node that was replaced.
      case REPLACED -> false;
      // The fault lies with the peer that this node rejects.
      case CLONED, STALE_START_COUNT -> rejection.byPeer();
      default -> rejection.byPeer() || !isEstablished.getAsBoolean();
    };
  }

  private boolean isIsolated(long now) {
    if (!connected.get().isEmpty()) {
      rejectedSince = Long.MIN_VALUE;
    } else if (rejectedSince == Long.MIN_VALUE || now - rejectedAt > GRACE_PERIOD.toNanos()) {
      // This is the first rejection, or the first in a while because the node was connected or
      // suspended in between.
      rejectedSince = now;
    }
    rejectedAt = now;
    return rejectedSince != Long.MIN_VALUE && now - rejectedSince > GRACE_PERIOD.toNanos();
  }

  private void logOnce(String message, long now) {
    if (logThrottle.isNew(message, now)) {
      LOGGER.log(
          System.Logger.Level.WARNING, "a connection between nodes was rejected: " + message);
    }
  }
}
