package dev.evenkeel.frontend.http;

import dev.evenkeel.frontend.api.wire.JsonOut;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInboundInvoker;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// The TLS handlers between a socket and its connection, used if the endpoint has a certificate.
///
/// ```
/// socket ── SslHandler ── ChunkedWriteHandler ── RequestDecoder ── Connection
/// ```
///
/// The `ChunkedWriteHandler` pulls the next chunk of a large response once the socket has accepted
/// the previous one.
///
/// Futures are ignored: the result of a close is not actionable, and a failed write closes the
/// channel automatically.
@SuppressWarnings("FutureReturnValueIgnored")
final class Tls {
  private Tls() {}

  /// Installs the TLS handlers. Must be called before the connection's own handlers are added.
  ///
  /// @param offloadExecutor runs the handshake's cryptography, which is too slow for an event loop
  static void install(Channel channel, SslContext context, Executor offloadExecutor) {
    channel
        .pipeline()
        .addLast(new ProtocolDetector(context, offloadExecutor), new ChunkedWriteHandler());
  }

  /// Returns the pipeline stage that feeds the connection's decoder.
  static ChannelInboundInvoker source(ChannelPipeline pipeline) {
    @Nullable ChannelHandlerContext last = pipeline.context(ChunkedWriteHandler.class);
    return last == null ? pipeline : last;
  }

  /// Shuts down the output, sending a TLS `close_notify` first if the connection uses TLS.
  static void shutdownOutput(DuplexChannel channel) {
    @Nullable SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls == null) {
      channel.shutdownOutput();
    } else {
      tls.closeOutbound().addListener(_ -> channel.shutdownOutput());
    }
  }

  /// Detects whether the client uses TLS and replaces itself with the matching handler.
  private static final class ProtocolDetector extends OptionalSslHandler {
    private final Executor offloadExecutor;

    ProtocolDetector(SslContext context, Executor offloadExecutor) {
      super(context);
      this.offloadExecutor = offloadExecutor;
    }

    @Override
    protected SslHandler newSslHandler(ChannelHandlerContext context, SslContext tls) {
      return tls.newHandler(context.alloc(), offloadExecutor);
    }

    @Override
    protected ChannelHandler newNonSslHandler(ChannelHandlerContext context) {
      return new PlaintextRejector();
    }
  }

  /// Sends an error to a client that uses plain HTTP, and discards its further input.
  private static final class PlaintextRejector extends ChannelInboundHandlerAdapter {
    private static final byte[] BODY =
        JsonOut.start()
            .string("__type", "com.amazon.coral.validate#ValidationException")
            .string(
                "message", "This server requires TLS; use an endpoint that starts with https://")
            .toLine();
    private static final byte[] HEAD =
        ("HTTP/1.1 400 Bad Request\r\nServer: Server\r\nContent-Type: "
                + "application/x-amz-json-1.0\r\nConnection: close\r\nContent-Length: "
                + BODY.length
                + "\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);

    private boolean responded;

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      ReferenceCountUtil.release(message);
      if (!responded) {
        responded = true;
        ctx.writeAndFlush(Unpooled.wrappedBuffer(HEAD, BODY))
            .addListener(_ -> shutdownOutput((DuplexChannel) ctx.channel()));
      }
    }
  }
}
