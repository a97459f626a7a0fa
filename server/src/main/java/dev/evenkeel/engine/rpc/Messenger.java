package dev.evenkeel.engine.rpc;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.platform.environment.Network.PacketCounts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends and receives messages between the nodes of a cluster. See the package documentation for
/// the delivery guarantees.
///
/// Thread-safe. Only [#start] and [#close] may block.
///
/// @param <M> the message type, an immutable sealed interface defined by the caller
public interface Messenger<M> extends AutoCloseable {
  /// Returns this node's identity; see [NodeIdentity].
  long self();

  /// Sets the handler for incoming messages. Must be called once, before [#start].
  void receive(Receiver<M> receiver);

  /// Sets an optional listener for peer connections and disconnections. May be called once, before
  /// [#start].
  void onPeer(PeerListener listener);

  /// Starts accepting connections and discovering peers.
  ///
  /// @throws IOException if this node cannot listen on its address; the message is meant for the
  ///   operator
  void start() throws IOException;

  /// Sends a message at most once. While a node stays connected, it receives one thread's messages
  /// and calls with equal [MessageCodec#laneKey]s in the order they were sent. The exceptions are
  /// large calls, and messages sent while a link opens its lanes. The message is dropped and
  /// counted if the node is unreachable or a different incarnation, or if the send queue is full.
  void send(long node, M message);

  /// Sends a request and passes exactly one outcome to `done`, either on a thread of the
  /// environment or on this thread before returning. `done` must not block.
  ///
  /// @param deadline the timeout, measured from now; the outcome may arrive a few milliseconds
  ///   later
  void call(long node, M request, Duration deadline, Consumer<CallOutcome<M>> done);

  /// Fails all pending calls to `node` as lost. Responses that arrive later are dropped.
  void abandonCalls(long node);

  /// Returns the nodes to which messages can currently be sent.
  SortedSet<Long> connected();

  /// Returns the highest cluster version that a node supports, or 0 if it is not connected.
  default int versionMax(long node) {
    return Feature.NEWEST;
  }

  /// Returns how often a node's data directory has been started, or −1 if that is unknown.
  default long startCount(long node) {
    return -1;
  }

  /// Whether the node is connected or is this node.
  default boolean isConnected(long node) {
    return versionMax(node) > 0;
  }

  /// Returns the packet counts of the current connection to `node`.
  default PacketCounts packets(long node) {
    return PacketCounts.UNKNOWN;
  }

  /// Returns the [#connected] nodes that are reachable only through a relay.
  default SortedSet<Long> relayed() {
    return new TreeSet<>();
  }

  /// Returns the nodes that should have a direct connection but do not, ordered by node number.
  default List<UnreachablePeer> unreachablePeers() {
    return List.of();
  }

  /// See [Affiliation#rival].
  default @Nullable ClusterId rival() {
    return null;
  }

  /// Fails all pending calls and closes all connections.
  @Override
  void close();
}
