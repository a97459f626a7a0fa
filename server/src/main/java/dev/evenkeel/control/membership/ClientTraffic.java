package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.admission.PartitionLimiter;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Detects whether the replicas of this process serve clients. It polls counters that the replicas
/// keep anyway, so it costs requests nothing. Canaries are not clients. Thread-safe.
public final class ClientTraffic {
  private static final long POLL_INTERVAL_NANOS = 100_000_000;

  /// The process is busy for this long after a poll has found new requests.
  private static final long BUSY_NANOS = 1_000_000_000;

  private final Clock clock;
  private final LocalNodes nodes;
  private final Catalogue catalogue;
  private final AtomicLong nextPollAt;
  private final AtomicLong lastTotal = new AtomicLong();
  private volatile long busyUntil;

  public ClientTraffic(Clock clock, LocalNodes nodes, Catalogue catalogue) {
    this.clock = clock;
    this.nodes = nodes;
    this.catalogue = catalogue;
    this.busyUntil = clock.monotonicNanos();
    this.nextPollAt = new AtomicLong(busyUntil);
  }

  /// May visit every replica, so do not call it on an event loop.
  public boolean isBusy() {
    long now = clock.monotonicNanos();
    long due = nextPollAt.get();
    if (now - due >= 0 && nextPollAt.compareAndSet(due, now + POLL_INTERVAL_NANOS)) {
      long total = nodes.replicas().stream().mapToLong(this::requests).sum();
      if (lastTotal.getAndSet(total) != total) {
        // Only jobs poll. After a long gap the requests may be old, so the next poll decides.
        busyUntil = now + (now - due > BUSY_NANOS ? 2 * POLL_INTERVAL_NANOS : BUSY_NANOS);
      }
    }
    return busyUntil - now > 0;
  }

  /// Returns a number that grows while the replica serves clients.
  private long requests(StorageReplica replica) {
    @Nullable Table table = catalogue.owner(replica.partition().table());
    if (table == null || table.isInternal()) {
      return 0;
    }
    // The entries of an index do not count, because they may be those of its backfill.
    boolean followsAnotherProcess = table.id() == replica.partition().table() && nodes.size() == 1;
    PartitionLimiter limiter = replica.limiter();
    return limiter.readDemand()
        + limiter.clientWriteDemand()
        + (followsAnotherProcess ? limiter.followerWrites() : 0);
  }
}
