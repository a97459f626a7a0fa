package dev.evenkeel.frontend.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.FileRegion;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;

/// An in-memory connection in which the test controls how many bytes the client reads. Initially
/// there is no limit.
final class ClientChannel extends EmbeddedChannel {
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final List<ClientChannel> served;
  private long window = Long.MAX_VALUE;

  ClientChannel() {
    this(new ArrayList<>());
  }

  /// @param served a list to which the channel adds itself on every write
  ClientChannel(List<ClientChannel> served) {
    this.served = served;
  }

  /// Allows the client to read this many more bytes.
  void allowRead(long bytes) {
    window = bytes;
    flush();
  }

  /// Returns the bytes that the client has read since the last call.
  byte[] received() {
    byte[] bytes = received.toByteArray();
    received.reset();
    return bytes;
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer unsent) throws IOException {
    served.add(this);
    while (window > 0 && unsent.current() != null) {
      if (unsent.current() instanceof FileRegion region) {
        unsent.progress(region.transferTo(new Window(), region.transferred()));
        removeWhen(region.transferred() == region.count(), unsent);
      } else {
        ByteBuf buffer = (ByteBuf) unsent.current();
        int count = (int) Math.min(window, buffer.readableBytes());
        buffer.readBytes(received, count);
        window -= count;
        unsent.progress(count);
        removeWhen(!buffer.isReadable(), unsent);
      }
    }
  }

  private static void removeWhen(boolean sent, ChannelOutboundBuffer unsent) {
    if (sent) {
      unsent.remove();
    }
  }

  private final class Window implements WritableByteChannel {
    @Override
    public int write(ByteBuffer source) {
      int count = (int) Math.min(window, source.remaining());
      byte[] taken = new byte[count];
      source.get(taken);
      received.writeBytes(taken);
      window -= count;
      return count;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }
}
