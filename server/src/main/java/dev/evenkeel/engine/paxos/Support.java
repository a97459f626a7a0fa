package dev.evenkeel.engine.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Tracks the support that this node and each peer grant each other. The leases of all groups
/// shared by two nodes are built on this support, so idle groups cost nothing.
///
/// Support is granted in epochs. While B supports A, B promises no other node's ballot in any group
/// whose latest promise is to A. Lapsed support is never revived in the same epoch; the next
/// heartbeat starts a new one. Epochs are unique across restarts because their high bits hold the
/// node's incarnation number.
///
/// Thread-safe.
public final class Support {
  /// The number of low bits of an epoch that count epochs within one incarnation.
  private static final int INCARNATION_SHIFT = 32;

  private final Options options;
  private final long incarnation;

  /// Responses to heartbeats sent before this time are ignored. They belong to a previous
  /// incarnation, whose clock may have differed, or predate a clock stall. This field and
  /// `lastSent` are guarded by `lock`.
  private long countsFrom;

  private long lastSent;

  /// Whether all held support has been invalidated and must be requested again immediately.
  private volatile boolean inDoubt;

  private final long mayPromiseFrom;
  private final boolean waits;
  private final PeerDisks disks = new PeerDisks(this);
  private final ReentrantLock lock = new ReentrantLock();

  /// Sorted by node identity. Guarded by `lock`. Peers are never removed.
  private final Map<Long, Peer> peers = new TreeMap<>();

  /// A request for support.
  ///
  /// @param sent the send time on the sender's monotonic clock
  /// @param incarnation the sender's incarnation
  public record Heartbeat(long sent, long incarnation) {}

  /// The response to a heartbeat, which grants support.
  ///
  /// @param sent copied from the heartbeat
  public record Supported(long sent, long epoch) {}

  /// Support that this node holds from a peer.
  ///
  /// @param expiresAt the expiry time on this node's clock
  record Held(long epoch, long expiresAt) {
    static final Held NONE = new Held(-1, Long.MIN_VALUE);

    Held endedAt(long now) {
      return new Held(epoch, now);
    }

    boolean isHeld(long now) {
      return epoch >= 0 && now - expiresAt < 0;
    }
  }

  /// The support state for one peer, in both directions.
  static final class Peer {
    private final long node;
    private volatile Held held = Held.NONE;
    private long epoch;
    private long expires;
    private boolean active;
    private long incarnation = -1;
    private ClockStallDetector stallDetector;

    /// The state observed by the last call to [Support#lapsed].
    private long polledEpoch;

    private boolean polledActive;

    private Peer(long node, Options options) {
      this.node = node;
      this.stallDetector = new ClockStallDetector(options);
    }

    long node() {
      return node;
    }

    Held held() {
      return held;
    }
  }

  /// @param incarnation the number of times this node's data directory has been started
  /// @param waits whether support granted by a previous incarnation may still be active
  public Support(Options options, long incarnation, boolean waits, long now) {
    this.options = options;
    this.incarnation = incarnation;
    this.waits = waits;
    this.countsFrom = now;
    this.lastSent = now;
    this.mayPromiseFrom = now + options.restartWaitNanos();
  }

  /// Returns the disk state that peers report with their heartbeats.
  public PeerDisks disks() {
    return disks;
  }

  /// Whether any support granted by a previous incarnation has expired (R1).
  public boolean mayPromise(long now) {
    return !waits || now - mayPromiseFrom >= 0;
  }

  public Heartbeat heartbeat(long now) {
    lock.lock();
    try {
      inDoubt = false;
      // Another thread may have sent a heartbeat with a later timestamp in the meantime.
      lastSent = Math.max(now, Math.max(lastSent, countsFrom));
      return new Heartbeat(lastSent, incarnation);
    } finally {
      lock.unlock();
    }
  }

  /// Invalidates all held support because the local clock may have stalled, so support that appears
  /// valid may have lapsed long ago. A peer's support counts again once it responds to a heartbeat
  /// sent after this call. The epoch stays the same if the support never lapsed.
  public void doubt() {
    lock.lock();
    try {
      doubtLocked();
    } finally {
      lock.unlock();
    }
  }

  private void doubtLocked() {
    inDoubt = true;
    countsFrom = lastSent + 1;
    long longAgo = lastSent - options.heldNanos();
    peers.values().forEach(peer -> peer.held = peer.held.endedAt(longAgo));
  }

  /// Whether heartbeats must be sent immediately to regain support.
  public boolean isInDoubt() {
    return inDoubt;
  }

  /// Handles a heartbeat by granting or renewing support for its sender.
  public Supported onHeartbeat(long from, Heartbeat heartbeat, long now) {
    lock.lock();
    try {
      Peer peer = locked(from);
      if (peer.incarnation != heartbeat.incarnation) {
        // The process that held the support is dead, and so are its leases. A delayed heartbeat
        // from an older incarnation gets no support.
        if (heartbeat.incarnation < peer.incarnation) {
          return new Supported(heartbeat.sent, -1);
        }
        peer.incarnation = heartbeat.incarnation;
        peer.active = false;
        peer.stallDetector = new ClockStallDetector(options);
      }
      if (peer.stallDetector.detectsStall(heartbeat.sent, now)) {
        doubtLocked();
      }
      if (!isActiveLocked(peer, now)) {
        peer.epoch++;
        peer.active = true;
      }
      peer.expires = now + options.lease().toNanos();
      return new Supported(heartbeat.sent, peer.epoch);
    } finally {
      lock.unlock();
    }
  }

  /// Records support granted by a peer.
  ///
  /// @return whether the epoch changed or the support resumed after a lapse. Groups led by this
  ///   node may have stopped sending to that peer in the meantime.
  public boolean received(long from, Supported supported, long now) {
    lock.lock();
    try {
      Peer peer = locked(from);
      Held before = peer.held;
      if (supported.epoch < 0 || supported.epoch < before.epoch || !countsLocked(supported)) {
        return false;
      }
      long until = supported.sent + options.heldNanos();
      boolean renewed = supported.epoch != before.epoch;
      boolean wasHeld = before.isHeld(now);
      if (renewed || until - before.expiresAt > 0) {
        peer.held = new Held(supported.epoch, until);
      }
      return renewed || (!wasHeld && peer.held.isHeld(now));
    } finally {
      lock.unlock();
    }
  }

  private boolean countsLocked(Supported supported) {
    return supported.sent - countsFrom >= 0 && supported.sent - lastSent <= 0;
  }

  /// Whether this node's support for `node` is still active in `epoch`. Once false, it stays false.
  boolean isActive(long node, long epoch, long now) {
    lock.lock();
    try {
      Peer peer = locked(node);
      return isActiveLocked(peer, now) && peer.epoch == epoch;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the current or most recent epoch of this node's support for `node`.
  long epochFor(long node) {
    lock.lock();
    try {
      return locked(node).epoch;
    } finally {
      lock.unlock();
    }
  }

  /// Withdraws support from a node that has released all its leases or is known to be dead.
  public void withdraw(long node) {
    lock.lock();
    try {
      locked(node).active = false;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the nodes for which this node's support has lapsed since the previous call, even if a
  /// new epoch has started since.
  public List<Long> lapsed(long now) {
    List<Long> lapsed = new ArrayList<>();
    lock.lock();
    try {
      peers.forEach((node, peer) -> {
        if (hasLapsedLocked(peer, now)) {
          lapsed.add(node);
        }
        peer.polledActive = peer.active;
        peer.polledEpoch = peer.epoch;
      });
    } finally {
      lock.unlock();
    }
    return lapsed;
  }

  /// Returns the nanoseconds until [#lapsed] will report a node, assuming no further heartbeats.
  /// Returns 0 if it would report one now, and [Long#MAX_VALUE] if no support is active.
  public long untilLapse(long now) {
    long until = Long.MAX_VALUE;
    lock.lock();
    try {
      for (Peer peer : peers.values()) {
        if (hasLapsedLocked(peer, now)) {
          return 0;
        }
        if (peer.active) {
          until = Math.min(until, peer.expires - now + 1);
        }
      }
    } finally {
      lock.unlock();
    }
    return until;
  }

  /// Whether [#lapsed] would report the node now.
  public boolean hasLapsed(long node, long now) {
    lock.lock();
    try {
      return hasLapsedLocked(locked(node), now);
    } finally {
      lock.unlock();
    }
  }

  private static boolean hasLapsedLocked(Peer peer, long now) {
    boolean active = isActiveLocked(peer, now);
    boolean epochChanged = peer.epoch != peer.polledEpoch;
    // If this process was paused, an epoch may have both started and lapsed since the last check.
    return peer.polledActive ? epochChanged || !active : epochChanged && !active;
  }

  /// Whether this node currently supports `node` in any epoch, that is, received its heartbeat
  /// within the last lease duration.
  public boolean isGiven(long node, long now) {
    lock.lock();
    try {
      return isActiveLocked(locked(node), now);
    } finally {
      lock.unlock();
    }
  }

  /// Whether `node` currently supports this node in any epoch.
  public boolean isHeld(long node, long now) {
    return peer(node).held.isHeld(now);
  }

  Peer peer(long node) {
    lock.lock();
    try {
      return locked(node);
    } finally {
      lock.unlock();
    }
  }

  private Peer locked(long node) {
    @Nullable Peer peer = peers.get(node);
    if (peer == null) {
      peer = new Peer(node, options);
      peer.epoch = incarnation << INCARNATION_SHIFT;
      peer.polledEpoch = peer.epoch;
      peers.put(node, peer);
    }
    return peer;
  }

  private static boolean isActiveLocked(Peer peer, long now) {
    if (peer.active && now - peer.expires > 0) {
      peer.active = false;
    }
    return peer.active;
  }
}
