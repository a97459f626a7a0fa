package dev.evenkeel.frontend.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;

/// Limits the rate of accepting connections to what the event loops can register. When thousands of
/// clients connect at once, a request on an existing connection waits for only a few of them.
///
/// Runs on its own thread, so a client that connects while the loops are busy waits for them once
/// rather than on every iteration.
final class AcceptThrottle extends ChannelInboundHandlerAdapter {
  /// The connections accepted before waiting for an iteration of every loop. A loop can handle at
  /// least this many sockets per iteration.
  private static final int BATCH_SIZE = 64;

  private final Collection<EventLoopState> loops;

  /// The connections accepted since the last wait for the loops.
  private int accepted;

  AcceptThrottle(Collection<EventLoopState> loops) {
    this.loops = loops;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object connection) {
    accepted++;
    ctx.fireChannelRead(connection);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    if (accepted >= BATCH_SIZE) {
      accepted = 0;
      ctx.channel().config().setAutoRead(false);
      AtomicInteger busy = new AtomicInteger(loops.size());
      for (EventLoopState loop : loops) {
        loop.inNextIteration(() -> {
          if (busy.decrementAndGet() == 0) {
            ctx.channel().config().setAutoRead(true);
          }
        });
      }
    }
    ctx.fireChannelReadComplete();
  }
}
