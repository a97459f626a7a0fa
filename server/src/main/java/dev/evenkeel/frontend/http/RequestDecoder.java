package dev.evenkeel.frontend.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundInvoker;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.util.List;

/// Netty's HTTP parser in strict mode. It stops decoding while its connection is paused.
///
/// Lines must end in CRLF. It rejects a repeated Content-Length, Content-Length together with
/// Transfer-Encoding, and any transfer coding other than a final `chunked`.
final class RequestDecoder extends HttpRequestDecoder {
  /// Bodies are copied out immediately, so there is no need to split them into small chunks.
  private static final int CHUNK_BYTES_MAX = 1024 * 1024;

  private final Connection connection;

  RequestDecoder(Connection connection, int lineBytesMax) {
    super(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(lineBytesMax)
            .setMaxHeaderSize(lineBytesMax)
            .setMaxChunkSize(CHUNK_BYTES_MAX)
            .setStrictLineParsing(true)
            .setAllowDuplicateContentLengths(false)
            .setUseRfc9112TransferEncoding(true));
    this.connection = connection;
  }

  /// Leaves bytes buffered while the connection is paused. They amount to at most one socket read,
  /// because a paused connection does not read.
  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf buffer, List<Object> out)
      throws Exception {
    if (connection.isInputEnded()) {
      buffer.skipBytes(buffer.readableBytes());
    } else if (!connection.isPaused()) {
      connection.onReceiving();
      super.decode(ctx, buffer, out);
    }
  }

  /// Bypasses the superclass while paused, because it requests another read if nothing was decoded.
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
    if (connection.isPaused()) {
      ctx.fireChannelReadComplete();
    } else {
      super.channelReadComplete(ctx);
    }
  }

  /// Decodes the bytes that were buffered while the connection was paused.
  static void resume(ChannelHandlerContext ctx) {
    ChannelInboundInvoker source = Tls.source(ctx.pipeline());
    source.fireChannelRead(Unpooled.EMPTY_BUFFER);
    source.fireChannelReadComplete();
  }
}
