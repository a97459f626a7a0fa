package dev.evenkeel.rpc;

import dev.evenkeel.environment.ConnectionFailure;
import dev.evenkeel.environment.ConnectionFailure.Kind;
import dev.evenkeel.environment.Tasks;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node number, and the one link to who bears it.
///
/// Both sides may connect. The one with the lower number does so at once, the other after a grace,
/// so that mostly one connection is made; if there are two, the later takes the place of the
/// earlier.
///
/// While there is no link, or the link is silent, tunnels through other nodes are tried as well
/// ([Tunnels]). While the link is a tunnel, direct attempts continue, and a direct link replaces
/// it.
///
/// @param <M> the messages
final class Peer<M> {
  private static final long RETRY_NANOS_MIN = 50_000_000;
  private static final long RETRY_NANOS_MAX = 2_000_000_000;
  private static final long GRACE_NANOS = 500_000_000;
  private static final int DOUBLINGS_MAX = 6;

  /// A process that is silent for so long does not keep a later start of its node away any more.
  /// Not shorter than the support that nodes give to each other (a lease): what the silent one was
  /// given has lapsed by then, should it live. Links are never silent for so long: see
  /// [Link#PING_EVERY].
  public static final Duration SILENCE_MAX = Duration.ofSeconds(2);

  /// After a link has ended, direct attempts have this long before a tunnel is tried.
  private static final long TUNNEL_AFTER_NANOS = 1_000_000_000;

  /// A direct link that falls silent within this time counts as flapping. Also the longest that a
  /// flapping link stays unused.
  private static final long FLAP_NANOS = 60_000_000_000L;

  private final NetworkMessenger<M> messenger;
  private final int node;
  private final RandomGenerator random;
  private final ReentrantLock lock = new ReentrantLock();

  /// The established link. Changed with `lock` held, as is everything below.
  private volatile @Nullable Link<M> link;

  /// The direct link that is being made from here.
  private @Nullable Link<M> attempt;

  /// The tunnel that is being made from here, and the timer of the next one.
  private @Nullable Link<M> tunnelAttempt;

  private Tasks.@Nullable Timer tunnelRetry;
  private int tunnelFailures;

  /// The relays that were tried in this round, by number.
  private final Set<Integer> triedRelays = new HashSet<>();

  /// How long a tunnel stays before a direct link is tried again. Doubles while that one flaps.
  private long holdNanos;

  /// What is known of who bears the number.
  private @Nullable Hello known;

  /// Whether this node is to connect.
  private volatile boolean wanted;

  private long linkedAtNanos;

  /// Since when there is no direct link, and why not; meaningful while there is none.
  private long awaySinceNanos;

  private ConnectionFailure why =
      new ConnectionFailure(Kind.NOT_TRIED, "no connection was tried yet");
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

  /// Whether it is a node of the region's list, as opposed to a router.
  boolean isWanted() {
    return wanted;
  }

  /// That there should be a direct link and is none; else null.
  @Nullable Absence absence() {
    lock.lock();
    try {
      return wanted && direct() == null
          ? Absence.of(node, awaySinceNanos, whyNotDirect(), messenger.environment().clock())
          : null;
    } finally {
      lock.unlock();
    }
  }

  private ConnectionFailure whyNotDirect() {
    @Nullable Link<M> tunnel = link;
    return tunnel == null
        ? why
        : new ConnectionFailure(
            why.kind(), why.sentence() + "; traffic is relayed through node " + tunnel.relay());
  }

  private @Nullable Link<M> direct() {
    @Nullable Link<M> present = link;
    return present == null || present.isRelayed() ? null : present;
  }

  private long now() {
    return messenger.environment().clock().monotonicNanos();
  }

  /// From now on there is to be a link.
  void want() {
    lock.lock();
    try {
      wanted = true;
      awaySinceNanos = messenger.environment().clock().monotonicNanos();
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
    long grace = messenger.hello().node() < node ? 0 : GRACE_NANOS;
    long held = link == null ? 0 : Math.max(0, linkedAtNanos + holdNanos - now());
    long most = failures == 0 ? RETRY_NANOS_MIN / 10 : backoffNanos(failures);
    long delay = held + grace + most / 2 + random.nextLong(most / 2);
    retry = messenger.environment().tasks().after(Duration.ofNanos(delay), this::connect);
  }

  private static long backoffNanos(int failures) {
    return Math.min(RETRY_NANOS_MAX, RETRY_NANOS_MIN << Math.min(failures, DOUBLINGS_MAX));
  }

  private void cancelRetry() {
    if (retry != null) {
      retry.cancel();
      retry = null;
    }
  }

  /// Nothing arrives on the link.
  void silent() {
    lock.lock();
    try {
      tunnelLater(0);
    } finally {
      lock.unlock();
    }
  }

  private boolean needsTunnel() {
    @Nullable Link<M> present = link;
    return !closed && tunnelAttempt == null && (present == null ? wanted : present.isSilent());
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

  /// What becomes of a link whose hellos are in order.
  ///
  /// @param refusal why it is refused; null when it is taken, or not needed
  record Verdict(boolean taken, @Nullable Refusal refusal) {
    static final Verdict TAKEN = new Verdict(true, null);
    static final Verdict NEEDLESS = new Verdict(false, null);
  }

  Verdict establish(Link<M> next, Hello theirs) {
    @Nullable Link<M> replaced;
    List<Link<M>> needless;
    boolean retires;
    lock.lock();
    try {
      replaced = link;
      @Nullable Refusal refusal = judge(theirs, replaced);
      if (refusal != null) {
        return new Verdict(false, refusal);
      }
      boolean isSameProcess = theirs.equals(known);
      if (crosses(next) || (isSameProcess && isLateTunnel(next))) {
        return Verdict.NEEDLESS;
      }
      retires = isSameProcess && (next.isRelayed() || direct() == null);
      // A tunnel leaves the direct attempt running.
      needless =
          Stream.of(tunnelAttempt, next.isRelayed() ? null : attempt)
              .filter(other -> other != null && !other.equals(next))
              .toList();
      take(next, theirs, replaced);
    } finally {
      lock.unlock();
    }
    if (replaced != null && retires) {
      replaced.retire();
    } else if (replaced != null) {
      replaced.end();
    }
    needless.forEach(Link::end);
    if (next.hasEnded()) {
      // It may have ended before it had its place here.
      ended(next);
    }
    return Verdict.TAKEN;
  }

  /// Whether it crosses a link that was made from here, and the lower number is ours.
  private boolean crosses(Link<M> next) {
    if (messenger.hello().node() > node || !next.isIncoming()) {
      return false;
    }
    @Nullable Link<M> present = link;
    @Nullable Link<M> ours = next.isRelayed() ? tunnelAttempt : attempt;
    boolean isJustMade =
        present != null
            && present.isRelayed() == next.isRelayed()
            && !present.isIncoming()
            && now() - linkedAtNanos < GRACE_NANOS / 2;
    return isJustMade || (ours != null && ours.isOpen());
  }

  /// Whether it is a tunnel that was begun before the present direct link was established: that one
  /// is too new to have been found silent.
  private boolean isLateTunnel(Link<M> next) {
    return next.isRelayed() && direct() != null && now() - linkedAtNanos < SILENCE_MAX.toNanos();
  }

  private @Nullable Refusal judge(Hello theirs, @Nullable Link<M> present) {
    boolean connected = present != null && !present.hasEnded();
    boolean heard = present != null && present.isHeardWithin(SILENCE_MAX);
    return known == null ? null : Handshake.judgeAgain(theirs, known, connected, heard);
  }

  private void take(Link<M> next, Hello theirs, @Nullable Link<M> replaced) {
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
    known = theirs;
    if (replaced != null) {
      messenger.meter().hit(RpcMeter.CONNECTION_REPLACED);
      link = null;
      messenger.listener().disconnected(replaced.identity());
    }
    next.establish(theirs);
    link = next;
    linkedAtNanos = messenger.environment().clock().monotonicNanos();
    messenger.meter().hit(RpcMeter.CONNECTED);
    if (next.isRelayed()) {
      messenger.meter().hit(RpcMeter.CONNECTED_THROUGH_RELAY);
      connectLater();
    }
    messenger.listener().connected(theirs.identity());
  }

  /// A tunnel replaces the direct link.
  private void leaveDirect() {
    boolean flaps = now() - linkedAtNanos < FLAP_NANOS;
    holdNanos = flaps ? Math.clamp(2 * holdNanos, RETRY_NANOS_MAX, FLAP_NANOS) : 0;
    awaySinceNanos = now();
    why = new ConnectionFailure(Kind.NO_ANSWER, "the direct connection stopped delivering data");
  }

  /// A link to this node has ended.
  void ended(Link<M> gone) {
    lock.lock();
    try {
      if (gone.equals(link)) {
        link = null;
        if (gone.isRelayed()) {
          // The next direct attempt may have been put off for the sake of the tunnel.
          cancelRetry();
        } else {
          awaySinceNanos = now();
          why = new ConnectionFailure(Kind.LOST, "it closed the connection");
          learn(gone);
        }
        messenger.meter().hit(RpcMeter.CONNECTION_LOST);
        messenger.listener().disconnected(gone.identity());
        connectLater();
        tunnelLater(gone.isRelayed() ? RETRY_NANOS_MIN : TUNNEL_AFTER_NANOS);
      } else if (gone.equals(tunnelAttempt)) {
        tunnelAttempt = null;
        tunnelLater(backoffNanos(++tunnelFailures));
      } else if (gone.equals(attempt)) {
        attempt = null;
        failures++;
        learn(gone);
        connectLater();
      }
    } finally {
      lock.unlock();
    }
  }

  private void learn(Link<M> gone) {
    @Nullable ConnectionFailure failure = gone.failure();
    if (failure != null) {
      why = failure;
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
