package dev.evenkeel.frontend.http;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Telemetry;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The HTTP endpoint of a node.
///
/// Futures are ignored: the result of a close is not actionable, and a failed write closes the
/// channel automatically.
@SuppressWarnings("FutureReturnValueIgnored")
public final class HttpEndpoint implements AutoCloseable {
  private static final int BACKLOG = 4096;

  /// The maximum number of sockets that a loop serves before it returns to its queued tasks, such
  /// as responses and write steps.
  private static final int EVENTS_PER_ITERATION = 64;

  private static final int UNSENT_BYTES_LOW = 64 * 1024;
  private static final int UNSENT_BYTES_HIGH = 256 * 1024;
  private static final long SHUTDOWN_MILLIS = 500;
  private static final byte[] TOO_MANY =
      """
      HTTP/1.1 503 Service Unavailable\r
      Server: Server\r
      Connection: close\r
      x-amz-retry-after: 1000\r
      Content-Length: 0\r
      \r
      """
          .getBytes(StandardCharsets.US_ASCII);

  private final EndpointContext service;

  /// The thread that accepts connections; see [AcceptThrottle].
  private final EventLoopGroup acceptorGroup;

  private final EventLoopGroup group;
  private final Map<EventExecutor, EventLoopState> loops;
  private final Channel listener;

  /// Counted down when the last connection closes during shutdown.
  private final CountDownLatch drained = new CountDownLatch(1);

  private volatile Backend backend;
  private volatile boolean closing;

  private HttpEndpoint(HttpOptions options, Backend backend) throws IOException {
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    this.backend = backend;
    service =
        EndpointContext.of(
            options, () -> this.backend, task -> Thread.ofVirtual().name("http-aside").start(task));
    boolean epoll = options.nativeTransport() && Epoll.isAvailable();
    IoHandlerFactory io =
        epoll
            ? EpollIoHandler.newFactory(EVENTS_PER_ITERATION, DefaultSelectStrategyFactory.INSTANCE)
            : NioIoHandler.newFactory();
    acceptorGroup =
        new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("http-door", true), io);
    group =
        new MultiThreadIoEventLoopGroup(
            options.eventLoops(), new DefaultThreadFactory("http", true), io);
    loops = loops();
    listener = listen(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class);
  }

  /// Starts listening and returns once connections are being accepted.
  ///
  /// @throws IOException with a message for the operator if the address cannot be bound
  public static HttpEndpoint open(HttpOptions options, Backend backend) throws IOException {
    return new HttpEndpoint(options, backend);
  }

  /// Starts listening for a node that cannot serve yet. Until [#serve] is called, `state` responds
  /// to all requests.
  ///
  /// @throws IOException with a message for the operator if the address cannot be bound
  public static HttpEndpoint openStarting(
      HttpOptions options, Starting state, Telemetry telemetry, Clock clock) throws IOException {
    return new HttpEndpoint(options, state.backend(options.region(), telemetry, clock));
  }

  /// Starts serving requests after [#openStarting].
  public void serve(Backend started) {
    loops.keySet().forEach(loop -> loop.execute(() -> started.eventLoopRegistrar().accept(loop)));
    backend = started;
  }

  /// Switches to the backend of another node in this process. Connections stay open.
  public void replace(Backend successor) {
    service.metrics().countIn(successor.telemetry());
    backend = successor;
    loops.forEach((executor, loop) -> executor.execute(loop::forgetMeters));
  }

  /// Returns the listen address, with the actual port if port 0 was requested.
  public InetSocketAddress address() {
    return (InetSocketAddress) listener.localAddress();
  }

  private Map<EventExecutor, EventLoopState> loops() {
    SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
    Map<EventExecutor, EventLoopState> all = new HashMap<>();
    for (EventExecutor executor : group) {
      EventLoopState loop = new EventLoopState(executor, service, random.split());
      all.put(executor, loop);
      executor.execute(loop::start);
    }
    return all;
  }

  private Channel listen(Class<? extends ServerChannel> type) throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(acceptorGroup, group)
            .channel(type)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childOption(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(UNSENT_BYTES_LOW, UNSENT_BYTES_HIGH))
            .handler(new AcceptThrottle(loops.values()))
            .childHandler(new ConnectionInitializer())
            .bind(service.options().bind())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      stopLoops();
      Throwable cause = bound.cause();
      throw new IOException(
          "cannot listen on " + text(service.options().bind()) + ": " + reason(cause), cause);
    }
    return bound.channel();
  }

  private static String reason(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    return message.contains("in use") ? "the port is in use" : message;
  }

  private static String text(InetSocketAddress address) {
    return address.getHostString() + ":" + address.getPort();
  }

  /// Sets up an accepted connection, or rejects it if there are too many.
  private final class ConnectionInitializer extends ChannelInitializer<Channel> {
    @Override
    protected void initChannel(Channel channel) {
      HttpMetrics metrics = service.metrics();
      int open = metrics.open.incrementAndGet();
      channel.closeFuture().addListener(closed -> onConnectionClosed());
      @Nullable Supplier<SslContext> tls = service.options().tls();
      if (open > service.options().limits().connectionsMax()) {
        metrics.rejected.increment();
        // A client that expects a TLS handshake could not read a plaintext response.
        ByteBuf response = tls == null ? Unpooled.wrappedBuffer(TOO_MANY) : Unpooled.EMPTY_BUFFER;
        channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
        return;
      }
      metrics.accepted.increment();
      // Otherwise the kernel buffers megabytes for a client that does not read. Transports other
      // than epoll ignore this option.
      channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, (long) UNSENT_BYTES_HIGH);
      EventLoopState loop = loops.get(channel.eventLoop());
      if (loop == null) {
        throw new IllegalStateException("connection registered on an unknown event loop");
      }
      if (tls != null) {
        Tls.install(channel, tls.get(), service.offloadExecutor());
      }
      Connection connection = attach(channel, loop, service.options().limits().lineBytesMax());
      if (closing) {
        // This connection was accepted too late to be included when draining started.
        connection.drain();
      }
    }
  }

  /// Installs the channel's handlers.
  static Connection attach(Channel channel, EventLoopState loop, int lineBytesMax) {
    Connection connection = new Connection(loop);
    channel.config().setMessageSizeEstimator(ResponseRegion.SIZES);
    channel.pipeline().addLast(new RequestDecoder(connection, lineBytesMax), connection);
    return connection;
  }

  private void onConnectionClosed() {
    if (service.metrics().open.decrementAndGet() == 0 && closing) {
      drained.countDown();
    }
  }

  /// Stops listening, then spends up to [HttpTimeouts#drain] responding to in-flight and arriving
  /// requests with `Connection: close`. Finally closes all connections. Idempotent.
  @Override
  public void close() {
    if (closing) {
      return;
    }
    closing = true;
    listener.close().awaitUninterruptibly();
    onEveryConnection(Connection::drain);
    if (service.metrics().open.get() > 0) {
      awaitDrained();
      onEveryConnection(Connection::close);
    }
    stopLoops();
  }

  private void onEveryConnection(Consumer<Connection> action) {
    loops.forEach((executor, loop) -> executor.execute(() -> loop.connections().forEach(action)));
  }

  private void awaitDrained() {
    try {
      long nanos = service.options().timeouts().drain().toNanos();
      if (!drained.await(nanos, TimeUnit.NANOSECONDS)) {
        System.getLogger(HttpEndpoint.class.getName())
            .log(
                System.Logger.Level.WARNING,
                "drain timed out; closing {0} remaining connections",
                service.metrics().open.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void stopLoops() {
    acceptorGroup.shutdownGracefully(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS);
    group
        .shutdownGracefully(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(2 * SHUTDOWN_MILLIS);
  }
}
