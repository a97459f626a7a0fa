package dev.evenkeel.frontend.http;

import dev.evenkeel.frontend.api.wire.ResponseBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.DefaultMessageSizeEstimator;
import io.netty.channel.FileRegion;
import io.netty.channel.MessageSizeEstimator;
import io.netty.handler.stream.ChunkedInput;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/// The body of a large response, streamed at the client's pace.
///
/// The body stays on the heap, and its memory is released as it is sent. Only the chunk being
/// written is copied off-heap, because whole responses for every slow client would not fit there.
/// The channel treats this class as a file region, the only message type that it writes by pulling
/// data. [Tls] treats it as chunked input and encrypts each chunk.
final class ResponseRegion extends AbstractReferenceCounted
    implements FileRegion, ChunkedInput<ByteBuf> {
  /// By default, a channel counts file regions as zero bytes and would never detect a slow client.
  static final MessageSizeEstimator SIZES =
      () -> {
        MessageSizeEstimator.Handle others = DefaultMessageSizeEstimator.DEFAULT.newHandle();
        return message ->
            message instanceof ResponseRegion region ? (int) region.count() : others.size(message);
      };

  private static final int CHUNK_BYTES = 128 * 1024;

  private final Exchange exchange;
  private final ResponseBuffer body;

  /// The index of the array being sent, and the offset within it.
  private int array;

  private int offset;
  private long transferred;

  ResponseRegion(Exchange exchange, ResponseBuffer body) {
    this.exchange = exchange;
    this.body = body;
  }

  /// @param position the position at which the previous call ended
  @Override
  public long transferTo(WritableByteChannel target, long position) throws IOException {
    int written = target.write(next());
    advance(written);
    return written;
  }

  @Override
  public ByteBuf readChunk(ByteBufAllocator allocator) {
    ByteBuffer next = next();
    int bytes = next.remaining();
    ByteBuf chunk = allocator.buffer(bytes, bytes).writeBytes(next);
    advance(bytes);
    return chunk;
  }

  private ByteBuffer next() {
    int left = body.lengthOf(array) - offset;
    return ByteBuffer.wrap(body.array(array), offset, Math.min(left, CHUNK_BYTES));
  }

  private void advance(int bytes) {
    offset += bytes;
    transferred += bytes;
    if (offset == body.lengthOf(array) && array < body.arrays() - 1) {
      body.release(array);
      array++;
      offset = 0;
      exchange.holdNoMoreThan(body.allocatedBytes() - (long) array * body.lengthOf(0));
    }
  }

  /// Releases the memory once the body has been sent or the client has disconnected.
  @Override
  protected void deallocate() {
    for (; array < body.arrays(); array++) {
      body.release(array);
    }
    exchange.release();
  }

  @Override
  public long position() {
    return 0;
  }

  @Override
  public long transferred() {
    return transferred;
  }

  @Deprecated
  @Override
  public long transfered() {
    return transferred;
  }

  @Override
  public long count() {
    return body.length();
  }

  @Override
  public boolean isEndOfInput() {
    return transferred == count();
  }

  @Override
  public long length() {
    return count();
  }

  @Override
  public long progress() {
    return transferred;
  }

  // A deprecated overload that Netty's interface still requires.
  @SuppressWarnings("InlineMeSuggester")
  @Deprecated
  @Override
  public ByteBuf readChunk(ChannelHandlerContext ctx) {
    return readChunk(ctx.alloc());
  }

  @Override
  public void close() {
    release();
  }

  /// Ignores a second call, because Netty both closes and releases a chunked input whose write
  /// failed.
  @Override
  public boolean release() {
    return refCnt() > 0 && super.release();
  }

  @Override
  public ResponseRegion retain() {
    super.retain();
    return this;
  }

  @Override
  public ResponseRegion retain(int increment) {
    super.retain(increment);
    return this;
  }

  @Override
  public ResponseRegion touch() {
    return this;
  }

  @Override
  public ResponseRegion touch(Object hint) {
    return this;
  }
}
