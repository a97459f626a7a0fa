package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// TCP connections between nodes. They have their own event loops, so that a busy HTTP endpoint
/// does not delay them.
///
/// Futures are ignored because the result of a close is not actionable.
@SuppressWarnings("FutureReturnValueIgnored")
final class NettyNetwork implements Network, AutoCloseable {
  /// On two cores, a second thread would only add wake-ups.
  private static final int THREADS =
      Math.clamp(Runtime.getRuntime().availableProcessors() - 1L, 1, 32);

  private static final int CONNECT_MILLIS_MAX = 2_000;

  /// How long a connection attempt waits for a DNS lookup.
  private static final int LOOKUP_MILLIS_MAX = 1_000;

  /// How often the certificate files are polled.
  private static final long CERTIFICATE_POLL_SECONDS = 5;

  private static final int UNSENT_BYTES_LOW = 128 << 10;
  private static final int UNSENT_BYTES_HIGH = 512 << 10;
  private static final long SHUTDOWN_MILLIS = 500;

  private final NetworkOptions options;
  private final FatalErrors fatal;
  private final boolean epoll = Epoll.isAvailable();
  private final EventLoopGroup group;
  private final HostResolver resolver =
      new HostResolver(InetAddress::getByName, Duration.ofMillis(LOOKUP_MILLIS_MAX));

  /// Null without TLS.
  private final @Nullable CertificateFiles<NodeCertificates> certificates;

  private NettyNetwork(
      NetworkOptions options,
      FatalErrors fatal,
      @Nullable CertificateFiles<NodeCertificates> certificates) {
    this.options = options;
    this.fatal = fatal;
    this.certificates = certificates;
    IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    this.group =
        new MultiThreadIoEventLoopGroup(THREADS, new DefaultThreadFactory("network", true), io);
    group.forEach(loop -> loop.execute(() -> WakeupBatch.register(loop)));
    if (certificates != null) {
      scheduleCertificatePoll(certificates);
    }
  }

  @Override
  public int threads() {
    return THREADS;
  }

  List<String> expiringCertificates() {
    return certificates == null ? List.of() : certificates.expiring();
  }

  @Nullable Instant certificateExpiry() {
    return certificates == null ? null : certificates.expiry();
  }

  /// The poll runs on its own thread, because file I/O may be slow.
  private void scheduleCertificatePoll(CertificateFiles<NodeCertificates> files) {
    group.schedule(
        () ->
            Thread.ofVirtual()
                .name("certificates")
                .start(() -> {
                  fatal.run(files::poll);
                  if (!group.isShuttingDown()) {
                    scheduleCertificatePoll(files);
                  }
                }),
        CERTIFICATE_POLL_SECONDS,
        TimeUnit.SECONDS);
  }

  static NettyNetwork open(NetworkOptions options, FatalErrors fatal) throws IOException {
    @Nullable TlsFiles tls = options.tls();
    return new NettyNetwork(
        options, fatal, tls == null ? null : CertificateFiles.open(tls, options.node()));
  }

  @Override
  public Listening listen(Acceptor acceptor) throws IOException {
    @Nullable InetSocketAddress bind = options.bind();
    if (bind == null) {
      return () -> {};
    }
    if (bind.isUnresolved()) {
      throw new IOException(
          "cannot listen for other nodes on "
              + text(bind)
              + ": the host name does not resolve; check --nodes and your DNS configuration");
    }
    ChannelFuture bound =
        new ServerBootstrap()
            .group(group)
            .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(UNSENT_BYTES_LOW, UNSENT_BYTES_HIGH))
            .childHandler(new Incoming(acceptor))
            .bind(bind)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "cannot listen for other nodes on %s: %s",
              text(bind),
              bound.cause().getMessage()),
          bound.cause());
    }
    Channel listener = bound.channel();
    return () -> listener.close().awaitUninterruptibly();
  }

  @Override
  public void connect(int node, ConnectionListener listener) {
    @Nullable InetSocketAddress address = options.directory().apply(node);
    if (address == null) {
      failConnect(listener, new IOException("no known address for node " + node));
      return;
    }
    if (address.isUnresolved()) {
      resolver
          .find(address.getHostString())
          .whenComplete((found, failure) -> {
            if (found == null) {
              failConnect(listener, lookupFailure(failure));
            } else {
              connect(text(address), new InetSocketAddress(found, address.getPort()), listener);
            }
          });
    } else {
      connect(text(address), address, listener);
    }
  }

  private static IOException lookupFailure(Throwable lookup) {
    return lookup.getCause() instanceof IOException known ? known : new IOException(lookup);
  }

  private void connect(String name, InetSocketAddress address, ConnectionListener listener) {
    @Nullable NodeCertificates tls = certificates == null ? null : certificates.current();
    FrameChannel channel =
        FrameChannel.outgoing(fatal, listener, new ConnectionDiagnosis(name, tls));
    new Bootstrap()
        .group(group)
        .channel(epoll ? EpollSocketChannel.class : NioSocketChannel.class)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(
            ChannelOption.WRITE_BUFFER_WATER_MARK,
            new WriteBufferWaterMark(UNSENT_BYTES_LOW, UNSENT_BYTES_HIGH))
        .handler(new Outgoing(tls, channel))
        .connect(address)
        .addListener(done -> {
          if (!done.isSuccess()) {
            channel.failed(done.cause());
          }
        });
  }

  private void failConnect(ConnectionListener listener, IOException reason) {
    group.next().execute(() -> fatal.run(() -> listener.closed(reason)));
  }

  private static String text(InetSocketAddress address) {
    return address.getHostString() + ":" + address.getPort();
  }

  /// Installs the channel's handlers.
  private static void installHandlers(
      Channel channel, @Nullable SslContext tls, FrameChannel frames) {
    LinuxTcp.retransmitSooner(channel);
    if (tls != null) {
      channel.pipeline().addLast(tls.newHandler(channel.alloc()));
    }
    channel.pipeline().addLast(frames);
  }

  private static final class Outgoing extends ChannelInitializer<Channel> {
    private final @Nullable NodeCertificates tls;
    private final FrameChannel frames;

    Outgoing(@Nullable NodeCertificates tls, FrameChannel frames) {
      this.tls = tls;
      this.frames = frames;
    }

    @Override
    protected void initChannel(Channel channel) {
      installHandlers(channel, tls == null ? null : tls.client(), frames);
    }
  }

  private final class Incoming extends ChannelInitializer<Channel> {
    private final Acceptor acceptor;

    Incoming(Acceptor acceptor) {
      this.acceptor = acceptor;
    }

    @Override
    protected void initChannel(Channel channel) {
      @Nullable NodeCertificates tls = certificates == null ? null : certificates.current();
      String from =
          channel.remoteAddress() instanceof InetSocketAddress address
              ? "the node connecting from " + address.getAddress().getHostAddress()
              : "a connecting node";
      installHandlers(
          channel,
          tls == null ? null : tls.server(),
          FrameChannel.incoming(fatal, acceptor, new ConnectionDiagnosis(from, tls)));
    }
  }

  /// Closes all connections and stops the event loops.
  @Override
  public void close() {
    resolver.close();
    group.shutdownGracefully(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
  }
}
