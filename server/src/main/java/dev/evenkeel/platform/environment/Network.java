package dev.evenkeel.platform.environment;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Frame-oriented connections between nodes.
///
/// Nodes are addressed by number; the environment maps each number to a host and port or to a
/// simulated machine. A connection delivers frames in order in each direction, and breaks rather
/// than skip one. When it breaks, it is unknown how many of the last frames were delivered.
public interface Network {
  /// Routers without a configured number get a random number from this value up. They can share one
  /// certificate.
  int FIRST_ROUTER = 32_768;

  /// The maximum frame size. Longer frames are never sent, and receiving one breaks the connection.
  int FRAME_BYTES_MAX = 16 << 20;

  /// A connection drops further frames while this many bytes are queued.
  long QUEUE_BYTES_MAX = 16L << 20;

  /// Returns the number of threads over which the connections are spread.
  default int threads() {
    return 1;
  }

  /// Accepts connections from other nodes until the returned handle is closed.
  ///
  /// @throws IOException with a message for the operator if this node cannot listen on its address
  Listening listen(Acceptor acceptor) throws IOException;

  /// Starts connecting and returns immediately. The listener receives either
  /// [ConnectionListener#opened], or [ConnectionListener#closed] with the reason.
  void connect(int node, ConnectionListener listener);

  /// A listening socket. Closing it does not affect connections that were already accepted.
  interface Listening extends AutoCloseable {
    @Override
    void close();
  }

  /// Supplies the listener for each incoming connection.
  interface Acceptor {
    ConnectionListener accepted();

    /// Reports an incoming connection that failed before it had a listener. The peer's identity is
    /// unverified, but the reason includes its address.
    default void failed(ConnectionFailure reason) {}
  }

  /// Receives the events of one connection. Calls are made one at a time, in order, on a network
  /// thread, and must not block.
  interface ConnectionListener {
    /// Called first, unless connecting fails.
    void opened(Connection connection);

    /// @param frame a heap buffer that the listener may keep
    void frame(ByteBuffer frame);

    /// Called last, exactly once.
    ///
    /// @param reason null if either side closed the connection gracefully; a [ConnectionFailure] if
    ///   the cause is known
    void closed(@Nullable IOException reason);
  }

  /// The data packet counts for one direction of a connection.
  ///
  /// @param sent the packets sent, including retransmissions
  record PacketCounts(long sent, long retransmitted) {
    public static final PacketCounts UNKNOWN = new PacketCounts(0, 0);

    public PacketCounts plus(PacketCounts other) {
      return new PacketCounts(sent + other.sent, retransmitted + other.retransmitted);
    }
  }

  /// One end of a connection. Thread-safe.
  interface Connection {
    /// Queues a frame after those sent earlier. Drops the frame if the send queue is full or the
    /// connection is closed. Returning true means only that the frame was queued.
    ///
    /// @param frame a heap buffer whose remaining bytes are sent; it must not be modified
    ///   afterwards
    boolean send(ByteBuffer frame);

    /// Returns the size of the frames that wait to be sent.
    default long queuedBytes() {
      return 0;
    }

    /// Whether a part of an incomplete frame has arrived since the last call.
    default boolean takeProgress() {
      return false;
    }

    /// Whether the peer could be the given node. False only if its certificate identifies it as
    /// something else.
    boolean mayBe(int node);

    /// Returns the packets sent so far, or [PacketCounts#UNKNOWN] if the system does not report
    /// them.
    default PacketCounts packets() {
      return PacketCounts.UNKNOWN;
    }

    /// Closes the connection after the queued frames are sent. Frames that arrive in the meantime
    /// may still be delivered.
    void close();
  }
}
