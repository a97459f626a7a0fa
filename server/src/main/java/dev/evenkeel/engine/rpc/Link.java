package dev.evenkeel.engine.rpc;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.CallOutcome.Failed;
import dev.evenkeel.engine.rpc.CallOutcome.Reason;
import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.ConnectionFailure.Kind;
import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.environment.Network;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One connection to another node. Exchanges hellos first, then carries messages.
///
/// ```
/// opened ──▶ handshake ──hello accepted──▶ established ──▶ ended
///                └──── rejected, timed out, broken ──────────▲
/// ```
///
/// @param <M> the message type
final class Link<M> implements Network.ConnectionListener {
  private static final Duration HANDSHAKE_MAX = Duration.ofSeconds(3);
  static final Duration PING_INTERVAL = Duration.ofSeconds(1);

  /// The number of consecutive pings that may be missed before the link is closed.
  private static final int MISSED_PINGS_MAX = 4;

  /// The number of missed pings after which the link counts as silent and a tunnel is tried.
  private static final int MISSED_PINGS_SILENT = 2;

  /// How long a link that was replaced waits for outstanding responses.
  private static final Duration RETIRED_FOR = Duration.ofSeconds(5);

  /// The value of `relay` for a direct link.
  static final int DIRECT = -1;

  private final NetworkMessenger<M> messenger;

  /// The number of the node through which the link runs, or [#DIRECT].
  private final int relay;

  /// The node that this side dialed, or [Handshake#ANY_NODE] for an inbound link.
  private final int expected;

  private final PendingCalls<M> calls;

  /// Decodes and delivers large requests and responses, whose items take long to validate.
  private final Executor largeFrames;

  /// The number of requests from the peer that this node has not yet responded to.
  private final AtomicInteger requests = new AtomicInteger();

  private volatile Network.@Nullable Connection connection;

  /// The peer's hello. Set when the link is established.
  private volatile @Nullable Hello theirs;

  /// Whether the hello that this side sent had a cluster ID.
  private volatile boolean sentClusterId;

  private volatile boolean ended;

  /// Why the link ended, if known.
  private volatile @Nullable ConnectionFailure failure;

  /// Whether a frame has arrived since the last ping check.
  private volatile boolean receivedSinceCheck;

  /// When the last frame arrived.
  private volatile long receivedAtNanos;

  private volatile int missedPings;

  /// See [#retire].
  private volatile boolean retired;

  Link(NetworkMessenger<M> messenger, int expected) {
    this(messenger, expected, DIRECT);
  }

  Link(NetworkMessenger<M> messenger, int expected, int relay) {
    this.messenger = messenger;
    this.relay = relay;
    this.largeFrames = messenger.environment().tasks().serial("large-frames");
    this.expected = expected;
    this.calls =
        new PendingCalls<>(messenger.environment(), messenger.limits(), messenger.metrics());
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

  Network.PacketCounts packets() {
    Network.Connection current = connection;
    return current == null ? Network.PacketCounts.UNKNOWN : current.packets();
  }

  int relay() {
    return relay;
  }

  /// Whether nothing has arrived for two ping intervals.
  boolean isSilent() {
    return missedPings >= MISSED_PINGS_SILENT && !receivedSinceCheck;
  }

  /// Whether tunnels may run over this link.
  boolean mayCarry() {
    Hello hello = theirs;
    return hello != null
        && Feature.RELAYS.isIn(Math.min(messenger.versionMax(messenger.self()), hello.versionMax()))
        && !isRelayed()
        && !ended
        && !isSilent();
  }

  boolean isOpen() {
    return connection != null && !ended;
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
    connection = opened;
    if (ended) {
      opened.close();
    } else if (!isIncoming()) {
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
    if (ended) {
      return;
    }
    messenger.metrics().received.increment();
    messenger.metrics().receivedBytes.add(bytes.remaining());
    receivedSinceCheck = true;
    receivedAtNanos = messenger.environment().clock().monotonicNanos();
    try {
      dispatch(Frame.parse(bytes));
    } catch (IOException e) {
      messenger.metrics().hit(RpcMetrics.CORRUPT_FRAME);
      end();
    }
  }

  private void dispatch(Frame frame) throws IOException {
    Hello peer = theirs;
    if (peer != null) {
      dispatchFrom(peer.identity(), frame);
    } else if (frame.kind() == Frame.Kind.HELLO) {
      onHello(Hello.decode(new MessageInput(frame.body())));
    } else if (frame.kind() == Frame.Kind.REJECTION) {
      onRejected(Handshake.decode(new MessageInput(frame.body())));
    } else {
      throw new IOException("frame received before the hello");
    }
  }

  private void onHello(Hello hello) {
    Network.Connection current = connection;
    if (current == null) {
      throw new IllegalStateException("frame received before the connection was opened");
    }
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

  private void dispatchFrom(long from, Frame frame) throws IOException {
    switch (frame.kind()) {
      case MESSAGE -> message(from, frame);
      case RELAY -> relayFrame(frame);
      case REQUEST -> request(from, frame);
      case RESPONSE -> deliver(frame, () -> onResponse(frame));
      case FAILURE -> failure(frame);
      case PING -> {}
      case REJECTION -> onRejected(Handshake.decode(new MessageInput(frame.body())));
      case HELLO -> throw new IOException("duplicate hello");
    }
  }

  private void relayFrame(Frame frame) throws IOException {
    if (isRelayed()) {
      throw new IOException("nested tunnels are not allowed");
    }
    messenger.tunnels().receive(this, RelayFrame.decode(frame));
  }

  private void message(long from, Frame frame) {
    @Nullable M message = retired ? null : decode(frame);
    if (message != null) {
      messenger.receiver().message(from, message);
    }
  }

  private void request(long from, Frame frame) {
    if (requests.incrementAndGet() > messenger.limits().callsMax()) {
      messenger.metrics().hit(RpcMetrics.REQUEST_REJECTED);
      sendFailure(frame.id(), Reason.OVERLOADED);
    } else {
      deliver(frame, () -> onRequest(from, frame));
    }
  }

  private void deliver(Frame frame, Runnable delivery) {
    if (frame.body().remaining() > LongStep.SHORT_BYTES_MAX) {
      largeFrames.execute(new LongStep(delivery));
    } else {
      delivery.run();
    }
  }

  private void onRequest(long from, Frame frame) {
    @Nullable M message = retired || ended ? null : decode(frame);
    if (message == null) {
      sendFailure(frame.id(), Reason.NOT_SENT);
      return;
    }
    messenger.receiver().request(from, message, new LinkReply(frame.id()));
  }

  private final class LinkReply extends Reply<M> {
    private final long id;

    LinkReply(long id) {
      this.id = id;
    }

    /// Drops the response if the send queue is full; the caller then times out.
    @Override
    void deliver(M response) {
      MessageOutput body = body(response);
      if (isTooLarge(body)) {
        sendFailure(id, Reason.RESPONSE_TOO_LARGE);
        return;
      }
      requests.decrementAndGet();
      if (!ended && !sendFrame(Frame.seal(body, Frame.Kind.RESPONSE, id))) {
        messenger.metrics().dropped(RpcMetrics.Drop.FULL);
      }
    }
  }

  private void sendFailure(long id, Reason reason) {
    requests.decrementAndGet();
    MessageOutput out = Frame.begin();
    out.varint(1, reason.number());
    sendFrame(Frame.seal(out, Frame.Kind.FAILURE, id));
  }

  private void onResponse(Frame frame) {
    @Nullable M response = decode(frame);
    if (response == null) {
      calls.fail(frame.id(), Reason.LOST);
    } else {
      calls.complete(frame.id(), response);
    }
  }

  private void failure(Frame frame) throws IOException {
    MessageInput in = new MessageInput(frame.body());
    calls.fail(frame.id(), Reason.of(in.next() && in.field() == 1 ? in.count() : 0));
  }

  private @Nullable M decode(Frame frame) {
    try {
      return messenger.codec().decode(new MessageInput(frame.body()));
    } catch (IOException e) {
      messenger.metrics().hit(RpcMetrics.UNREADABLE_MESSAGE);
      return null;
    }
  }

  private MessageOutput body(M message) {
    MessageOutput out = Frame.begin();
    messenger.codec().encode(message, out);
    return out;
  }

  /// The limit reserves space for the relay header, so it is the same for direct and relayed links.
  private static boolean isTooLarge(MessageOutput body) {
    return body.size() > Network.FRAME_BYTES_MAX - RelayFrame.OVERHEAD_BYTES_MAX;
  }

  /// Sends a one-way message, or counts it as dropped.
  void send(M message) {
    MessageOutput body = body(message);
    if (isTooLarge(body)) {
      messenger.metrics().dropped(RpcMetrics.Drop.TOO_LARGE);
    } else if (!sendFrame(Frame.seal(body, Frame.Kind.MESSAGE, 0))) {
      messenger.metrics().dropped(RpcMetrics.Drop.FULL);
    }
  }

  void call(M request, Duration deadline, Consumer<CallOutcome<M>> done) {
    MessageOutput body = body(request);
    if (isTooLarge(body)) {
      messenger.metrics().rejected(Reason.REQUEST_TOO_LARGE);
      done.accept(new Failed<>(Reason.REQUEST_TOO_LARGE));
      return;
    }
    long id = calls.add(deadline, body.size(), done);
    if (id < 0) {
      Reason reason = id == PendingCalls.OVERLOADED ? Reason.OVERLOADED : Reason.NOT_SENT;
      messenger.metrics().rejected(reason);
      done.accept(new Failed<>(reason));
    } else if (!sendFrame(Frame.seal(body, Frame.Kind.REQUEST, id))) {
      calls.fail(id, ended ? Reason.NOT_SENT : Reason.OVERLOADED);
    }
  }

  /// Fails all pending calls on this link as lost.
  void abandonCalls() {
    calls.abandonAll();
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
    Network.Connection current = connection;
    int bytes = frame.remaining();
    if (current == null || !current.send(frame)) {
      return false;
    }
    messenger.metrics().sent.increment();
    messenger.metrics().sentBytes.add(bytes);
    return true;
  }

  private void pingLater() {
    messenger.environment().tasks().after(PING_INTERVAL, this::ping);
  }

  /// Sends a ping and checks for missed ones. Both sides ping periodically, so prolonged silence
  /// means that the peer is unreachable.
  private void ping() {
    if (ended) {
      return;
    }
    missedPings = receivedSinceCheck ? 0 : missedPings + 1;
    receivedSinceCheck = false;
    if (missedPings > MISSED_PINGS_MAX) {
      messenger.metrics().hit(RpcMetrics.PEER_SILENT);
      end(Kind.NO_RESPONSE, "no data received for 5 s; its process may be paused");
    } else {
      sendFrame(Frame.of(Frame.Kind.PING));
      pingLater();
      if (isSilent()) {
        messenger.silent(this);
      }
    }
  }

  @Override
  public void closed(@Nullable IOException reason) {
    if (reason instanceof ConnectionFailure known) {
      fail(known);
    } else if (reason != null) {
      fail(
          new ConnectionFailure(Kind.LOST, "the connection broke: " + reason.getMessage(), reason));
    }
    end();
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
    Network.Connection current = connection;
    if (current != null) {
      current.close();
    }
    messenger.ended(this);
    calls.close(Reason.LOST);
    messenger.tunnels().carrierEnded(this);
  }
}
