package dev.evenkeel.engine.rpc;

import dev.evenkeel.engine.rpc.CallOutcome.Failed;
import dev.evenkeel.engine.rpc.CallOutcome.Reason;
import dev.evenkeel.engine.rpc.RpcMetrics.Drop;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A messenger for nodes in the same process. Messages are immutable, so they are passed by
/// reference.
///
/// Incoming messages are handled on a serial executor of the receiving node. If the environment
/// runs the task of an idle executor inline, sending needs no thread switch, and the receiver may
/// run and even respond before [#send] returns.
///
/// @param <M> the message type
public final class LocalMessenger<M> implements Messenger<M> {
  private final LocalExchange<M> exchange;
  private final Environment environment;
  private final RpcLimits limits;
  private final RpcMetrics metrics;
  private final long self;
  private final Inbox inbox;

  /// Keyed by node identity.
  private final ConcurrentSkipListMap<Long, LocalPeer<M>> peers = new ConcurrentSkipListMap<>();

  private @Nullable Receiver<M> receiver;
  private PeerListener listener = new NoopPeerListener();
  private volatile boolean open;

  /// @param target the peer's messenger
  /// @param calls this node's pending calls to the peer
  private record LocalPeer<M>(LocalMessenger<M> target, PendingCalls<M> calls) {}

  /// @param self the identity of this node
  public LocalMessenger(
      LocalExchange<M> exchange,
      Environment environment,
      Telemetry telemetry,
      RpcLimits limits,
      long self) {
    this.exchange = exchange;
    this.environment = environment;
    this.limits = limits;
    this.metrics = new RpcMetrics(telemetry);
    this.self = self;
    this.inbox =
        new Inbox(environment.tasks().serial("rpc-" + NodeIdentity.node(self)), limits.inboxMax());
    RpcMetrics.gaugePeers(telemetry, this);
  }

  @Override
  public long self() {
    return self;
  }

  @Override
  public void receive(Receiver<M> newReceiver) {
    receiver = newReceiver;
  }

  @Override
  public void onPeer(PeerListener newListener) {
    listener = newListener;
  }

  /// Announces this node to each peer before announcing the peer to this node, so that no peer
  /// receives a message from an unknown sender.
  @Override
  public void start() {
    if (receiver == null) {
      throw new IllegalStateException("no receiver is set");
    }
    open = true;
    for (LocalMessenger<M> other : exchange.join(this)) {
      other.inbox.add(() -> other.onPeerJoined(this));
      inbox.add(() -> onPeerJoined(other));
    }
  }

  private void onPeerJoined(LocalMessenger<M> other) {
    if (other.open) {
      LocalPeer<M> peer =
          new LocalPeer<>(other, new PendingCalls<>(environment, new CallBudget(limits), metrics));
      if (peers.putIfAbsent(other.self, peer) == null) {
        metrics.hit(RpcMetrics.CONNECTED);
        listener.connected(other.self);
      }
    }
  }

  private void onPeerLeft(LocalMessenger<M> other) {
    @Nullable LocalPeer<M> peer = peers.get(other.self);
    if (peer != null && peer.target.equals(other) && peers.remove(other.self, peer)) {
      metrics.hit(RpcMetrics.CONNECTION_LOST);
      peer.calls.close(Reason.LOST);
      listener.disconnected(other.self);
    }
  }

  @Override
  public void send(long node, M message) {
    @Nullable LocalPeer<M> peer = peers.get(node);
    if (peer == null) {
      metrics.dropped(Drop.UNREACHABLE);
    } else if (peer.target.inbox.offer(() -> peer.target.receiver().message(self, message))) {
      metrics.sent.increment();
    } else {
      metrics.dropped(Drop.FULL);
    }
  }

  @Override
  public void call(long node, M request, Duration deadline, Consumer<CallOutcome<M>> done) {
    @Nullable LocalPeer<M> peer = peers.get(node);
    long id = peer == null ? PendingCalls.CLOSED : peer.calls.add(deadline, 0, done);
    if (peer == null || id < 0) {
      Reason reason = id == PendingCalls.OVERLOADED ? Reason.OVERLOADED : Reason.NOT_SENT;
      metrics.rejected(reason);
      done.accept(new Failed<>(reason));
    } else if (peer.target.inbox.offer(() -> peer.target.handleRequest(this, request, peer, id))) {
      metrics.sent.increment();
    } else {
      peer.calls.fail(id, Reason.OVERLOADED);
    }
  }

  private void handleRequest(
      LocalMessenger<M> caller, M request, LocalPeer<M> callerView, long id) {
    metrics.received.increment();
    receiver()
        .request(
            caller.self,
            request,
            new Reply<>() {
              @Override
              void deliver(M response) {
                if (open) {
                  caller.inbox.add(() -> callerView.calls.complete(id, response));
                }
              }
            });
  }

  private Receiver<M> receiver() {
    if (receiver == null) {
      throw new IllegalStateException("no receiver is set");
    }
    return receiver;
  }

  @Override
  public void abandonCalls(long node) {
    @Nullable LocalPeer<M> peer = peers.get(node);
    if (peer != null) {
      peer.calls.abandonAll();
    }
  }

  @Override
  public SortedSet<Long> connected() {
    return new TreeSet<>(peers.keySet());
  }

  /// Drops queued incoming messages and fails this node's pending calls as lost.
  @Override
  public void close() {
    if (!open) {
      return;
    }
    open = false;
    inbox.close();
    for (LocalMessenger<M> other : exchange.leave(this)) {
      other.inbox.add(() -> other.onPeerLeft(this));
    }
    peers.values().forEach(peer -> peer.calls.close(Reason.LOST));
    peers.clear();
  }
}
