package dev.evenkeel.engine.rpc;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.ConnectionFailure.Kind;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Backoff;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Manages the single link to the node with a given number.
///
/// Either side may connect. The node with the lower number connects immediately and the other after
/// a grace period, so usually only one connection is made. If there are two, the later one replaces
/// the earlier.
///
/// While there is no link or the link is silent, tunnels through other nodes are tried as well
/// ([Tunnels]). While the link is a tunnel, direct attempts continue, and a successful one replaces
/// the tunnel.
///
/// @param <M> the message type
final class Peer<M> {
  private static final long RETRY_NANOS_MIN = 50_000_000;
  private static final long RETRY_NANOS_MAX = 2_000_000_000;
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofNanos(RETRY_NANOS_MIN), Duration.ofNanos(RETRY_NANOS_MAX));
  private static final long GRACE_NANOS = 500_000_000;

  /// How long a process must be silent before a later start of the same node may replace it. This
  /// is at least the lease duration, so any support granted to the silent process has lapsed even
  /// if it is still alive. A healthy link is never silent for this long; see [Link#PING_INTERVAL].
  public static final Duration SILENCE_MAX = Duration.ofSeconds(2);

  /// How long after a link ends only direct connections are attempted, before a tunnel is tried.
  private static final long TUNNEL_AFTER_NANOS = 1_000_000_000;

  /// A direct link that goes silent within this time counts as flapping. This is also the maximum
  /// delay before a flapping link is retried.
  private static final long FLAP_NANOS = 60_000_000_000L;

  private final NetworkMessenger<M> messenger;
  private final int node;
  private final RandomGenerator random;
  private final ReentrantLock lock = new ReentrantLock();

  /// The established link. This and all following fields are modified only with `lock` held.
  private volatile @Nullable Link<M> link;

  /// The outbound direct connection attempt in progress.
  private @Nullable Link<M> attempt;

  /// The outbound tunnel attempt in progress, and the timer for the next one.
  private @Nullable Link<M> tunnelAttempt;

  private Tasks.@Nullable Timer tunnelRetry;
  private int tunnelFailures;

  /// The node numbers of the relays already tried in this round.
  private final Set<Integer> triedRelays = new HashSet<>();

  /// How long to stay on a tunnel before retrying a direct link. Doubles while the direct link
  /// flaps.
  private long holdNanos;

  /// Whether this node should initiate connections to the peer.
  private volatile boolean wanted;

  private long linkedAtNanos;

  /// Since when and why there has been no direct link. Valid only while there is none.
  private long unreachableSinceNanos;

  private ConnectionFailure cause =
      new ConnectionFailure(Kind.NOT_ATTEMPTED, "no connection has been attempted yet");
  private boolean closed;
  private int failures;
  private Tasks.@Nullable Timer retry;

  Peer(NetworkMessenger<M> messenger, int node, RandomGenerator random) {
    this.messenger = messenger;
    this.node = node;
    this.random = random;
  }

  @Nullable Link<M> link() {
    return link;
  }

  /// Whether the peer is in the cluster's node list, as opposed to being a router.
  boolean isWanted() {
    return wanted;
  }

  /// Returns why a required direct link is missing, or null if it is up or not required.
  @Nullable UnreachablePeer unreachableStatus() {
    lock.lock();
    try {
      return wanted && direct() == null
          ? UnreachablePeer.of(
              node, unreachableSinceNanos, whyNotDirect(), messenger.environment().clock())
          : null;
    } finally {
      lock.unlock();
    }
  }

  private ConnectionFailure whyNotDirect() {
    @Nullable Link<M> tunnel = link;
    return tunnel == null
        ? cause
        : new ConnectionFailure(
            cause.kind(), cause.message() + "; traffic is relayed through node " + tunnel.relay());
  }

  private @Nullable Link<M> direct() {
    @Nullable Link<M> current = link;
    return current == null || current.isRelayed() ? null : current;
  }

  private long now() {
    return messenger.environment().clock().monotonicNanos();
  }

  /// Starts maintaining a link to the peer.
  void maintainLink() {
    lock.lock();
    try {
      wanted = true;
      unreachableSinceNanos = messenger.environment().clock().monotonicNanos();
      connectLater();
      tunnelLater(TUNNEL_AFTER_NANOS);
    } finally {
      lock.unlock();
    }
  }

  private void connectLater() {
    if (closed || !wanted || direct() != null || attempt != null || retry != null) {
      return;
    }
    long grace = messenger.node() < node ? 0 : GRACE_NANOS;
    long held = link == null ? 0 : Math.max(0, linkedAtNanos + holdNanos - now());
    long maxDelay = failures == 0 ? RETRY_NANOS_MIN / 10 : BACKOFF.delay(failures).toNanos();
    long delay = held + grace + maxDelay / 2 + random.nextLong(maxDelay / 2);
    retry = messenger.environment().tasks().after(Duration.ofNanos(delay), this::connect);
  }

  private void cancelRetry() {
    if (retry != null) {
      retry.cancel();
      retry = null;
    }
  }

  /// Called when the link has gone silent.
  void silent() {
    lock.lock();
    try {
      tunnelLater(0);
    } finally {
      lock.unlock();
    }
  }

  private boolean needsTunnel() {
    @Nullable Link<M> current = link;
    return !closed && tunnelAttempt == null && (current == null ? wanted : current.isSilent());
  }

  private void tunnelLater(long nanos) {
    if (needsTunnel() && tunnelRetry == null) {
      tunnelRetry = messenger.environment().tasks().after(Duration.ofNanos(nanos), this::tunnel);
    }
  }

  private void tunnel() {
    @Nullable Link<M> carrier;
    Link<M> next;
    lock.lock();
    try {
      tunnelRetry = null;
      carrier = needsTunnel() ? nextCarrier() : null;
      if (carrier == null) {
        tunnelLater(TUNNEL_AFTER_NANOS);
        return;
      }
      next = new Link<>(messenger, node, carrier.node());
      tunnelAttempt = next;
    } finally {
      lock.unlock();
    }
    messenger.tunnels().connect(next, node, carrier);
  }

  /// Picks relays in random order, each once before any is tried again; null if there is none.
  /// Routers come last, because they come and go.
  private @Nullable Link<M> nextCarrier() {
    List<Link<M>> all = messenger.carriers();
    if (all.stream().allMatch(each -> triedRelays.contains(each.node()))) {
      triedRelays.clear();
    }
    List<Link<M>> left = all.stream().filter(each -> !triedRelays.contains(each.node())).toList();
    if (left.isEmpty()) {
      return null;
    }
    List<Link<M>> listed = left.stream().filter(each -> messenger.isWanted(each.node())).toList();
    List<Link<M>> best = listed.isEmpty() ? left : listed;
    Link<M> carrier = best.get(random.nextInt(best.size()));
    triedRelays.add(carrier.node());
    return carrier;
  }

  private void connect() {
    Link<M> next;
    lock.lock();
    try {
      retry = null;
      if (closed || direct() != null || attempt != null) {
        return;
      }
      next = new Link<>(messenger, node);
      attempt = next;
    } finally {
      lock.unlock();
    }
    messenger.environment().network().connect(node, next);
  }

  /// The decision about a link whose hello passed the handshake checks.
  ///
  /// @param rejection why the link is rejected; null if it is accepted or redundant
  record Verdict(boolean accepted, @Nullable HandshakeRejection rejection) {
    static final Verdict ACCEPTED = new Verdict(true, null);
    static final Verdict REDUNDANT = new Verdict(false, null);
  }

  Verdict establish(Link<M> next, Hello theirs) {
    @Nullable Link<M> replaced;
    List<Link<M>> redundant;
    boolean retires;
    lock.lock();
    try {
      replaced = link;
      @Nullable HandshakeRejection rejection = evaluate(theirs, replaced);
      if (rejection != null) {
        return new Verdict(false, rejection);
      }
      boolean isSameProcess = theirs.sender().equals(messenger.latestStarts.get(node));
      if (losesRace(next) || (isSameProcess && isLateTunnel(next))) {
        return Verdict.REDUNDANT;
      }
      retires = isSameProcess && (next.isRelayed() || direct() == null);
      // A tunnel leaves the direct attempt running.
      redundant =
          Stream.of(tunnelAttempt, next.isRelayed() ? null : attempt)
              .filter(other -> other != null && !other.equals(next))
              .toList();
      install(next, theirs, replaced);
    } finally {
      lock.unlock();
    }
    if (replaced != null && retires) {
      replaced.retire();
    } else if (replaced != null) {
      replaced.end();
    }
    redundant.forEach(Link::end);
    if (next.hasEnded()) {
      // The link may have ended before it was installed.
      ended(next);
    }
    return Verdict.ACCEPTED;
  }

  /// Whether an inbound link raced with an outbound one that takes precedence because this node has
  /// the lower number.
  private boolean losesRace(Link<M> next) {
    if (messenger.node() > node || !next.isIncoming()) {
      return false;
    }
    @Nullable Link<M> current = link;
    @Nullable Link<M> ours = next.isRelayed() ? tunnelAttempt : attempt;
    boolean isJustEstablished =
        current != null
            && current.isRelayed() == next.isRelayed()
            && !current.isIncoming()
            && now() - linkedAtNanos < GRACE_NANOS / 2;
    return isJustEstablished || (ours != null && ours.isOpen());
  }

  /// Whether the link is a tunnel that was started before the current direct link was established.
  /// The direct link is too new to have been found silent.
  private boolean isLateTunnel(Link<M> next) {
    return next.isRelayed() && direct() != null && now() - linkedAtNanos < SILENCE_MAX.toNanos();
  }

  private @Nullable HandshakeRejection evaluate(Hello theirs, @Nullable Link<M> current) {
    boolean connected = current != null && !current.hasEnded();
    boolean responsive = current != null && current.hasReceivedWithin(SILENCE_MAX);
    Hello.@Nullable Sender known = messenger.latestStarts.get(node);
    return known == null
        ? null
        : Handshake.evaluateReconnect(theirs.sender(), known, connected, responsive);
  }

  private void install(Link<M> next, Hello theirs, @Nullable Link<M> replaced) {
    if (!next.isRelayed()) {
      attempt = null;
      failures = 0;
      cancelRetry();
    } else if (direct() != null) {
      leaveDirect();
    }
    tunnelAttempt = null;
    tunnelFailures = 0;
    triedRelays.clear();
    if (tunnelRetry != null) {
      tunnelRetry.cancel();
      tunnelRetry = null;
    }
    messenger.latestStarts.put(node, theirs.sender());
    if (replaced != null) {
      messenger.metrics().hit(RpcMetrics.CONNECTION_REPLACED);
      link = null;
      messenger.listener().disconnected(replaced.identity());
    }
    next.establish(theirs);
    link = next;
    linkedAtNanos = messenger.environment().clock().monotonicNanos();
    messenger.metrics().hit(RpcMetrics.CONNECTED);
    if (next.isRelayed()) {
      messenger.metrics().hit(RpcMetrics.CONNECTED_THROUGH_RELAY);
      connectLater();
    }
    messenger.listener().connected(theirs.identity());
  }

  /// Records that a tunnel is replacing the direct link.
  private void leaveDirect() {
    boolean flaps = now() - linkedAtNanos < FLAP_NANOS;
    holdNanos = flaps ? Math.clamp(2 * holdNanos, RETRY_NANOS_MAX, FLAP_NANOS) : 0;
    unreachableSinceNanos = now();
    cause =
        new ConnectionFailure(Kind.NO_RESPONSE, "the direct connection stopped delivering data");
  }

  /// Called when a link to this peer has ended.
  void ended(Link<M> endedLink) {
    lock.lock();
    try {
      if (endedLink.equals(link)) {
        link = null;
        if (endedLink.isRelayed()) {
          // The next direct attempt may have been delayed while the tunnel was up.
          cancelRetry();
        } else {
          unreachableSinceNanos = now();
          cause = new ConnectionFailure(Kind.LOST, "it closed the connection");
          recordFailure(endedLink);
        }
        messenger.metrics().hit(RpcMetrics.CONNECTION_LOST);
        messenger.listener().disconnected(endedLink.identity());
        connectLater();
        tunnelLater(endedLink.isRelayed() ? RETRY_NANOS_MIN : TUNNEL_AFTER_NANOS);
      } else if (endedLink.equals(tunnelAttempt)) {
        tunnelAttempt = null;
        tunnelLater(BACKOFF.delay(++tunnelFailures).toNanos());
      } else if (endedLink.equals(attempt)) {
        attempt = null;
        failures++;
        recordFailure(endedLink);
        connectLater();
      }
    } finally {
      lock.unlock();
    }
  }

  private void recordFailure(Link<M> endedLink) {
    @Nullable ConnectionFailure failure = endedLink.failure();
    if (failure != null) {
      cause = failure;
    }
  }

  void close() {
    List<Link<M>> links;
    lock.lock();
    try {
      closed = true;
      links = Stream.of(link, attempt, tunnelAttempt).filter(Objects::nonNull).toList();
      cancelRetry();
    } finally {
      lock.unlock();
    }
    links.forEach(Link::end);
  }
}
