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

/// What a node knows of the others, and has them know beside what their groups need. Any thread.
public final class Peers {
  private final NodeParts node;
  private final Healing healing;
  private final SelfReport report;
  private final KeyPoll keyPoll;

  /// Null where access keys are not exchanged.
  private volatile @Nullable KeyExchange keys;

  private volatile Function<NodeMessage.GetVerdict, HealthVerdict> verdicts =
      _ -> HealthVerdict.unknown("the node that computes it is still starting");

  /// How often one was told; one thread's.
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

  /// Which keys clients ask the region's processes for most.
  public KeyPoll keyPoll() {
    return keyPoll;
  }

  /// Sets where the health verdict comes from when another process requests it.
  ///
  /// @param source may block
  public void serveVerdicts(Function<NodeMessage.GetVerdict, HealthVerdict> source) {
    verdicts = source;
  }

  NodeMessage verdict(NodeMessage.GetVerdict request) {
    return new NodeMessage.VerdictReport(verdicts.apply(request));
  }

  /// How a node is, as it says.
  public record Standing(About about, Disks.State disks) {}

  /// The nodes that have been there for a while, by identity, this one among them.
  public SortedMap<Long, Standing> steady() {
    SortedMap<Long, Standing> nodes = new TreeMap<>();
    healing.presence().steady().forEach(peer -> nodes.put(peer, standing(peer)));
    nodes.put(node.self(), standing(node.self()));
    return nodes;
  }

  /// As that node said last.
  public Standing standing(long peer) {
    if (peer == node.self()) {
      NodeMessage.Beat own = node.beat();
      return new Standing(own.about(), own.disks());
    }
    return new Standing(healing.presence().about(peer), node.support().disks().state(peer));
  }

  /// From now on this node's heartbeats say how its part of the archive is.
  ///
  /// @param how null while it archives nothing; any thread, quick
  public void tellArchiving(Supplier<@Nullable Archiving> how) {
    report.tellArchiving(how);
  }

  /// What the other nodes that are connected say of theirs, by identity.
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

  /// The region's time, by which changes are committed.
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

  /// The servers of global admission control, by identity. While none with that role is there,
  /// those stand in who keep the map of all partitions.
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

  /// By how much the wall clock of that node is ahead of the middle one of all.
  public Duration clockAhead(long peer) {
    return peer == node.self() ? node.clocks().ahead() : node.clocks().ahead(peer);
  }

  /// Has the leader of a group change who is in it, or who leads it; see [NodeMessage.Move].
  public void ask(long leader, NodeMessage.Move move) {
    if (leader == node.self()) {
      healing.asked(move);
    } else {
      node.messenger().send(leader, move);
    }
  }

  /// Joins what nodes know of the region's access keys.
  @FunctionalInterface
  public interface KeyExchange {
    /// Blocks.
    ///
    /// @param others what another node knows; empty for nothing
    /// @return what both know, in the same form
    String join(String others) throws IOException;
  }

  /// From now on this node tells the others which access keys it knows, and hears theirs. Blocks.
  public void exchangeKeys(KeyExchange exchange) throws IOException {
    keys = exchange;
    tellKeys();
  }

  /// The keys that are known here have changed: the others are told. Blocks.
  public void tellKeys() throws IOException {
    @Nullable KeyExchange exchange = keys;
    if (exchange != null) {
      NodeMessage.Keys all = new NodeMessage.Keys(exchange.join(""));
      node.messenger().connected().forEach(peer -> node.messenger().send(peer, all));
    }
  }

  /// Tells one of them, another each time: what a lost message said reaches all in the end. Blocks.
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
