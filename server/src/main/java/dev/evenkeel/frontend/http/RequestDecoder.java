package dev.evenkeel.frontend.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundInvoker;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.util.AsciiString;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Netty's HTTP parser in strict mode. It stops decoding while its connection is paused.
///
/// Lines must end in CRLF. It rejects a repeated Content-Length, Content-Length together with
/// Transfer-Encoding, and any transfer coding other than a final `chunked`.
final class RequestDecoder extends HttpRequestDecoder {
  /// Bodies are copied out immediately, so there is no need to split them into small chunks.
  private static final int CHUNK_BYTES_MAX = 1024 * 1024;

  /// Limits on the header names that a connection remembers.
  private static final int NAMES_MAX = 16;

  private static final int NAME_BYTES_MAX = 32;

  private final Connection connection;

  /// The previous request's header names, by position. A client sends the same names in the same
  /// order, so reusing them saves copying and hashing each one.
  private final @Nullable AsciiString[] names = new @Nullable AsciiString[NAMES_MAX];

  /// The position of the next header in the current request.
  private int position;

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

  @Override
  protected HttpMessage createMessage(String[] initialLine) throws Exception {
    position = 0;
    return super.createMessage(initialLine);
  }

  @Override
  protected AsciiString splitHeaderName(byte[] line, int start, int length) {
    if (position == NAMES_MAX || length > NAME_BYTES_MAX) {
      return super.splitHeaderName(line, start, length);
    }
    AsciiString name = names[position];
    if (name == null || !matches(name, line, start, length)) {
      name = super.splitHeaderName(line, start, length);
      names[position] = name;
    }
    position++;
    return name;
  }

  private static boolean matches(AsciiString name, byte[] line, int start, int length) {
    int from = name.arrayOffset();
    return Arrays.equals(name.array(), from, from + name.length(), line, start, start + length);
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
