package dev.evenkeel.engine.rpc;

import static java.util.stream.Collectors.toCollection;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.CallOutcome.Failed;
import dev.evenkeel.engine.rpc.CallOutcome.Reason;
import dev.evenkeel.engine.rpc.RpcMetrics.Drop;
import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A messenger for nodes in separate processes, which uses the environment's network.
///
/// @param <M> the message type
public final class NetworkMessenger<M> implements Messenger<M> {
  private final Environment environment;
  private final MessageCodec<M> codec;
  private final RpcLimits limits;
  private final RpcMetrics metrics;
  private final Hello.Sender sender;
  private final Affiliation affiliation;
  private final Tunnels<M> tunnels;
  private final AtomicLong lastId;

  /// Keyed by node number.
  private final ConcurrentSkipListMap<Integer, Peer<M>> peers = new ConcurrentSkipListMap<>();

  private final Set<Integer> emptySeeds = ConcurrentHashMap.newKeySet();

  private @Nullable Receiver<M> receiver;
  private PeerListener listener = new NoopPeerListener();

  /// By node number. Each entry is written under the lock of its [Peer].
  final Map<Integer, Hello.Sender> latestStarts = new ConcurrentSkipListMap<>();

  private Consumer<HandshakeRejection> observer = _ -> {};
  private Consumer<ConnectionFailure> failureObserver = _ -> {};
  private Network.@Nullable Listening listening;
  private volatile boolean open;

  /// @param sender identifies this process to its peers
  public NetworkMessenger(
      Environment environment,
      Telemetry telemetry,
      MessageCodec<M> codec,
      RpcLimits limits,
      Hello.Sender sender,
      Affiliation affiliation) {
    this.environment = environment;
    this.codec = codec;
    this.limits = limits;
    this.metrics = new RpcMetrics(telemetry);
    this.sender = sender;
    this.affiliation = affiliation;
    this.tunnels = new Tunnels<>(this);
    this.lastId = new AtomicLong((sender.process() ^ sender.identity()) * Lanes.SPREAD);
    RpcMetrics.gaugePeers(telemetry, this);
  }

  @Override
  public long self() {
    return sender.identity();
  }

  @Override
  public void receive(Receiver<M> newReceiver) {
    receiver = newReceiver;
  }

  @Override
  public void onPeer(PeerListener newListener) {
    listener = newListener;
  }

  /// Sets an optional observer of rejected handshakes, in addition to the peer listener. The
  /// observer decides whether this node must stop. May be called once, before [#start].
  public void onRejection(Consumer<HandshakeRejection> newObserver) {
    observer = newObserver;
  }

  /// Makes the handshake reject whatever precedes these starts of other nodes. May be called once,
  /// before [#start].
  public void remember(Collection<Hello.Sender> starts) {
    starts.forEach(each -> latestStarts.put(each.node(), each));
  }

  /// Returns the latest known start of each other storage node, in the order of their numbers.
  public List<Hello.Sender> latestStarts() {
    return latestStarts.values().stream().filter(each -> !each.isRouter()).toList();
  }

  /// Sets an optional observer of failed connections with unidentified peers. May be called once,
  /// before [#start].
  public void onUnidentifiedFailure(Consumer<ConnectionFailure> newObserver) {
    failureObserver = newObserver;
  }

  @Override
  public void start() throws IOException {
    if (receiver == null) {
      throw new IllegalStateException("no receiver is set");
    }
    affiliation.onChange(() -> links().forEach(this::endIfOutdated));
    open = true;
    listening = environment.network().listen(new InboundAcceptor());
  }

  private final class InboundAcceptor implements Network.Acceptor {
    @Override
    public Network.ConnectionListener accepted() {
      return new Link<>(NetworkMessenger.this, Handshake.ANY_NODE);
    }

    @Override
    public void failed(ConnectionFailure reason) {
      failureObserver.accept(reason);
    }
  }

  /// Maintains a link to `node` from now on, even if it is currently unreachable. Other nodes may
  /// still connect to this one. Must be called after [#start].
  public void connect(int node) {
    if (!open || node == node()) {
      throw new IllegalStateException("messenger is not open, or the target is this node: " + node);
    }
    peer(node).maintainLink();
  }

  /// Forgets a removed node: closes any link to it and stops reporting it as unreachable.
  public void forget(int node) {
    @Nullable Peer<M> peer = peers.remove(node);
    if (peer != null) {
      peer.close();
    }
  }

  /// Makes one attempt to connect to a seed address whose node is unknown. The node that responds
  /// becomes a peer and reports the other nodes. Must be called after [#start].
  ///
  /// @param seed the number under which the network knows the address; at least
  ///   [NodeIdentity#NODES_MAX]
  public void connectToSeed(int seed) {
    if (!open || seed < Handshake.FIRST_SEED) {
      throw new IllegalStateException("messenger is not open, or invalid seed number: " + seed);
    }
    environment.network().connect(seed, new Link<>(this, seed));
  }

  /// Whether a node has responded at this seed address that it is not in a running cluster.
  public boolean isEmptySeed(int seed) {
    return emptySeeds.contains(seed);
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
      metrics.dropped(Drop.UNREACHABLE);
    } else if (link.identity() != node) {
      metrics.dropped(Drop.OTHER_INCARNATION);
    } else {
      link.lanes().select(message).send(message);
    }
  }

  @Override
  public void call(long node, M request, Duration deadline, Consumer<CallOutcome<M>> done) {
    @Nullable Link<M> link = link(node);
    if (link == null || link.identity() != node) {
      metrics.rejected(Reason.NOT_SENT);
      done.accept(new Failed<>(Reason.NOT_SENT));
    } else {
      link.lanes().select(request).call(request, deadline, done);
    }
  }

  @Override
  public void abandonCalls(long node) {
    @Nullable Link<M> link = link(node);
    if (link != null && link.identity() == node) {
      link.lanes().all().forEach(Lane::abandonCalls);
    }
  }

  private @Nullable Link<M> link(long identity) {
    return linkTo(NodeIdentity.node(identity));
  }

  @Nullable Link<M> linkTo(int node) {
    @Nullable Peer<M> peer = peers.get(node);
    return peer == null ? null : peer.link();
  }

  /// Returns a number that no other process or call gets.
  long newId() {
    return lastId.incrementAndGet();
  }

  /// Offers enough keyed lanes that the links to all storage nodes together use every network
  /// thread.
  LaneOffer newOffer() {
    long nodes = Math.max(1, peers.values().stream().filter(Peer::isWanted).count());
    long keyedLanes = Math.ceilDiv(environment.network().threads(), nodes);
    return new LaneOffer(newId(), Math.clamp(keyedLanes, 1, Lanes.KEYED_MAX));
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
  public int versionMax(long node) {
    if (node == self()) {
      return affiliation.versionMax();
    }
    @Nullable Hello hello = helloOf(node);
    return hello == null ? 0 : hello.versionMax();
  }

  @Override
  public long startCount(long node) {
    @Nullable Hello hello = node == self() ? hello(0) : helloOf(node);
    return hello == null ? -1 : hello.sender().startCount();
  }

  private @Nullable Hello helloOf(long node) {
    @Nullable Link<M> link = link(node);
    @Nullable Hello hello = link == null ? null : link.hello();
    return hello == null || hello.identity() != node ? null : hello;
  }

  @Override
  public Network.PacketCounts packets(long node) {
    @Nullable Link<M> link = link(node);
    return link == null ? Network.PacketCounts.UNKNOWN : link.lanes().packets();
  }

  @Override
  public SortedSet<Long> relayed() {
    return links().filter(Link::isRelayed).map(Link::identity).collect(toCollection(TreeSet::new));
  }

  @Override
  public @Nullable ClusterId rival() {
    return affiliation.rival();
  }

  private Stream<Link<M>> links() {
    return peers.values().stream().map(Peer::link).filter(Objects::nonNull);
  }

  /// Returns the links that can carry a tunnel.
  List<Link<M>> carriers() {
    return links().filter(Link::mayCarry).toList();
  }

  boolean isWanted(int node) {
    @Nullable Peer<M> peer = peers.get(node);
    return peer != null && peer.isWanted();
  }

  /// Returns the link to `node` if it can carry a tunnel, otherwise null.
  @Nullable Link<M> carrier(int node) {
    @Nullable Link<M> link = linkTo(node);
    return link != null && link.mayCarry() ? link : null;
  }

  @Override
  public List<UnreachablePeer> unreachablePeers() {
    List<UnreachablePeer> unreachablePeers = new ArrayList<>();
    for (Peer<M> peer : peers.values()) {
      @Nullable UnreachablePeer unreachable = peer.unreachableStatus();
      if (unreachable != null) {
        unreachablePeers.add(unreachable);
      }
    }
    return unreachablePeers;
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

  /// Returns the reason to reject a peer, or null to accept it. A new process joins the cluster of
  /// the first storage node that it accepts.
  @Nullable HandshakeRejection evaluate(Hello theirs, int expected, Network.Connection connection) {
    Handshake handshake = new Handshake(hello(0));
    @Nullable HandshakeRejection rejection = handshake.evaluate(theirs, expected, connection);
    if (rejection == null && theirs.sender().isRouter() && isWanted(theirs.node())) {
      return Handshake.routerWithNodeNumber(theirs);
    }
    if (rejection == null && expected >= Handshake.FIRST_SEED && theirs.cluster().isEmpty()) {
      emptySeeds.add(expected);
    }
    // A peer that has been migrated may send newer formats before this node has read the version.
    if (rejection == null
        && !affiliation.identity().isEmpty()
        && theirs.cluster().versionMin() >= Feature.OLDEST
        && affiliation.require(Feature.OLDEST)) {
      environment.tasks().fork("save-cluster-id", this::saveAffiliation);
    }
    if (handshake.claims(theirs)) {
      if (rejection == null && affiliation.join(theirs.cluster())) {
        environment.tasks().fork("save-cluster-id", this::saveAffiliation);
      } else if (theirs.cluster().conflictsWith(affiliation.identity())
          && theirs.sender().region().equals(sender.region())
          && connection.mayBe(theirs.node())) {
        if (theirs.cluster().replaces(affiliation.identity())) {
          affiliation.replaced();
        } else {
          affiliation.meetRival(ClusterId.parse(theirs.cluster().id()));
          affiliation.claimed();
        }
      }
    }
    return rejection;
  }

  private void saveAffiliation() {
    try {
      affiliation.save();
    } catch (IOException _) {
      // It is saved again when the system partition has responded, which reports a failure.
    }
  }

  /// Ends a link whose handshake no longer holds because this process's identity has changed. A new
  /// peer has to connect again to learn the cluster's ID.
  private void endIfOutdated(Link<M> link) {
    @Nullable Hello theirs = link.hello();
    Hello ours = hello(0);
    if (theirs == null) {
      return;
    }
    boolean isUninformed =
        theirs.cluster().stage() == ClusterIdentity.Stage.NEW
            && ours.cluster().hasId()
            && !link.sentClusterId();
    if (isUninformed
        || theirs.cluster().conflictsWith(ours.cluster())
        || !new Handshake(ours).sharesVersion(theirs)) {
      link.end();
    }
  }

  Peer.Verdict establish(Link<M> link, Hello theirs) {
    Peer<M> peer = peer(theirs.node());
    Peer.Verdict verdict = peer.establish(link, theirs);
    if (!open) {
      // A concurrent close may have visited this peer before it had the link.
      peer.close();
    }
    // The identity may have changed during the handshake.
    endIfOutdated(link);
    link.offerLanes();
    return verdict;
  }

  void ended(Link<M> link) {
    int node = link.node();
    @Nullable ConnectionFailure failure = link.failure();
    if (node != Handshake.ANY_NODE && node < Handshake.FIRST_SEED) {
      peer(node).ended(link);
    } else if (failure != null
        && (node >= Handshake.FIRST_SEED
            || failure.kind() == ConnectionFailure.Kind.TLS_MISMATCH)) {
      failureObserver.accept(failure);
    }
  }

  /// Called when an established link has gone silent.
  void silent(Link<M> link) {
    @Nullable Peer<M> peer = peers.get(link.node());
    if (peer != null) {
      peer.silent();
    }
  }

  void onRejected(HandshakeRejection rejection) {
    metrics.hit(RpcMetrics.REJECTED);
    if (rejection.byPeer() && rejection.reason() == HandshakeRejection.Reason.REPLACED) {
      affiliation.replaced();
    }
    listener.rejected(rejection);
    observer.accept(rejection);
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

  RpcMetrics metrics() {
    return metrics;
  }

  /// @param target see [Hello#target]
  Hello hello(int target) {
    return new Hello(sender, affiliation.identity(), affiliation.versionMax(), target);
  }

  int node() {
    return sender.node();
  }

  Tunnels<M> tunnels() {
    return tunnels;
  }

  PeerListener listener() {
    return listener;
  }

  Receiver<M> receiver() {
    if (receiver == null) {
      throw new IllegalStateException("no receiver is set");
    }
    return receiver;
  }
}
