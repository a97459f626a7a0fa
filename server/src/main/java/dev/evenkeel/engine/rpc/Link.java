package dev.evenkeel.engine.rpc;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.ConnectionFailure.Kind;
import dev.evenkeel.platform.environment.Network;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A session with another node. Exchanges hellos on its first connection, and then carries messages
/// on its [Lanes].
///
/// ```
/// opened ──▶ handshake ──hello accepted──▶ established ──▶ ended
///                └──── rejected, timed out, broken ──────────▲
/// ```
///
/// @param <M> the message type
final class Link<M> implements Network.ConnectionListener {
  static final Duration HANDSHAKE_MAX = Duration.ofSeconds(3);
  static final Duration PING_INTERVAL = Duration.ofSeconds(1);

  /// The number of consecutive pings that may be missed before the link is closed.
  private static final int MISSED_PINGS_MAX = 4;

  /// The number of missed pings after which the link counts as silent and a tunnel is tried.
  private static final int MISSED_PINGS_SILENT = 2;

  /// How long a link that was replaced waits for outstanding responses.
  private static final Duration RETIRED_FOR = Duration.ofSeconds(5);

  /// How long the other lanes may deliver their last frames after one has closed.
  private static final Duration CLOSING_MAX = Duration.ofMillis(200);

  /// The value of `relay` for a direct link.
  static final int DIRECT = -1;

  private final NetworkMessenger<M> messenger;

  /// The number of the node through which the link runs, or [#DIRECT].
  private final int relay;

  /// The node that this side dialed, or [Handshake#ANY_NODE] for an inbound link.
  private final int expected;

  private final Lanes<M> lanes;
  private final Lane<M> control;

  /// Receives the events of the connection if it has become a lane of another link.
  private Network.@Nullable ConnectionListener joined;

  /// The peer's hello. Set when the link is established.
  private volatile @Nullable Hello theirs;

  /// Whether the hello that this side sent had a cluster ID.
  private volatile boolean sentClusterId;

  private volatile boolean ended;

  /// Why the link ended, if known.
  private volatile @Nullable ConnectionFailure failure;

  /// When the last frame arrived.
  private volatile long receivedAtNanos;

  /// See [#retire].
  private volatile boolean retired;

  Link(NetworkMessenger<M> messenger, int expected) {
    this(messenger, expected, DIRECT);
  }

  Link(NetworkMessenger<M> messenger, int expected, int relay) {
    this.messenger = messenger;
    this.relay = relay;
    this.expected = expected;
    this.lanes = new Lanes<>(messenger, this);
    this.control = lanes.control();
    messenger.environment().tasks().after(HANDSHAKE_MAX, this::endSlowHandshake);
  }

  private void endSlowHandshake() {
    if (theirs == null && !ended) {
      messenger.metrics().hit(RpcMetrics.HANDSHAKE_SLOW);
      end(
          Kind.NO_RESPONSE,
          "it accepts connections but does not respond; its process may be paused");
    }
  }

  /// Returns the peer's node number once the link is established, and the expected number before
  /// that.
  int node() {
    Hello hello = theirs;
    return hello == null ? expected : hello.node();
  }

  /// Returns the peer's identity. The link must be established.
  long identity() {
    Hello hello = theirs;
    if (hello == null) {
      throw new IllegalStateException("no hello yet");
    }
    return hello.identity();
  }

  /// Returns the peer's hello, or null if the link is not established yet.
  @Nullable Hello hello() {
    return theirs;
  }

  boolean sentClusterId() {
    return sentClusterId;
  }

  /// Whether the peer initiated the connection.
  boolean isIncoming() {
    return expected == Handshake.ANY_NODE;
  }

  boolean isRelayed() {
    return relay != DIRECT;
  }

  Lanes<M> lanes() {
    return lanes;
  }

  int relay() {
    return relay;
  }

  /// Whether nothing has arrived for two ping intervals.
  boolean isSilent() {
    return control.hasMissed(MISSED_PINGS_SILENT);
  }

  /// Whether tunnels may run over this link.
  boolean mayCarry() {
    return theirs != null && !isRelayed() && !ended && !isSilent();
  }

  boolean isOpen() {
    return control.connection() != null && !ended;
  }

  boolean isRetired() {
    return retired;
  }

  boolean hasEnded() {
    return ended;
  }

  /// Whether a frame arrived within the given time. Valid only after the first frame.
  boolean hasReceivedWithin(Duration time) {
    return messenger.environment().clock().monotonicNanos() - receivedAtNanos < time.toNanos();
  }

  @Override
  public void opened(Network.Connection opened) {
    control.onOpened(opened);
    if (!ended && !isIncoming()) {
      sendHello(expected < Handshake.FIRST_SEED ? expected : 0);
    }
  }

  private void sendHello(int target) {
    Hello ours = messenger.hello(target);
    sentClusterId = ours.cluster().hasId();
    MessageOutput out = Frame.begin();
    ours.encode(out);
    sendFrame(Frame.seal(out, Frame.Kind.HELLO, 0));
  }

  @Override
  public void frame(ByteBuffer bytes) {
    if (joined != null) {
      joined.frame(bytes);
    } else if (!ended) {
      receivedAtNanos = messenger.environment().clock().monotonicNanos();
      try {
        dispatch(control.parse(bytes));
      } catch (IOException e) {
        onCorruptFrame();
      }
    }
  }

  void onCorruptFrame() {
    messenger.metrics().hit(RpcMetrics.CORRUPT_FRAME);
    end();
  }

  private void dispatch(Frame frame) throws IOException {
    Hello peer = theirs;
    if (frame.kind() == Frame.Kind.REJECTION) {
      onRejected(Handshake.decode(new MessageInput(frame.body())));
    } else if (peer != null) {
      dispatchFrom(peer.identity(), frame);
    } else if (frame.kind() == Frame.Kind.HELLO) {
      onHello(Hello.decode(new MessageInput(frame.body())));
    } else if (frame.kind() == Frame.Kind.JOIN && isIncoming() && !isRelayed()) {
      onJoin(LaneOffer.Join.decode(frame));
    } else {
      throw new IOException("frame received before the hello");
    }
  }

  private Network.Connection connection() {
    Network.Connection current = control.connection();
    if (current == null) {
      throw new IllegalStateException("frame received before the connection was opened");
    }
    return current;
  }

  /// Passes the connection to the link that it asks to join. This link is then never established.
  private void onJoin(LaneOffer.Join join) {
    @Nullable Link<M> target = messenger.linkTo(join.node());
    if (target != null && connection().mayBe(join.node())) {
      joined = target.lanes.onJoin(join, connection());
    }
    if (joined == null) {
      end();
    } else {
      ended = true;
    }
  }

  private void onHello(Hello hello) {
    Network.Connection current = connection();
    @Nullable HandshakeRejection rejection = messenger.evaluate(hello, expected, current);
    Peer.Verdict verdict =
        rejection == null ? messenger.establish(this, hello) : new Peer.Verdict(false, rejection);
    if (verdict.rejection() != null) {
      reject(verdict.rejection());
    } else if (!verdict.accepted()) {
      end();
    }
  }

  private void reject(HandshakeRejection rejection) {
    MessageOutput out = Frame.begin();
    Handshake.encode(rejection, out);
    sendFrame(Frame.seal(out, Frame.Kind.REJECTION, 0));
    onRejected(rejection);
  }

  private void onRejected(HandshakeRejection rejection) {
    messenger.onRejected(rejection);
    end(Kind.HANDSHAKE_REJECTED, rejection.message());
  }

  /// Completes the handshake after the peer's hello is accepted. Our hello always precedes any
  /// other frame.
  void establish(Hello hello) {
    if (isIncoming()) {
      sendHello(hello.node());
    }
    theirs = hello;
    pingLater();
  }

  /// Invites the peer to open further connections, if this side accepted the first.
  void offerLanes() {
    if (theirs != null && isIncoming() && !isRelayed()) {
      lanes.offer(messenger.newOffer());
    }
  }

  private void dispatchFrom(long from, Frame frame) throws IOException {
    switch (frame.kind()) {
      case RELAY -> relayFrame(frame);
      case OFFER -> onOffer(LaneOffer.decode(frame));
      default -> control.dispatch(from, frame);
    }
  }

  private void relayFrame(Frame frame) throws IOException {
    if (isRelayed()) {
      throw new IOException("nested tunnels are not allowed");
    }
    messenger.tunnels().receive(this, RelayFrame.decode(frame));
  }

  private void onOffer(LaneOffer offer) throws IOException {
    if (isIncoming() || isRelayed()) {
      throw new IOException("lanes were offered to the wrong side");
    }
    if (!retired) {
      lanes.onOffer(offer);
    }
  }

  /// Another link to the same process has replaced this one. Calls in flight still get their
  /// responses. Messages that arrive from now on are dropped and requests are rejected as not sent,
  /// so nothing overtakes the new link.
  void retire() {
    retired = true;
    // The peer no longer relays over this link, so calls in its tunnels would only time out.
    messenger.tunnels().carrierEnded(this);
    messenger.environment().tasks().after(RETIRED_FOR, this::end);
  }

  boolean sendFrame(ByteBuffer frame) {
    return control.sendFrame(frame);
  }

  private void pingLater() {
    messenger.environment().tasks().after(PING_INTERVAL, this::ping);
  }

  /// Pings on every lane and checks for missed pings. Both sides ping periodically, so prolonged
  /// silence means that the peer is unreachable.
  private void ping() {
    if (ended) {
      return;
    }
    int missed = 0;
    for (Lane<M> lane : lanes.all()) {
      missed = Math.max(missed, lane.ping());
    }
    if (missed > MISSED_PINGS_MAX) {
      messenger.metrics().hit(RpcMetrics.PEER_SILENT);
      end(Kind.NO_RESPONSE, "no data received for 5 s; its process may be paused");
    } else {
      lanes.repeatOffer();
      pingLater();
      if (isSilent()) {
        messenger.silent(this);
      }
    }
  }

  @Override
  public void closed(@Nullable IOException reason) {
    if (joined != null) {
      joined.closed(reason);
    } else {
      onClosed(control, reason);
    }
  }

  /// Ends the link. A peer that shuts down closes its lanes in any order, so this first waits
  /// briefly for the others.
  void onClosed(Lane<M> lane, @Nullable IOException reason) {
    if (reason instanceof ConnectionFailure known) {
      fail(known);
    } else if (reason != null) {
      fail(
          new ConnectionFailure(Kind.LOST, "the connection broke: " + reason.getMessage(), reason));
    }
    lane.close();
    if (lanes.all().stream().allMatch(Lane::isClosed)) {
      end();
    } else {
      messenger.environment().tasks().after(CLOSING_MAX, this::end);
      lane.endCalls();
    }
  }

  private void end(Kind kind, String message) {
    fail(new ConnectionFailure(kind, message));
    end();
  }

  /// Records why the link ended. Only the first cause is kept.
  private void fail(ConnectionFailure reason) {
    if (failure == null && !ended) {
      failure = reason;
    }
  }

  /// Returns why the link ended, or null if unknown.
  @Nullable ConnectionFailure failure() {
    return failure;
  }

  /// Closes the link. Further frames are ignored, and calls in flight fail as lost.
  void end() {
    ended = true;
    lanes.close();
    messenger.ended(this);
    lanes.all().forEach(Lane::endCalls);
    messenger.tunnels().carrierEnded(this);
  }
}
