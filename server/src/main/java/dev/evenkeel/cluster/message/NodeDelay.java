package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import java.io.IOException;
import java.util.List;

/// A delay that a node has measured in the last seconds. Heartbeats carry the noticeable ones.
///
/// @param peer the number of the node at the other end of a link, otherwise 0
/// @param millis the highest recent value
/// @param isLasting whether the disk or link has been slow for long enough to be a problem
public record NodeDelay(Source source, int peer, int millis, boolean isLasting) {
  static final int REPORTED_MAX = 64;

  /// What is slow. The order is part of the wire format.
  public enum Source {
    /// How late the node's threads ran.
    CPU,
    /// The average time of a log sync.
    DISK,
    /// The average round trip, which includes the delay of both nodes' threads.
    LINK,
    /// Like [#DISK], but the lowest recent value, which a short stall does not raise.
    DISK_MIN
  }

  /// Encodes the first [#REPORTED_MAX] delays.
  static byte[] encode(List<NodeDelay> delays) {
    WireWriter out = new WireWriter(32);
    return out.list(
            delays.subList(0, Math.min(delays.size(), REPORTED_MAX)),
            each ->
                out.oneOf(List.of(Source.values()), each.source)
                    .varint(each.peer)
                    .varint(each.millis)
                    .bool(each.isLasting))
        .finish();
  }

  static List<NodeDelay> decode(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    return in.list(
        REPORTED_MAX,
        () ->
            new NodeDelay(in.oneOf(List.of(Source.values())), in.varint(), in.varint(), in.bool()));
  }
}
