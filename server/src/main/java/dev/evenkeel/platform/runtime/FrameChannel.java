package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.Network;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// One end of a connection. Each frame is preceded by its four-byte length.
///
/// Any thread can queue frames. A single event loop task copies the queued frames into large
/// buffers and flushes once. While the socket is not writable, the queue grows up to its limit.
///
/// Futures are ignored: the result of a close is not actionable, and a failed write closes the
/// channel.
@SuppressWarnings("FutureReturnValueIgnored")
final class FrameChannel extends ByteToMessageDecoder implements Network.Connection {
  /// The target size of a batch of frames. A longer frame exceeds it.
  private static final int BATCH_BYTES = 64 << 10;

  private static final int LENGTH_BYTES = 4;

  /// How long closing waits for earlier frames to be sent.
  private static final long CLOSE_MILLIS_MAX = 1_000;

  private final FatalErrors fatal;
  private final Supplier<Network.ConnectionListener> listeners;

  /// Notified if an incoming connection fails before it has a listener. Null for an outgoing
  /// connection, whose listener is notified of such failures.
  private final Network.@Nullable Acceptor acceptor;

  private final ConnectionDiagnosis diagnosis;

  /// Whether the connection was ever established. Accessed only on the event loop.
  private boolean active;

  private final Queue<ByteBuffer> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final AtomicBoolean isDrainScheduled = new AtomicBoolean();
  private final AtomicBoolean hasProgressed = new AtomicBoolean();
  private final Runnable scheduleDrain = this::scheduleDrain;

  /// The batch being assembled by the drain. Accessed only on the event loop.
  private final List<ByteBuffer> batch = new ArrayList<>();

  /// Set on the event loop before this connection is visible to other threads.
  private @Nullable Channel channel;

  /// Set when the connection opens. Accessed only on the event loop.
  private Network.@Nullable ConnectionListener listener;

  /// The names in the peer's certificate, or null without TLS.
  private volatile @Nullable List<String> names;

  private volatile boolean closed;

  private FrameChannel(
      FatalErrors fatal,
      Supplier<Network.ConnectionListener> listeners,
      Network.@Nullable Acceptor acceptor,
      ConnectionDiagnosis diagnosis) {
    this.fatal = fatal;
    this.listeners = listeners;
    this.acceptor = acceptor;
    this.diagnosis = diagnosis;
  }

  static FrameChannel outgoing(
      FatalErrors fatal, Network.ConnectionListener listener, ConnectionDiagnosis diagnosis) {
    return new FrameChannel(fatal, () -> listener, null, diagnosis);
  }

  /// Creates an incoming channel. The acceptor supplies the listener once the connection is open.
  static FrameChannel incoming(
      FatalErrors fatal, Network.Acceptor acceptor, ConnectionDiagnosis diagnosis) {
    return new FrameChannel(fatal, acceptor::accepted, acceptor, diagnosis);
  }

  @Override
  public boolean send(ByteBuffer frame) {
    int bytes = frame.remaining();
    if (bytes > Network.FRAME_BYTES_MAX) {
      throw new IllegalArgumentException("frame too large: " + bytes + " bytes");
    }
    if (closed || queuedBytes.get() >= Network.QUEUE_BYTES_MAX) {
      return false;
    }
    queuedBytes.addAndGet(bytes);
    queue.add(frame);
    if (channel().eventLoop().inEventLoop()) {
      scheduleDrain();
    } else {
      // The requests of one iteration of an HTTP loop then share a wake-up and a packet.
      WakeupBatch.wake(scheduleDrain);
    }
    return true;
  }

  private void scheduleDrain() {
    if (isDrainScheduled.compareAndSet(false, true)) {
      try {
        channel().eventLoop().execute(this::drain);
      } catch (RejectedExecutionException _) {
        // The network has shut down, which closes the connection.
        closed = true;
      }
    }
  }

  /// Writes the queued frames. The flag is cleared before the queue is read, so a frame that is
  /// queued later schedules a new drain.
  private void drain() {
    isDrainScheduled.set(false);
    boolean written = false;
    while (channel().isWritable() && writeBatch()) {
      written = true;
    }
    if (written) {
      channel().flush();
    }
  }

  private boolean writeBatch() {
    int bytes = 0;
    while (bytes < BATCH_BYTES) {
      @Nullable ByteBuffer frame = queue.poll();
      if (frame == null) {
        break;
      }
      batch.add(frame);
      bytes += LENGTH_BYTES + frame.remaining();
    }
    if (batch.isEmpty()) {
      return false;
    }
    ByteBuf buffer = channel().alloc().directBuffer(bytes);
    for (ByteBuffer frame : batch) {
      buffer.writeInt(frame.remaining());
      buffer.writeBytes(frame);
    }
    queuedBytes.addAndGet((long) batch.size() * LENGTH_BYTES - bytes);
    batch.clear();
    channel().write(buffer);
    return true;
  }

  @Override
  public boolean takeProgress() {
    return hasProgressed.getAndSet(false);
  }

  @Override
  public long queuedBytes() {
    return queuedBytes.get();
  }

  @Override
  public Network.PacketCounts packets() {
    return LinuxTcp.packets(channel());
  }

  @Override
  public boolean mayBe(int node) {
    List<String> certified = names;
    return certified == null || NodeCertificates.identifies(node, certified);
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      channel().eventLoop().execute(this::closeNow);
    }
  }

  private void closeNow() {
    drain();
    Channel ending = channel();
    ending.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    ending.eventLoop().schedule((Runnable) ending::close, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  private Channel channel() {
    if (channel == null) {
      throw new IllegalStateException("not connected");
    }
    return channel;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    active = true;
    if (context.pipeline().get(SslHandler.class) == null) {
      open();
    }
    context.fireChannelActive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event)
      throws SSLPeerUnverifiedException {
    if (event instanceof SslHandshakeCompletionEvent end && end.isSuccess()) {
      diagnosis.onHandshakeComplete();
      names = NodeCertificates.names(context.pipeline().get(SslHandler.class));
      open();
    }
    context.fireUserEventTriggered(event);
  }

  private void open() {
    callListener(() -> {
      Network.ConnectionListener first = listeners.get();
      listener = first;
      first.opened(this);
    });
  }

  /// Calls the listener. An exception from it is treated as a fatal bug.
  private void callListener(Runnable call) {
    if (!fatal.run(call) && channel != null) {
      channel.close();
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws IOException {
    if (in.readableBytes() < LENGTH_BYTES) {
      return;
    }
    int length = in.getInt(in.readerIndex());
    if (length < 0 || length > Network.FRAME_BYTES_MAX) {
      throw diagnosis.invalidLength(length);
    }
    if (in.readableBytes() - LENGTH_BYTES >= length) {
      byte[] frame = new byte[length];
      in.skipBytes(LENGTH_BYTES).readBytes(frame);
      diagnosis.onReceived();
      Network.ConnectionListener current = listener;
      if (current != null) {
        callListener(() -> current.frame(ByteBuffer.wrap(frame)));
      }
    } else {
      hasProgressed.set(true);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      drain();
    }
    context.fireChannelWritabilityChanged();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    diagnosis.onError(cause);
    context.close();
  }

  /// Reports that the connection could not be established. Called on the event loop.
  void failed(Throwable cause) {
    closed = true;
    diagnosis.onError(cause);
    callListener(() -> listeners.get().closed(diagnosis.outgoingFailure(false)));
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext context) {
    boolean isClosedLocally = closed;
    closed = true;
    queue.clear();
    Network.ConnectionListener last = listener;
    listener = null;
    Network.@Nullable Acceptor incomingAcceptor = acceptor;
    if (incomingAcceptor == null && !active) {
      // Connecting failed, which `failed` reports.
      return;
    }
    if (incomingAcceptor == null) {
      callListener(() -> listeners.get().closed(diagnosis.outgoingFailure(isClosedLocally)));
    } else if (last != null) {
      callListener(() -> last.closed(diagnosis.incomingFailure()));
    } else if (diagnosis.incomingFailure() instanceof ConnectionFailure failure) {
      callListener(() -> incomingAcceptor.failed(failure));
    }
  }
}
