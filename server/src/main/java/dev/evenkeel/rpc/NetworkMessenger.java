package dev.evenkeel.rpc;

import static java.util.stream.Collectors.toCollection;

import dev.evenkeel.environment.ConnectionFailure;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Network;
import dev.evenkeel.rpc.CallOutcome.Failed;
import dev.evenkeel.rpc.CallOutcome.Reason;
import dev.evenkeel.rpc.RpcMeter.Drop;
import dev.evenkeel.telemetry.Telemetry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Messages between processes, over the environment's network.
///
/// @param <M> the messages
public final class NetworkMessenger<M> implements Messenger<M> {
  private final Environment environment;
  private final MessageCodec<M> codec;
  private final RpcLimits limits;
  private final RpcMeter meter;
  private final Hello hello;
  private final Handshake handshake;
  private final Tunnels<M> tunnels;

  /// By node number.
  private final ConcurrentSkipListMap<Integer, Peer<M>> peers = new ConcurrentSkipListMap<>();

  private @Nullable Receiver<M> receiver;
  private PeerListener listener = new NobodyListens();
  private Consumer<Refusal> observer = _ -> {};
  private Consumer<ConnectionFailure> gatekeeper = _ -> {};
  private Network.@Nullable Listening listening;
  private volatile boolean open;

  /// @param hello who this node is
  public NetworkMessenger(
      Environment environment,
      Telemetry telemetry,
      MessageCodec<M> codec,
      RpcLimits limits,
      Hello hello) {
    this.environment = environment;
    this.codec = codec;
    this.limits = limits;
    this.meter = new RpcMeter(telemetry);
    this.hello = hello;
    this.handshake = new Handshake(hello);
    this.tunnels = new Tunnels<>(this, hello);
    RpcMeter.gaugePeers(telemetry, this);
  }

  @Override
  public long self() {
    return hello.identity();
  }

  @Override
  public void receive(Receiver<M> newReceiver) {
    receiver = newReceiver;
  }

  @Override
  public void onPeer(PeerListener newListener) {
    listener = newListener;
  }

  /// Who hears of refused connections besides the listener: whoever decides what becomes of this
  /// node. To be set once, before [#start]; need not be.
  public void onRefusal(Consumer<Refusal> newObserver) {
    observer = newObserver;
  }

  /// Who hears of connections that others tried to make and that came to nothing: why is known, who
  /// it was is not. To be set once, before [#start]; need not be.
  public void onStranger(Consumer<ConnectionFailure> newGatekeeper) {
    gatekeeper = newGatekeeper;
  }

  @Override
  public void start() throws IOException {
    if (receiver == null) {
      throw new IllegalStateException("nobody receives");
    }
    open = true;
    listening = environment.network().listen(new Gate());
  }

  private final class Gate implements Network.Acceptor {
    @Override
    public Network.ConnectionListener accepted() {
      return new Link<>(NetworkMessenger.this, Handshake.ANY_NODE);
    }

    @Override
    public void failed(ConnectionFailure reason) {
      gatekeeper.accept(reason);
    }
  }

  /// Keeps a link to that node from now on, also if it is away now. Nodes that are not named here
  /// may connect too. After [#start].
  public void connect(int node) {
    if (!open || node == hello.node()) {
      throw new IllegalStateException("not open, or the node itself: " + node);
    }
    peer(node).want();
  }

  /// That node is no more: it is not missed, and any link to it ends.
  public void forget(int node) {
    @Nullable Peer<M> peer = peers.remove(node);
    if (peer != null) {
      peer.close();
    }
  }

  /// Connects once to an address of which nobody knows whose it is: whoever answers there becomes
  /// known, and tells of the others. After [#start].
  ///
  /// @param door a number from [NodeIdentity#NODES_MAX] on, by which the network knows the address
  public void knock(int door) {
    if (!open || door < Handshake.DOORS) {
      throw new IllegalStateException("not open, or no door: " + door);
    }
    environment.network().connect(door, new Link<>(this, door));
  }

  private Peer<M> peer(int node) {
    return peers.computeIfAbsent(
        node,
        number ->
            new Peer<>(this, number, environment.entropy().stream("rpc-reconnect-" + number)));
  }

  @Override
  public void send(long node, M message) {
    @Nullable Link<M> link = link(node);
    if (link == null) {
      meter.dropped(Drop.AWAY);
    } else if (link.identity() != node) {
      meter.dropped(Drop.OTHER_INCARNATION);
    } else {
      link.send(message);
    }
  }

  @Override
  public void call(long node, M request, Duration deadline, Consumer<CallOutcome<M>> done) {
    @Nullable Link<M> link = link(node);
    if (link == null || link.identity() != node) {
      meter.turnedAway(Reason.NOT_SENT);
      done.accept(new Failed<>(Reason.NOT_SENT));
    } else {
      link.call(request, deadline, done);
    }
  }

  @Override
  public void giveUp(long node) {
    @Nullable Link<M> link = link(node);
    if (link != null && link.identity() == node) {
      link.giveUp();
    }
  }

  private @Nullable Link<M> link(long identity) {
    @Nullable Peer<M> peer = peers.get(NodeIdentity.node(identity));
    return peer == null ? null : peer.link();
  }

  @Override
  public SortedSet<Long> connected() {
    SortedSet<Long> identities = new TreeSet<>();
    for (Peer<M> peer : peers.values()) {
      @Nullable Link<M> link = peer.link();
      if (link != null) {
        identities.add(link.identity());
      }
    }
    return identities;
  }

  @Override
  public Network.PacketCounts packets(long node) {
    @Nullable Link<M> link = link(node);
    return link == null ? Network.PacketCounts.UNKNOWN : link.packets();
  }

  @Override
  public SortedSet<Long> relayed() {
    return links().filter(Link::isRelayed).map(Link::identity).collect(toCollection(TreeSet::new));
  }

  private Stream<Link<M>> links() {
    return peers.values().stream().map(Peer::link).filter(Objects::nonNull);
  }

  /// The links over which a tunnel may run.
  List<Link<M>> carriers() {
    return hello.relays() ? links().filter(Link::mayCarry).toList() : List.of();
  }

  boolean isWanted(int node) {
    @Nullable Peer<M> peer = peers.get(node);
    return peer != null && peer.isWanted();
  }

  /// The link to that node number if a tunnel may run over it, else null.
  @Nullable Link<M> carrier(int node) {
    @Nullable Peer<M> peer = peers.get(node);
    @Nullable Link<M> link = peer == null ? null : peer.link();
    return link != null && link.mayCarry() ? link : null;
  }

  @Override
  public List<Absence> absences() {
    List<Absence> absences = new ArrayList<>();
    for (Peer<M> peer : peers.values()) {
      @Nullable Absence absence = peer.absence();
      if (absence != null) {
        absences.add(absence);
      }
    }
    return absences;
  }

  @Override
  public void close() {
    if (!open) {
      return;
    }
    open = false;
    if (listening != null) {
      listening.close();
    }
    peers.values().forEach(Peer::close);
  }

  Peer.Verdict establish(Link<M> link, Hello theirs) {
    Peer<M> peer = peer(theirs.node());
    Peer.Verdict verdict = peer.establish(link, theirs);
    if (!open) {
      // Closing may have looked at this peer before it had the link.
      peer.close();
    }
    return verdict;
  }

  void ended(Link<M> link) {
    int node = link.node();
    @Nullable ConnectionFailure failure = link.failure();
    if (node != Handshake.ANY_NODE && node < Handshake.DOORS) {
      peer(node).ended(link);
    } else if (failure != null
        && (node >= Handshake.DOORS
            || failure.kind() == ConnectionFailure.Kind.ONE_SIDE_WITHOUT_TLS)) {
      gatekeeper.accept(failure);
    }
  }

  /// Nothing arrives on an established link.
  void silent(Link<M> link) {
    @Nullable Peer<M> peer = peers.get(link.node());
    if (peer != null) {
      peer.silent();
    }
  }

  void refused(Refusal refusal) {
    meter.hit(RpcMeter.REFUSED);
    listener.refused(refusal);
    observer.accept(refusal);
  }

  Environment environment() {
    return environment;
  }

  MessageCodec<M> codec() {
    return codec;
  }

  RpcLimits limits() {
    return limits;
  }

  RpcMeter meter() {
    return meter;
  }

  Hello hello() {
    return hello;
  }

  Handshake handshake() {
    return handshake;
  }

  Tunnels<M> tunnels() {
    return tunnels;
  }

  PeerListener listener() {
    return listener;
  }

  Receiver<M> receiver() {
    if (receiver == null) {
      throw new IllegalStateException("nobody receives");
    }
    return receiver;
  }
}
