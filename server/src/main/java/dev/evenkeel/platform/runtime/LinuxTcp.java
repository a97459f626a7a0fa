package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Network.PacketCounts;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.channel.unix.RawUnixChannelOption;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// Linux socket options related to packet loss; see `tcp(7)` and `linux/tcp.h`. They have no effect
/// on other systems.
final class LinuxTcp {
  private static final int IPPROTO_TCP = 6;

  /// Offsets of `tcpi_total_retrans` and `tcpi_data_segs_out` in `struct tcp_info`.
  private static final int RETRANSMITTED_AT = 100;

  private static final int SENT_AT = 156;

  private static final ChannelOption<ByteBuffer> INFO =
      new RawUnixChannelOption("TCP_INFO", IPPROTO_TCP, 11, SENT_AT + Integer.BYTES);
  private static final ChannelOption<Integer> LINEAR_TIMEOUTS =
      new IntegerUnixChannelOption("TCP_THIN_LINEAR_TIMEOUTS", IPPROTO_TCP, 16);

  private LinuxTcp() {}

  /// While few packets are in flight, the first six retransmissions do not back off. Repeated
  /// losses then rarely stall a connection for as long as a lease.
  static void retransmitSooner(Channel channel) {
    try {
      channel.config().setOption(LINEAR_TIMEOUTS, 1);
    } catch (ChannelException _) {
      // Some sandboxed kernels lack the option. Connections work without it.
    }
  }

  static PacketCounts packets(Channel channel) {
    try {
      @Nullable ByteBuffer info = channel.config().getOption(INFO);
      if (info == null || info.limit() < SENT_AT + Integer.BYTES) {
        return PacketCounts.UNKNOWN;
      }
      info.order(ByteOrder.nativeOrder());
      return new PacketCounts(
          Integer.toUnsignedLong(info.getInt(SENT_AT)),
          Integer.toUnsignedLong(info.getInt(RETRANSMITTED_AT)));
    } catch (ChannelException _) {
      // The connection has just been closed.
      return PacketCounts.UNKNOWN;
    }
  }
}
