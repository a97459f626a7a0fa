package dev.evenkeel.tools.bench;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/// Opens connections to the endpoint and replaces those that are lost during the run.
@SuppressWarnings("FutureReturnValueIgnored") // the timers cannot fail
final class Connector {
  private static final int CONNECT_MILLIS = 5_000;
  private static final long RETRY_MILLIS = 100;
  private static final int RECEIVE_BYTES = 8 * 1024;

  private final URI endpoint;
  private final @Nullable SSLContext tls;

  Connector(BenchOptions.Target target) {
    this.endpoint = target.endpoint();
    this.tls = target.isSecure() ? target.trust().context() : null;
  }

  /// Returns the endpoint's port, or the default port of its scheme.
  static int port(URI endpoint) {
    if (endpoint.getPort() >= 0) {
      return endpoint.getPort();
    }
    return "https".equals(endpoint.getScheme()) ? 443 : 80;
  }

  /// Opens an initial connection. The future completes when the attempt, including any TLS
  /// handshake, succeeds or fails.
  CompletableFuture<Void> open(EventLoop loop, Driver driver, ScanCursor cursor) {
    CompletableFuture<Void> opened = new CompletableFuture<>();
    ChannelFuture connected = connect(loop, driver, cursor);
    connected.addListener(_ -> {
      @Nullable SslHandler handler = connected.channel().pipeline().get(SslHandler.class);
      Future<?> ready =
          handler != null && connected.isSuccess() ? handler.handshakeFuture() : connected;
      ready.addListener(result -> {
        if (result.isSuccess()) {
          opened.complete(null);
        } else {
          opened.completeExceptionally(result.cause());
        }
      });
    });
    return opened;
  }

  private ChannelFuture connect(EventLoop loop, Driver driver, ScanCursor cursor) {
    Connection connection = new Connection(driver, cursor);
    ChannelFuture result =
        new Bootstrap()
            .group(loop)
            .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(RECEIVE_BYTES))
            .handler(pipeline(connection))
            .connect(endpoint.getHost(), port(endpoint));
    result.addListener(done -> {
      if (done.isSuccess()) {
        driver.connected(connection);
        result.channel().closeFuture().addListener(_ -> reopen(loop, driver, cursor, 0));
      }
    });
    return result;
  }

  private void reopen(EventLoop loop, Driver driver, ScanCursor cursor, long delayMillis) {
    if (!driver.isRunning()) {
      return;
    }
    loop.schedule(
        () ->
            connect(loop, driver, cursor)
                .addListener(again -> {
                  if (!again.isSuccess()) {
                    reopen(loop, driver, cursor, RETRY_MILLIS);
                  }
                }),
        delayMillis,
        TimeUnit.MILLISECONDS);
  }

  private ChannelInitializer<Channel> pipeline(Connection connection) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        if (tls != null) {
          SSLEngine engine = tls.createSSLEngine(endpoint.getHost(), port(endpoint));
          SSLParameters parameters = engine.getSSLParameters();
          parameters.setEndpointIdentificationAlgorithm("HTTPS");
          engine.setSSLParameters(parameters);
          engine.setUseClientMode(true);
          channel.pipeline().addLast(new SslHandler(engine));
        }
        channel.pipeline().addLast(connection);
      }
    };
  }
}
