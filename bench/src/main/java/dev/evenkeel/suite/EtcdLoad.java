package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A closed-loop gRPC load on etcd: puts or linearizable reads of 1 KB, with uniform keys. Like the
/// generator for Evenkeel, it uses one thread, and one request at a time on each connection.
///
/// A third of the requests go to the leader, as they do for a table of three partitions.
@SuppressWarnings("FutureReturnValueIgnored")
record EtcdLoad(
    List<ChildProcess> members,
    List<Integer> ports,
    @Nullable SslContext tls,
    long keys,
    boolean writes,
    int connections)
    implements Rounds.Side {
  private static final int VALUE_BYTES = 1_024;

  /// A gRPC message starts with a flag and its length.
  private static final int PREFIX_BYTES = 5;

  /// The field `kvs` of `RangeResponse`.
  private static final int FOUND_FIELD = 2;

  /// Returns the TLS settings of a gRPC client that trusts the given CA.
  static SslContext trusting(Path authority) throws IOException {
    return SslContextBuilder.forClient()
        .trustManager(authority.toFile())
        .applicationProtocolConfig(
            new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                ApplicationProtocolNames.HTTP_2))
        .build();
  }

  /// Writes every key once.
  void fill() throws IOException {
    AtomicLong next = new AtomicLong();
    drive(ports.getFirst(), () -> next.get() < keys ? next.getAndIncrement() : -1);
  }

  @Override
  public Rounds.Cost measure(Duration length) throws IOException {
    long cpuBefore = ChildProcess.totalCpuNanos(members);
    AtomicLong operations = new AtomicLong();
    long nanos = 0;
    for (int port : ports) {
      long end = System.nanoTime() + length.toNanos() / ports.size();
      nanos +=
          drive(
              port,
              () -> {
                if (System.nanoTime() - end > 0) {
                  return -1;
                }
                operations.incrementAndGet();
                return ThreadLocalRandom.current().nextLong(keys);
              });
    }
    long cpu = ChildProcess.totalCpuNanos(members) - cpuBefore;
    return new Rounds.Cost(cpu / 1e3 / operations.get(), operations.get() * 1e9 / nanos);
  }

  /// Sends requests until `nextKey` returns −1, and returns the time since the first.
  private long drive(int port, LongSupplier nextKey) throws IOException {
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      Channel[] channels = new Channel[connections];
      for (int i = 0; i < connections; i++) {
        channels[i] = connect(loop, port);
      }
      long start = System.nanoTime();
      CompletableFuture<?>[] ends = new CompletableFuture<?>[connections];
      Arrays.setAll(ends, i -> new Caller(channels[i], nextKey).start());
      CompletableFuture.allOf(ends).orTimeout(2, TimeUnit.MINUTES).join();
      return System.nanoTime() - start;
    } catch (CompletionException e) {
      throw new IOException("a request to etcd failed", e.getCause());
    } finally {
      loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  private Channel connect(EventLoopGroup loop, int port) throws IOException {
    var connected =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    if (tls != null && channel.parent() == null) {
                      channel
                          .pipeline()
                          .addLast(tls.newHandler(channel.alloc(), "localhost", port));
                    }
                    channel
                        .pipeline()
                        .addLast(
                            Http2FrameCodecBuilder.forClient().build(),
                            new Http2MultiplexHandler(this));
                  }
                })
            .connect("127.0.0.1", port)
            .awaitUninterruptibly();
    if (!connected.isSuccess()) {
      throw new IOException("cannot connect to etcd", connected.cause());
    }
    @Nullable SslHandler handshake = connected.channel().pipeline().get(SslHandler.class);
    if (handshake != null && !handshake.handshakeFuture().awaitUninterruptibly().isSuccess()) {
      throw new IOException(
          "cannot secure a connection to etcd", handshake.handshakeFuture().cause());
    }
    return connected.channel();
  }

  /// Sends the requests of one connection, each on a new stream.
  private final class Caller {
    private final Channel connection;
    private final LongSupplier nextKey;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final byte[] value = new byte[VALUE_BYTES];

    Caller(Channel connection, LongSupplier nextKey) {
      this.connection = connection;
      this.nextKey = nextKey;
      ThreadLocalRandom.current().nextBytes(value);
    }

    CompletableFuture<Void> start() {
      connection.eventLoop().execute(this::callNext);
      return end;
    }

    private void callNext() {
      long key = nextKey.getAsLong();
      if (key < 0) {
        end.complete(null);
      } else {
        new Http2StreamChannelBootstrap(connection)
            .handler(new Call(key))
            .open()
            .addListener(opened -> {
              if (!opened.isSuccess()) {
                end.completeExceptionally(opened.cause());
              }
            });
      }
    }

    private final class Call extends SimpleChannelInboundHandler<Http2StreamFrame> {
      private final long key;
      private final ByteArrayOutputStream response = new ByteArrayOutputStream();

      Call(long key) {
        this.key = key;
      }

      @Override
      public void channelActive(ChannelHandlerContext context) {
        MessageOutput request = new MessageOutput();
        request.bytes(1, ("user" + key).getBytes(US_ASCII));
        if (writes) {
          request.bytes(2, value);
        }
        byte[] body = request.toBytes();
        Http2Headers headers =
            new DefaultHttp2Headers(false)
                .method("POST")
                .scheme(tls == null ? "http" : "https")
                .authority("localhost")
                .path(writes ? "/etcdserverpb.KV/Put" : "/etcdserverpb.KV/Range")
                .add("content-type", "application/grpc")
                .add("te", "trailers");
        context.write(new DefaultHttp2HeadersFrame(headers));
        context.writeAndFlush(
            new DefaultHttp2DataFrame(
                context.alloc().buffer().writeByte(0).writeInt(body.length).writeBytes(body),
                true));
      }

      @Override
      protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame)
          throws IOException {
        if (frame instanceof Http2DataFrame data) {
          response.writeBytes(ByteBufUtil.getBytes(data.content()));
        } else if (frame instanceof Http2HeadersFrame trailers && trailers.isEndStream()) {
          if (!trailers.headers().contains("grpc-status", "0") || !(writes || isFound())) {
            throw new IOException("key " + key + ": " + trailers.headers());
          }
          callNext();
        }
      }

      private boolean isFound() throws IOException {
        byte[] bytes = response.toByteArray();
        MessageInput in = MessageInput.of(Arrays.copyOfRange(bytes, PREFIX_BYTES, bytes.length));
        while (in.next()) {
          if (in.field() == FOUND_FIELD) {
            return true;
          }
        }
        return false;
      }

      @Override
      public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end.completeExceptionally(cause);
      }
    }
  }
}
