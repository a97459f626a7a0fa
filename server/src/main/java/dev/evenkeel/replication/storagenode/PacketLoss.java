package dev.evenkeel.replication.storagenode;

import dev.evenkeel.platform.environment.Network.PacketCounts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/// Detects packet loss in this node's network from the retransmissions on its connections.
///
/// Latency would be a worse signal, because an overloaded process is slow too. Both ends of a lossy
/// link retransmit, so a node attributes the loss to itself only if most of its links to other
/// storage nodes are lossy, and at least two. The result affects only leader placement, not safety.
/// Thread-safe.
final class PacketLoss {
  private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();

  /// A link is lossy if at least this many packets, and this share of all packets, were
  /// retransmitted within the window. Healthy connections also retransmit occasionally, when an
  /// acknowledgment is late.
  private static final int RETRANSMITTED_MIN = 5;

  private static final double SHARE_MIN = 0.03;

  /// Loss below this fraction of the worst link's loss is assumed to have a different cause.
  private static final double OF_WORST_MIN = 0.2;

  /// A link stays lossy for this long, so that leadership does not move back and forth.
  private static final long HOLD_NANOS = Duration.ofSeconds(20).toNanos();

  private static final int LOSSY_LINKS_MIN = 2;

  private final ReentrantLock lock = new ReentrantLock();

  /// The history of each link, by peer ID. Guarded by `lock`.
  private final Map<Long, History> links = new TreeMap<>();

  private record Sample(long at, PacketCounts counts) {}

  /// The samples of one link within the window, oldest first; never empty. Times are monotonic.
  private static final class History {
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long lossyUntil;

    /// The highest share of retransmitted packets since the link became lossy.
    private double peak;

    History(long now) {
      lossyUntil = now;
    }

    void add(PacketCounts counts, long now) {
      if (!samples.isEmpty() && counts.sent() < samples.getLast().counts.sent()) {
        // A new connection counts from zero.
        samples.clear();
      }
      samples.addLast(new Sample(now, counts));
      while (now - samples.getFirst().at > WINDOW_NANOS) {
        samples.removeFirst();
      }
      PacketCounts first = samples.getFirst().counts;
      long retransmitted = counts.retransmitted() - first.retransmitted();
      double share = (double) retransmitted / Math.max(1, counts.sent() - first.sent());
      if (retransmitted >= RETRANSMITTED_MIN && share >= SHARE_MIN) {
        peak = Math.max(share, loss(now));
        lossyUntil = now + HOLD_NANOS;
      }
    }

    /// Returns the peak loss rate, or 0 if the link is not lossy.
    double loss(long now) {
      return lossyUntil - now > 0 ? peak : 0;
    }
  }

  /// Records the counts of the connection to a storage node that has just responded.
  void record(long peer, PacketCounts counts, long now) {
    lock.lock();
    try {
      links.computeIfAbsent(peer, _ -> new History(now)).add(counts, now);
    } finally {
      lock.unlock();
    }
  }

  /// Whether this node, rather than one of its peers, is losing packets.
  boolean isLossy(long now) {
    lock.lock();
    try {
      links.values().removeIf(link -> now - link.samples.getLast().at > HOLD_NANOS);
      double worst = links.values().stream().mapToDouble(link -> link.loss(now)).max().orElse(0);
      long lossy =
          links.values().stream().filter(link -> link.loss(now) > OF_WORST_MIN * worst).count();
      return lossy >= LOSSY_LINKS_MIN && 2 * lossy > links.size();
    } finally {
      lock.unlock();
    }
  }
}
