package dev.evenkeel.frontend.http;

import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.policy.Principal;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Handles one client connection: response ordering, backpressure, timeouts and closing.
///
/// ```
/// open ──(closing response, or client half-close)──▶ input ended ──(last response)──▶ lingering
///   │                                                                                     │
///   └──(timeout or socket error)──▶ closed ◀──────────────────────────────────────────────┘
/// ```
///
/// Futures are ignored: the result of a close is not actionable, and a failed write closes the
/// channel automatically.
@SuppressWarnings("FutureReturnValueIgnored")
final class Connection extends ChannelInboundHandlerAdapter {
  private static final System.Logger LOG = System.getLogger(Connection.class.getName());

  /// A client that stays silent this long after draining starts is assumed to have no request in
  /// transit.
  private static final Duration QUIET = Duration.ofMillis(200);

  private static final AsciiString PROXY_HEADER = AsciiString.cached(TrustedProxies.HEADER);

  private final EventLoopState loop;
  private final RequestAggregator aggregator;
  private final ConnectionBudget memory;

  /// Requests whose responses have not been sent, oldest first.
  private final ArrayDeque<Exchange> inFlight = new ArrayDeque<>();

  private @Nullable ChannelHandlerContext context;
  private @Nullable Origin origin;
  private boolean reading;
  private boolean paused;
  private boolean flushPending;
  private boolean draining;

  /// When draining started.
  private long drainingSinceNanos;

  /// Whether further input from this client is ignored.
  private boolean inputEnded;

  /// Whether the client has half-closed or disconnected. Read from any thread.
  private volatile boolean clientClosed;

  private boolean lingering;

  /// Whether a request has been partially received.
  private boolean receiving;

  /// When the current wait for the client started. The flags above determine what is awaited.
  private long sinceNanos;

  /// Whether unsent data has exceeded the high-water mark because the client is not reading.
  private boolean stalled;

  /// When a stalled client last read any data.
  private long stalledSinceNanos;

  /// The unsent bytes of the current response when a stalled client last read any data.
  private long stalledBytes;

  Connection(EventLoopState loop) {
    this.loop = loop;
    this.aggregator = new RequestAggregator(this, loop);
    this.memory = new ConnectionBudget(loop.service().responses());
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
    sinceNanos = loop.tickNanos();
    loop.add(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    reading = true;
    if (message instanceof HttpRequest request && !inputEnded) {
      aggregator.begin(request);
    }
    if (message instanceof HttpContent content) {
      try {
        if (!inputEnded) {
          aggregator.content(content);
        }
      } finally {
        ReferenceCountUtil.release(content);
      }
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    reading = false;
    ctx.flush();
  }

  /// Queues a request after those received earlier.
  void enqueue(Exchange exchange) {
    inFlight.add(exchange);
  }

  /// Pauses reading if too many requests are in flight. Called after dispatching a request.
  void pauseWhenFull() {
    if (inFlight.size() >= loop.service().options().limits().pipelinedMax()) {
      pause();
    }
  }

  /// Marks an exchange as ready and writes, without flushing, all responses that are next in order.
  /// Returns whether any response was written.
  boolean onResponseReady(Exchange exchange) {
    exchange.setReady();
    ChannelHandlerContext ctx = context();
    boolean wrote = false;
    Exchange first = inFlight.peek();
    Response response = first == null ? null : first.readyResponse();
    while (first != null && response != null) {
      inFlight.remove();
      if (ctx.channel().isActive()) {
        wrote = true;
        writeOrClose(ctx, first, response);
      } else {
        first.release();
      }
      first.finish();
      first = inFlight.peek();
      response = first == null ? null : first.readyResponse();
    }
    if (wrote) {
      continueFirst();
      resumeWhenPossible();
    }
    return wrote;
  }

  /// Writes a response. An error closes only this connection, so the loop keeps serving the others.
  private void writeOrClose(ChannelHandlerContext ctx, Exchange exchange, Response response) {
    try {
      write(ctx, exchange, response);
    } catch (RuntimeException | Error error) {
      LOG.log(System.Logger.Level.ERROR, "closing connection: failed to write a response", error);
      exchange.release();
      ctx.close();
    }
  }

  private void write(ChannelHandlerContext ctx, Exchange exchange, Response response) {
    if (inFlight.isEmpty() && !receiving && (draining || inputEnded)) {
      exchange.setClose();
    }
    boolean isBackedUp = !ctx.channel().isWritable();
    if (isBackedUp && !exchange.holdCounted(response.content().allocatedBytes())) {
      // When memory is short, disconnect a client that has not read its earlier responses.
      exchange.release();
      ctx.close();
      return;
    }
    sinceNanos = loop.tickNanos();
    Object last =
        loop.writer().write(ctx, exchange, response.content(), response.status(), isBackedUp);
    if (exchange.isKeepAlive()) {
      ctx.write(last, ctx.voidPromise());
      return;
    }
    endInput();
    ctx.writeAndFlush(last).addListener(sent -> linger());
  }

  /// Sends `100 Continue` if the oldest in-flight request is waiting for it.
  void continueFirst() {
    Exchange first = inFlight.peek();
    if (first != null && first.isContinueOwed()) {
      first.setContinueOwed(false);
      ChannelHandlerContext ctx = context();
      ctx.writeAndFlush(ResponseWriter.continueResponse(), ctx.voidPromise());
    }
  }

  /// Ignores all further input.
  void endInput() {
    inputEnded = true;
    receiving = false;
  }

  /// Shuts down the output and waits briefly for the client to close.
  private void linger() {
    ChannelHandlerContext ctx = context();
    if (lingering || !ctx.channel().isActive()) {
      return;
    }
    lingering = true;
    sinceNanos = loop.tickNanos();
    if (ctx.channel() instanceof DuplexChannel channel && !channel.isInputShutdown()) {
      Tls.shutdownOutput(channel);
      ctx.channel().config().setAutoRead(true);
    } else {
      ctx.close();
    }
  }

  private void pause() {
    if (!paused) {
      paused = true;
      context().channel().config().setAutoRead(false);
    }
  }

  private void resumeWhenPossible() {
    if (paused && mayRead()) {
      loop.execute(this::resume);
    }
  }

  private boolean mayRead() {
    return context().channel().isWritable()
        && inFlight.size() < loop.service().options().limits().pipelinedMax();
  }

  private void resume() {
    ChannelHandlerContext ctx = context();
    if (paused && mayRead() && ctx.channel().isActive()) {
      paused = false;
      sinceNanos = loop.tickNanos();
      RequestDecoder.resume(ctx);
      if (!paused) {
        ctx.channel().config().setAutoRead(true);
      }
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    stalled = !ctx.channel().isWritable();
    if (stalled) {
      stalledSinceNanos = loop.tickNanos();
      pause();
    } else {
      resumeWhenPossible();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent || event == SslCloseCompletionEvent.SUCCESS) {
      clientClosed = true;
      endInput();
      if (aggregator.isIncomplete()) {
        aggregator.abandon();
        inFlight.removeLast();
      }
      if (inFlight.isEmpty() || lingering) {
        ctx.close();
      }
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    clientClosed = true;
    endInput();
    loop.remove(this);
    aggregator.abandon();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    ctx.close();
    if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
      LOG.log(System.Logger.Level.DEBUG, "connection lost", cause);
      return;
    }
    LOG.log(System.Logger.Level.ERROR, "closing connection after an internal error", cause);
    if (cause instanceof Error) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, cause);
    }
  }

  /// Accepts at most one more request and closes after the last response. An idle connection is
  /// also closed, but only after a short delay, because a request may be in transit.
  void drain() {
    draining = true;
    drainingSinceNanos = loop.nanos();
  }

  void close() {
    context().close();
  }

  /// @param nowNanos the current monotonic time
  void checkDeadlines(long nowNanos) {
    HttpTimeouts timeouts = loop.service().options().timeouts();
    long waited = nowNanos - sinceNanos;
    if (stalled) {
      noteProgress(nowNanos);
      Duration limit =
          loop.service().responses().isScarce()
              ? timeouts.stalledUnderPressure()
              : timeouts.stalled();
      closeAfter(nowNanos - stalledSinceNanos, limit.toNanos());
    } else if (lingering) {
      if (waited > timeouts.linger().toNanos()) {
        close();
      }
    } else if (receiving && !paused) {
      boolean head = !aggregator.isIncomplete();
      long limit = head ? timeouts.head().toNanos() : timeouts.body().toNanos();
      if (waited > limit) {
        loop.service().metrics().timeouts.increment();
        aggregator.onTimeout();
      }
    } else if (inFlight.isEmpty()) {
      if (draining && nowNanos - drainingSinceNanos > QUIET.toNanos()) {
        close();
      } else {
        closeAfter(waited, timeouts.idle().toNanos());
      }
    }
  }

  /// Resets the stall timer if the client has read any data, so that a slow reader is not
  /// disconnected.
  private void noteProgress(long nowNanos) {
    ChannelOutboundBuffer unsent = context().channel().unsafe().outboundBuffer();
    long bytes = unsent == null ? 0 : clientClosed(unsent);
    if (bytes != stalledBytes) {
      stalledBytes = bytes;
      stalledSinceNanos = nowNanos;
    }
  }

  private static long clientClosed(ChannelOutboundBuffer unsent) {
    return switch (unsent.current()) {
      // With TLS, a response is split into many buffers of the same size.
      case ByteBuf buffer -> buffer.readableBytes() + unsent.totalPendingWriteBytes();
      case ResponseRegion region -> region.count() - region.transferred();
      case null, default -> 0;
    };
  }

  private void closeAfter(long waitedNanos, long limitNanos) {
    if (waitedNanos > limitNanos) {
      loop.service().metrics().timeouts.increment();
      close();
    }
  }

  /// Records that bytes of a request have arrived.
  void onReceiving() {
    if (!receiving) {
      receiving = true;
      sinceNanos = loop.tickNanos();
    }
  }

  /// Records that a request has been fully received.
  void onReceived() {
    receiving = false;
    sinceNanos = loop.tickNanos();
  }

  /// Records that the request head has arrived, and starts the body timeout.
  void onHeadReceived() {
    sinceNanos = loop.tickNanos();
  }

  void flush() {
    flushPending = false;
    context().flush();
  }

  /// Whether unsent data exceeds the channel's high-water mark.
  boolean isBackedUp() {
    return !context().channel().isWritable();
  }

  boolean isFlushPending() {
    return flushPending;
  }

  void setFlushPending(boolean pending) {
    flushPending = pending;
  }

  boolean isReading() {
    return reading;
  }

  boolean isPaused() {
    return paused;
  }

  /// Whether the client has half-closed or disconnected, so that it may never read a response.
  /// Thread-safe.
  boolean isClientClosed() {
    return clientClosed;
  }

  boolean isInputEnded() {
    return inputEnded;
  }

  /// Returns the origin of a request that has not been authenticated.
  Origin origin(HttpHeaders headers) {
    HttpOptions options = loop.service().options();
    if (origin == null) {
      origin =
          new Origin(
              Principal.UNSIGNED,
              context().channel().remoteAddress() instanceof InetSocketAddress peer
                  ? TrustedProxies.text(peer.getAddress())
                  : null,
              options.tls() != null);
    }
    return headers.contains(PROXY_HEADER)
        ? options.proxies().resolve(origin, headers.getAll(PROXY_HEADER))
        : origin;
  }

  /// Whether the channel is still active. Thread-safe.
  boolean isOpen() {
    return context().channel().isActive();
  }

  /// Returns the memory budget for this connection's large responses.
  ConnectionBudget memory() {
    return memory;
  }

  EventLoopState loop() {
    return loop;
  }

  private ChannelHandlerContext context() {
    return Objects.requireNonNull(context, "connection is not attached to a channel");
  }
}
