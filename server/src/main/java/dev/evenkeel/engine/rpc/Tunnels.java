package dev.evenkeel.engine.rpc;

import dev.evenkeel.engine.rpc.RelayFrame.Step;
import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.Network;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Connects two nodes that cannot reach each other through a third node, the relay.
///
/// A tunnel carries an ordinary [Link], so the handshake and all call guarantees apply between its
/// two ends. The relay keeps no state: it passes each frame from one direct link to another.
/// Thread-safe.
///
/// @param <M> the message type
final class Tunnels<M> {
  private final NetworkMessenger<M> messenger;

  /// The tunnels that end at this node, by id.
  private final Map<Long, Tunnel> open = new ConcurrentSkipListMap<>();

  Tunnels(NetworkMessenger<M> messenger) {
    this.messenger = messenger;
  }

  /// Connects `link` to `node` through the peer of `carrier`.
  void connect(Link<M> link, int node, Link<M> carrier) {
    new Tunnel(messenger.newId(), node, carrier, link).open();
  }

  /// Handles a frame that arrived on the direct link `carrier`.
  void receive(Link<M> carrier, RelayFrame frame) {
    if (frame.forwarded()) {
      deliver(carrier, frame);
    } else {
      forward(carrier, frame);
    }
  }

  private void forward(Link<M> from, RelayFrame frame) {
    @Nullable Link<M> to = messenger.carrier(frame.node());
    if (to == null) {
      if (frame.step() != Step.CLOSE) {
        from.sendFrame(RelayFrame.close(frame.tunnel(), true, frame.node()).encode());
      }
    } else if (to.sendFrame(frame.forwardedFrom(from.node()).encode())) {
      messenger.metrics().relayed.increment();
    } else {
      messenger.metrics().dropped(RpcMetrics.Drop.FULL);
    }
  }

  private void deliver(Link<M> carrier, RelayFrame frame) {
    @Nullable Tunnel tunnel = open.get(frame.tunnel());
    if (tunnel == null && frame.step() == Step.OPEN) {
      Link<M> link = new Link<>(messenger, Handshake.ANY_NODE, carrier.node());
      new Tunnel(frame.tunnel(), frame.node(), carrier, link).open();
      link.frame(frame.payload());
    } else if (tunnel == null || !tunnel.carrier.equals(carrier) || tunnel.node != frame.node()) {
      if (frame.step() != Step.CLOSE) {
        carrier.sendFrame(RelayFrame.close(frame.tunnel(), false, frame.node()).encode());
      }
    } else if (frame.step() == Step.CLOSE) {
      tunnel.abort();
    } else {
      tunnel.link.frame(frame.payload());
    }
  }

  /// Closes the tunnels that ran over a direct link that has ended or been replaced.
  void carrierEnded(Link<M> carrier) {
    for (Tunnel tunnel : open.values()) {
      if (tunnel.carrier.equals(carrier)) {
        tunnel.abort();
      }
    }
  }

  /// One end of a tunnel.
  private final class Tunnel implements Network.Connection {
    private final long id;

    /// The number of the node at the other end.
    private final int node;

    private final Link<M> carrier;
    private final Link<M> link;

    /// Whether the next frame has to open the tunnel at the other end.
    private final AtomicBoolean opens;

    Tunnel(long id, int node, Link<M> carrier, Link<M> link) {
      this.id = id;
      this.node = node;
      this.carrier = carrier;
      this.link = link;
      this.opens = new AtomicBoolean(!link.isIncoming());
    }

    void open() {
      open.put(id, this);
      link.opened(this);
    }

    @Override
    public boolean send(ByteBuffer frame) {
      Step step = opens.getAndSet(false) ? Step.OPEN : Step.DATA;
      return open.containsKey(id)
          && carrier.sendFrame(new RelayFrame(id, step, false, node, frame).encode());
    }

    /// The relay has checked the certificate of the origin and names it in every frame.
    @Override
    public boolean mayBe(int claimed) {
      return claimed == node;
    }

    @Override
    public Network.PacketCounts packets() {
      return carrier.lanes().packets();
    }

    @Override
    public void close() {
      if (open.remove(id, this)) {
        carrier.sendFrame(RelayFrame.close(id, false, node).encode());
      }
    }

    void abort() {
      if (open.remove(id, this)) {
        link.closed(
            new ConnectionFailure(
                ConnectionFailure.Kind.LOST,
                "the connection through node " + carrier.node() + " was closed"));
      }
    }
  }
}
