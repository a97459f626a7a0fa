package dev.evenkeel.tools.bench;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Sends requests on one connection and matches responses to them in order. Confined to its
/// driver's event loop.
@SuppressWarnings("FutureReturnValueIgnored") // failures are reported to the pipeline
final class Connection extends ChannelInboundHandlerAdapter {
  private final Driver driver;
  private final ScanCursor cursor;
  private final ResponseReader reader = new ResponseReader();
  private final ArrayDeque<Call> calls = new ArrayDeque<>();
  private @Nullable ChannelHandlerContext context;
  private String closeReason = "ConnectionClosed";

  /// Creates a connection for `driver`. In a scan workload, it continues from `cursor`.
  Connection(Driver driver, ScanCursor cursor) {
    this.driver = driver;
    this.cursor = cursor;
  }

  /// Whether requests can be sent.
  boolean isOpen() {
    return context != null && context.channel().isActive();
  }

  /// Returns the position in the segment that this connection scans.
  ScanCursor cursor() {
    return cursor;
  }

  /// Buffers a request until the next [#flush].
  void write(Call call, byte[] request) {
    ChannelHandlerContext to = requireContext();
    calls.add(call);
    ByteBuf buffer = to.alloc().directBuffer(request.length).writeBytes(request);
    to.write(buffer, to.voidPromise());
  }

  /// Sends the requests buffered by [#write].
  void flush() {
    requireContext().flush();
  }

  /// Closes the connection if its oldest pending request was sent before `limit`.
  void closeIfWaitingSince(long limit) {
    Call oldest = calls.peek();
    if (oldest != null && oldest.sentAt - limit < 0 && isOpen()) {
      closeReason = "Timeout";
      requireContext().close();
    }
  }

  /// Closes the connection without waiting for responses.
  void close() {
    if (context != null) {
      context.close();
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
    ByteBuf in = (ByteBuf) message;
    try {
      while (in.isReadable()) {
        Call call = calls.peek();
        if (call == null) {
          throw new java.net.ProtocolException("received a response without a pending request");
        }
        if (reader.read(in, call.operation == Operation.SCAN_PAGE)) {
          calls.remove();
          driver.completed(this, call, reader);
        }
      }
    } finally {
      in.release();
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    driver.pump();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    for (Call call = calls.poll(); call != null; call = calls.poll()) {
      driver.failed(call, closeReason);
    }
    driver.lost(this);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    closeReason = cause.getClass().getSimpleName();
    ctx.close();
  }

  private ChannelHandlerContext requireContext() {
    if (context == null) {
      throw new IllegalStateException("not connected");
    }
    return context;
  }
}
