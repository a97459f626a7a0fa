package dev.evenkeel.engine.rpc;

import dev.evenkeel.engine.rpc.CallOutcome.Failed;
import dev.evenkeel.engine.rpc.CallOutcome.Reason;
import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import dev.evenkeel.platform.memory.MemoryShortage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The messages and calls on one connection of a [Link]. A response returns on the lane of its
/// request. Thread-safe.
///
/// @param <M> the message type
final class Lane<M> {
  /// While large frames of this size wait, the network thread decodes further ones itself, which
  /// slows the sender down.
  private static final int WAITING_BYTES_MAX = 1 << 20;

  private final NetworkMessenger<M> messenger;
  private final Link<M> link;
  private final Lanes<M> lanes;
  private final PendingCalls<M> calls;

  /// Decodes and delivers large requests and responses, whose items take long to validate.
  private final Executor largeFrames;

  private final AtomicInteger waitingBytes = new AtomicInteger();

  /// Null until the connection opens.
  private volatile Network.@Nullable Connection connection;

  private volatile boolean isClosed;

  /// Whether a frame has arrived since the last ping.
  private volatile boolean receivedSincePing;

  private volatile int missedPings;

  Lane(NetworkMessenger<M> messenger, Link<M> link, Lanes<M> lanes) {
    this.messenger = messenger;
    this.link = link;
    this.lanes = lanes;
    this.largeFrames = messenger.environment().tasks().serial("large-frames");
    this.calls = new PendingCalls<>(messenger.environment(), lanes.calls(), messenger.metrics());
  }

  void onOpened(Network.Connection opened) {
    connection = opened;
    if (isClosed) {
      opened.close();
    }
  }

  Network.@Nullable Connection connection() {
    return connection;
  }

  /// Counts a frame that has arrived, and parses it.
  Frame parse(ByteBuffer bytes) throws IOException {
    messenger.metrics().received.increment();
    messenger.metrics().receivedBytes.add(bytes.remaining());
    receivedSincePing = true;
    return Frame.parse(bytes);
  }

  /// Handles a frame of an established link.
  void dispatch(long from, Frame frame) throws IOException {
    switch (frame.kind()) {
      case MESSAGE -> message(from, frame);
      case REQUEST -> request(from, frame);
      case RESPONSE -> deliver(frame, () -> onResponse(frame));
      case FAILURE -> failure(frame);
      case PING -> {}
      case HELLO, REJECTION, RELAY, OFFER, JOIN ->
          throw new IOException("unexpected frame " + frame.kind());
    }
  }

  private void message(long from, Frame frame) {
    @Nullable M message = link.isRetired() ? null : decode(frame, null);
    if (message != null) {
      messenger.receiver().message(from, message);
    }
  }

  private void request(long from, Frame frame) {
    Reservation memory = messenger.environment().memory().requests().open();
    if (memory.tryAdd(frame.body().remaining()) && lanes.requests().tryAcquire(0)) {
      deliver(frame, () -> onRequest(from, frame, new LaneReply(frame.id(), memory)));
    } else {
      memory.close();
      messenger.metrics().hit(RpcMetrics.REQUEST_REJECTED);
      sendFailure(frame.id(), Reason.OVERLOADED);
    }
  }

  private void deliver(Frame frame, Runnable delivery) {
    int bytes = frame.body().remaining();
    if (bytes > LongStep.SHORT_BYTES_MAX && waitingBytes.get() < WAITING_BYTES_MAX) {
      waitingBytes.addAndGet(bytes);
      largeFrames.execute(
          new LongStep(() -> {
            waitingBytes.addAndGet(-bytes);
            delivery.run();
          }));
    } else {
      delivery.run();
    }
  }

  private void onRequest(long from, Frame frame, LaneReply reply) {
    @Nullable M message;
    try {
      message = link.isRetired() || link.hasEnded() ? null : decode(frame, reply.memory);
    } catch (MemoryShortage e) {
      reply.refuse(e.isPermanent() ? Reason.REQUEST_TOO_LARGE : Reason.OVERLOADED);
      return;
    }
    if (message == null) {
      reply.refuse(Reason.NOT_SENT);
    } else {
      messenger.receiver().request(from, message, reply);
    }
  }

  private final class LaneReply extends Reply<M> {
    private final long id;
    private final Reservation memory;

    LaneReply(long id, Reservation memory) {
      this.id = id;
      this.memory = memory;
    }

    void refuse(Reason reason) {
      release();
      sendFailure(id, reason);
    }

    private void release() {
      memory.close();
      lanes.requests().release(0);
    }

    /// Reports the response as lost if the send queue is full.
    @Override
    void deliver(M response) {
      release();
      MessageOutput body = body(response);
      if (isTooLarge(body)) {
        sendFailure(id, Reason.RESPONSE_TOO_LARGE);
      } else if (!isClosed && !sendFrame(Frame.seal(body, Frame.Kind.RESPONSE, id))) {
        messenger.metrics().dropped(RpcMetrics.Drop.FULL);
        sendFailure(id, Reason.LOST);
      }
    }
  }

  private void sendFailure(long id, Reason reason) {
    MessageOutput out = Frame.begin();
    out.varint(1, reason.number());
    sendFrame(Frame.seal(out, Frame.Kind.FAILURE, id));
  }

  private void onResponse(Frame frame) {
    @Nullable M response = decode(frame, null);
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

  private @Nullable M decode(Frame frame, @Nullable Reservation memory) {
    try {
      return messenger.codec().decode(new MessageInput(frame.body()).reserving(memory));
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
      calls.fail(id, isClosed ? Reason.NOT_SENT : Reason.OVERLOADED);
    }
  }

  boolean sendFrame(ByteBuffer frame) {
    Network.Connection current = connection;
    int bytes = frame.remaining();
    if (current == null || !lanes.hasRoom(current, bytes) || !current.send(frame)) {
      return false;
    }
    messenger.metrics().sent.increment();
    messenger.metrics().sentBytes.add(bytes);
    return true;
  }

  /// Sends a ping, and returns the number of consecutive intervals in which nothing has arrived.
  int ping() {
    Network.Connection current = connection;
    // The peer's pings wait behind a large frame, which can take long on a slow link.
    boolean isReceiving = current != null && current.takeProgress();
    int missed = receivedSincePing || isReceiving ? 0 : missedPings + 1;
    missedPings = missed;
    receivedSincePing = false;
    sendFrame(Frame.of(Frame.Kind.PING));
    return missed;
  }

  boolean hasMissed(int pings) {
    return missedPings >= pings && !receivedSincePing;
  }

  /// Fails all pending calls as lost.
  void abandonCalls() {
    calls.abandonAll();
  }

  boolean isClosed() {
    return isClosed;
  }

  /// Closes the connection after the queued frames.
  void close() {
    isClosed = true;
    Network.Connection current = connection;
    if (current != null) {
      current.close();
    }
  }

  /// Fails all pending calls as lost, and later ones as not sent.
  void endCalls() {
    calls.close(Reason.LOST);
  }
}
