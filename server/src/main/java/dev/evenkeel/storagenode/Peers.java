package dev.evenkeel.storagenode;

import dev.evenkeel.environment.Clock;
import dev.evenkeel.message.About;
import dev.evenkeel.message.Archiving;
import dev.evenkeel.message.HealthVerdict;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.paxos.Disks;
import dev.evenkeel.replica.NodeParts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node's view of its peers, and the information that it exchanges with them outside of
/// replication. Thread-safe.
public final class Peers {
  private final NodeParts node;
  private final Healing healing;
  private final SelfReport report;
  private final KeyPoll keyPoll;

  /// Null if access keys are not exchanged.
  private volatile @Nullable KeyExchange keys;

  private volatile Function<NodeMessage.GetVerdict, HealthVerdict> verdicts =
      _ -> HealthVerdict.unknown("the node that computes it is still starting");

  /// The number of key reminders sent, used to pick the next peer. Accessed by one thread only.
  private int reminded;

  Peers(NodeParts node, Healing healing, SelfReport report) {
    this.report = report;
    this.node = node;
    this.healing = healing;
    this.keyPoll = new KeyPoll(node, healing.presence());
  }

  PacketLoss packetLoss() {
    return report.packetLoss();
  }

  /// Returns the collector of the region's hot keys.
  public KeyPoll keyPoll() {
    return keyPoll;
  }

  /// Sets the source of the health verdict that is served to other processes.
  ///
  /// @param source may block
  public void serveVerdicts(Function<NodeMessage.GetVerdict, HealthVerdict> source) {
    verdicts = source;
  }

  NodeMessage verdict(NodeMessage.GetVerdict request) {
    return new NodeMessage.VerdictReport(verdicts.apply(request));
  }

  /// The status that a node has reported.
  public record Standing(About about, Disks.State disks) {}

  /// Returns the nodes that have been continuously reachable for a while, including this one, by
  /// ID.
  public SortedMap<Long, Standing> steady() {
    SortedMap<Long, Standing> nodes = new TreeMap<>();
    healing.presence().steady().forEach(peer -> nodes.put(peer, standing(peer)));
    nodes.put(node.self(), standing(node.self()));
    return nodes;
  }

  /// Returns the status that a node last reported.
  public Standing standing(long peer) {
    if (peer == node.self()) {
      NodeMessage.Beat own = node.beat();
      return new Standing(own.about(), own.disks());
    }
    return new Standing(healing.presence().about(peer), node.support().disks().state(peer));
  }

  /// Includes this node's archive status in its heartbeats from now on.
  ///
  /// @param how returns null while the node archives nothing; must be fast and thread-safe
  public void tellArchiving(Supplier<@Nullable Archiving> how) {
    report.tellArchiving(how);
  }

  /// Returns the archive reports of the connected peers, by ID.
  public SortedMap<Long, Archiving> archiving() {
    SortedMap<Long, Archiving> all = new TreeMap<>();
    for (long peer : node.messenger().connected()) {
      @Nullable Archiving said = standing(peer).about().archiving();
      if (said != null) {
        all.put(peer, said);
      }
    }
    return all;
  }

  /// Returns the region's clock, which is used for commit times.
  public Clock time() {
    return node.clocks();
  }

  /// Whether every connected node supports a feature. False during an upgrade that introduces it.
  public boolean allSupport(Predicate<About> feature) {
    return node.messenger().connected().stream()
        .allMatch(peer -> feature.test(standing(peer).about()));
  }

  /// Like [#allSupport], but also checks the last heartbeat of each unreachable node.
  public boolean allKnownSupport(Predicate<About> feature) {
    return allSupport(feature) && healing.presence().allKnownSupport(feature);
  }

  /// Returns the IDs of the global admission control servers. If no node with that role is
  /// connected, the MemDS servers stand in.
  public List<Long> admitting() {
    List<Long> chosen = that(About::admits);
    return chosen.isEmpty()
        ? that(about -> about.knowsUses() && about.map() == About.Map.KEEPS)
        : chosen;
  }

  private List<Long> that(Predicate<About> wanted) {
    return Stream.concat(Stream.of(node.self()), node.messenger().connected().stream())
        .filter(peer -> wanted.test(standing(peer).about()))
        .toList();
  }

  /// Returns how far a node's wall clock is ahead of the median of all nodes.
  public Duration clockAhead(long peer) {
    return peer == node.self() ? node.clocks().ahead() : node.clocks().ahead(peer);
  }

  /// Asks a group's leader to change its members or transfer leadership; see [NodeMessage.Move].
  public void ask(long leader, NodeMessage.Move move) {
    if (leader == node.self()) {
      healing.asked(move);
    } else {
      node.messenger().send(leader, move);
    }
  }

  /// Merges the access keys known to different nodes.
  @FunctionalInterface
  public interface KeyExchange {
    /// Merges a peer's keys into the local ones. Blocks.
    ///
    /// @param others the peer's keys; empty if it has none
    /// @return the merged keys, in the same format
    String join(String others) throws IOException;
  }

  /// Starts exchanging access keys with peers. Blocks.
  public void exchangeKeys(KeyExchange exchange) throws IOException {
    keys = exchange;
    tellKeys();
  }

  /// Sends the access keys to all peers after a local change. Blocks.
  public void tellKeys() throws IOException {
    @Nullable KeyExchange exchange = keys;
    if (exchange != null) {
      NodeMessage.Keys all = new NodeMessage.Keys(exchange.join(""));
      node.messenger().connected().forEach(peer -> node.messenger().send(peer, all));
    }
  }

  /// Sends the access keys to the next peer in rotation, so that lost messages are eventually
  /// repaired. Blocks.
  public void remindOfKeys() throws IOException {
    @Nullable KeyExchange exchange = keys;
    List<Long> peers = List.copyOf(node.messenger().connected());
    if (exchange != null && !peers.isEmpty()) {
      long peer = peers.get(Math.floorMod(reminded++, peers.size()));
      node.messenger().send(peer, new NodeMessage.Keys(exchange.join("")));
    }
  }

  @Nullable KeyExchange keys() {
    return keys;
  }
}
