package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.cluster.message.GossipMessage;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.LivenessMessage;
import dev.evenkeel.cluster.message.MonitoringMessage;
import dev.evenkeel.cluster.message.NodeDelay;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Metric;
import dev.evenkeel.replication.replica.ReplicaContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node's view of its peers, and the information that it exchanges with them outside of
/// replication. Thread-safe.
public final class Peers {
  private static final Duration KEYS_TIMEOUT = Duration.ofSeconds(1);

  private final ReplicaContext node;
  private final Healer healer;
  private final NodeReporter reporter;
  private final HotKeyCollector hotKeyCollector;

  /// Null if access keys are not exchanged.
  private volatile @Nullable KeyExchange keys;

  /// Null until the process serves clients.
  private volatile @Nullable Function<MonitoringMessage.GetVerdict, HealthVerdict> verdicts;

  private volatile boolean isWarmingUp;

  /// The number of key reminders sent, used to pick the next peer. Accessed by one thread only.
  private int resendCount;

  Peers(ReplicaContext node, Healer healer, NodeReporter reporter) {
    this.reporter = reporter;
    this.node = node;
    this.healer = healer;
    this.hotKeyCollector = new HotKeyCollector(node, healer.failureDetector());
  }

  PacketLoss packetLoss() {
    return reporter.packetLoss();
  }

  DelayMonitor delays() {
    return reporter.delays();
  }

  /// Returns the delays that this node or a connected one has last reported.
  public List<NodeDelay> delaysOf(int number) {
    return number == NodeIdentity.node(node.self())
        ? delays().delays()
        : node.messenger().connected().stream()
            .filter(peer -> NodeIdentity.node(peer) == number)
            .flatMap(peer -> status(peer).report().delays().stream())
            .toList();
  }

  /// Estimates the time of a write that meets the slowest disk and link, but no queue. It travels
  /// to the leader and to a follower, and waits for the current sync and its own.
  public long commitNanos() {
    int syncMillis =
        Stream.concat(
                delays().delays().stream(),
                node.messenger().connected().stream()
                    .flatMap(peer -> status(peer).report().delays().stream()))
            .filter(each -> each.source() == NodeDelay.Source.DISK_MIN)
            .mapToInt(NodeDelay::millis)
            .max()
            .orElse(0);
    return 2 * (delays().roundTripNanos() + Duration.ofMillis(syncMillis).toNanos());
  }

  /// Returns the round trip between zones that the operator has declared normal.
  public Duration zoneRoundTrip() {
    return node.protocol().roundTrip();
  }

  /// Adds the round trip to each peer to a gauge, in seconds.
  public void addRoundTrips(Metric metric) {
    delays().addRoundTrips(metric);
  }

  /// Returns the collector of the region's hot keys.
  public HotKeyCollector hotKeyCollector() {
    return hotKeyCollector;
  }

  /// Ends the startup, and sets the source of the health verdict for other processes.
  ///
  /// @param source may block
  public void announceServing(Function<MonitoringMessage.GetVerdict, HealthVerdict> source) {
    verdicts = source;
  }

  boolean isStarting() {
    return verdicts == null || isWarmingUp;
  }

  /// During its warm-up, a process is not ready, and its replicas do not count as healthy.
  public void setWarmingUp(boolean warmsUp) {
    isWarmingUp = warmsUp;
  }

  public boolean isWarmingUp() {
    return isWarmingUp;
  }

  NodeMessage verdict(MonitoringMessage.GetVerdict request) {
    var source = verdicts;
    return new MonitoringMessage.VerdictReport(
        source == null
            ? HealthVerdict.unknown("the node that computes it is still starting")
            : source.apply(request));
  }

  /// The status that a node has reported.
  public record NodeStatus(NodeReport report, PeerDisks.State disks) {}

  /// Returns the nodes that have been continuously reachable for a while, including this one, by
  /// ID.
  public SortedMap<Long, NodeStatus> stable() {
    SortedMap<Long, NodeStatus> nodes = new TreeMap<>();
    healer.failureDetector().stable().forEach(peer -> nodes.put(peer, status(peer)));
    nodes.put(node.self(), status(node.self()));
    return nodes;
  }

  /// Returns the nodes that have run for long enough to take leadership back, by ID. This node is
  /// one of them if any other is, because it has then run for as long.
  public Set<Long> warm() {
    FailureDetector detector = healer.failureDetector();
    long now = node.environment().clock().monotonicNanos();
    Set<Long> warm = new TreeSet<>(detector.stable());
    warm.removeIf(peer -> !detector.isWarm(peer, now));
    if (!warm.isEmpty()) {
      warm.add(node.self());
    }
    return warm;
  }

  /// Returns the status that a node last reported.
  public NodeStatus status(long peer) {
    if (peer == node.self()) {
      LivenessMessage.Heartbeat own = node.heartbeat();
      return new NodeStatus(own.report(), own.disks());
    }
    return new NodeStatus(
        healer.failureDetector().report(peer), node.support().disks().state(peer));
  }

  /// Replaces [ArchiveReport#STARTING] in this node's heartbeats.
  ///
  /// @param source returns null while the node archives nothing; must be fast and thread-safe
  public void setArchiveReportSource(Supplier<@Nullable ArchiveReport> source) {
    reporter.setArchiveReportSource(source);
  }

  /// Returns the archive reports of the connected peers, by ID.
  public SortedMap<Long, ArchiveReport> archiveReports() {
    SortedMap<Long, ArchiveReport> all = new TreeMap<>();
    for (long peer : node.messenger().connected()) {
      @Nullable ArchiveReport archiveReport = status(peer).report().archiveReport();
      if (archiveReport != null) {
        all.put(peer, archiveReport);
      }
    }
    return all;
  }

  /// Returns the region's clock, which is used for commit times.
  public Clock time() {
    return node.clocks();
  }

  /// Returns the clock by which data expires.
  public TrustedTime trustedTime() {
    return node.trustedTime();
  }

  /// Returns the clock for signatures, credentials and permissions, which stays right if a minority
  /// of the processes have a wrong one.
  public Clock agreedTime() {
    return node.clocks().agreed();
  }

  /// Returns the IDs of the global admission control servers. If no node with that role is
  /// connected, the MemDS servers stand in.
  public List<Long> admissionServers() {
    List<Long> chosen = nodesMatching(NodeReport::admits);
    return chosen.isEmpty()
        ? nodesMatching(report -> report.map() == NodeReport.MapRole.SERVER)
        : chosen;
  }

  private List<Long> nodesMatching(Predicate<NodeReport> filter) {
    return Stream.concat(Stream.of(node.self()), node.messenger().connected().stream())
        .filter(peer -> filter.test(status(peer).report()))
        .toList();
  }

  /// Returns how far a node's wall clock is ahead of the median of all nodes.
  public Duration clockAhead(long peer) {
    return peer == node.self() ? node.clocks().ahead() : node.clocks().ahead(peer);
  }

  /// Asks a group's leader to change its members or transfer leadership; see
  /// [PlacementMessage.Move].
  public void requestMove(long leader, PlacementMessage.Move move) {
    if (leader == node.self()) {
      healer.onMoveRequest(leader, move);
    } else {
      node.messenger().send(leader, move);
    }
  }

  /// Makes this node transfer its leadership to other nodes, and take none back for a while.
  public void avoidLeadership(Duration duration) {
    reporter.avoidLeadership(duration);
  }

  /// Merges the access keys known to different nodes.
  @FunctionalInterface
  public interface KeyExchange {
    /// Merges a peer's keys into the local ones. Blocks.
    ///
    /// @param others the peer's keys; empty if it has none
    /// @return the keys to pass on, in the same format; empty for a router
    String join(String others) throws IOException;
  }

  /// Starts exchanging access keys with peers. Blocks.
  public void exchangeKeys(KeyExchange exchange) throws IOException {
    keys = exchange;
    broadcastKeys();
  }

  /// Requests the access keys from one peer after another. Blocks.
  ///
  /// @return false if a peer failed to respond, and no other did
  public boolean fetchKeys() throws IOException {
    boolean isComplete = true;
    for (long peer : node.messenger().connected()) {
      CompletableFuture<CallOutcome<NodeMessage>> outcome = new CompletableFuture<>();
      node.messenger().call(peer, new GossipMessage.Keys(""), KEYS_TIMEOUT, outcome::complete);
      if (outcome.join() instanceof CallOutcome.Responded<NodeMessage>(GossipMessage.Keys all)) {
        Objects.requireNonNull(keys).join(all.ring());
        return true;
      }
      isComplete = false;
    }
    return isComplete;
  }

  /// Sends the access keys to all peers after a local change. Blocks.
  public void broadcastKeys() throws IOException {
    @Nullable KeyExchange exchange = keys;
    if (exchange != null) {
      GossipMessage.Keys all = new GossipMessage.Keys(exchange.join(""));
      node.messenger().connected().forEach(peer -> node.messenger().send(peer, all));
    }
  }

  /// Sends the access keys to the next peer in rotation, so that lost messages are eventually
  /// repaired. Blocks.
  public void resendKeys() throws IOException {
    @Nullable KeyExchange exchange = keys;
    List<Long> peers = List.copyOf(node.messenger().connected());
    if (exchange != null && !peers.isEmpty()) {
      long peer = peers.get(Math.floorMod(resendCount++, peers.size()));
      node.messenger().send(peer, new GossipMessage.Keys(exchange.join("")));
    }
  }

  @Nullable KeyExchange keys() {
    return keys;
  }
}
