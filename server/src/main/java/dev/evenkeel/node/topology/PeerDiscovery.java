package dev.evenkeel.node.topology;

import dev.evenkeel.cluster.message.GossipMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.NetworkMessenger;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.node.directory.RosterFile;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Discovers the region's other nodes and keeps a connection to each. Stops this node if the
/// region's node list rejects it.
final class PeerDiscovery {
  private static final System.Logger LOGGER = System.getLogger(PeerDiscovery.class.getName());

  /// Delay between attempts to contact a node of the region.
  private static final Duration JOIN_RETRY_DELAY = Duration.ofMillis(500);

  /// A connected node may be waiting for the cluster too, so a joining node keeps contacting the
  /// other addresses, once per this many delays.
  private static final int DELAYS_WHILE_CONNECTED = 4;

  /// Longer than `SelfFencing` takes to stop a node that its peers reject.
  private static final Duration REJECTION_WAIT = Duration.ofSeconds(20);

  private final MemberSettings member;
  private final Zones zones;
  private final RealEnvironment environment;
  private final NetworkMessenger<NodeMessage> messenger;
  private final Consumer<String> stop;
  private final BackgroundTask rosterWriter;

  /// The nodes to which a connection is maintained.
  private final Set<Integer> peers = ConcurrentHashMap.newKeySet();

  /// Creates the discovery service.
  ///
  /// @param file persists the latest known node list; null for a router
  /// @param stop called with the reason if this node must not run
  PeerDiscovery(
      MemberSettings member,
      Zones zones,
      @Nullable RosterFile file,
      RealEnvironment environment,
      NetworkMessenger<NodeMessage> messenger,
      Consumer<String> stop) {
    this.member = member;
    this.zones = zones;
    this.environment = environment;
    this.messenger = messenger;
    this.stop = stop;
    this.rosterWriter =
        BackgroundTask.onDemand(
            "roster-writer",
            () -> {
              if (file != null) {
                file.write(zones.published());
              }
            });
  }

  /// Starts connecting to peers. If this node is joining a cluster, blocks until it has found the
  /// cluster.
  ///
  /// @param hasOwnQuorum whether this node is the only member of the system partition
  /// @return whether this node has found all nodes empty, and must bootstrap the cluster
  boolean start(TaskRunner runner, boolean hasOwnQuorum, Affiliation affiliation)
      throws IOException {
    boolean bootstraps = false;
    runner.start(rosterWriter);
    zones.onChange(this::onRosterChanged);
    onRosterChanged();
    try {
      if (member.bootstraps()) {
        // With its own quorum, this node has bootstrapped the cluster in an earlier run.
        bootstraps = !hasOwnQuorum && joinUnlessAllEmpty(affiliation);
      } else if (!member.joins().isEmpty()) {
        join();
      } else if (hasOwnQuorum && !peers.isEmpty() && !affiliation.identity().isRecovered()) {
        awaitAnyPeer();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("stopped before joining the cluster", e);
    }
    return bootstraps;
  }

  /// Handles a change of the region's nodes or their addresses. May run on the network thread, so
  /// the file is written by a separate task.
  private void onRosterChanged() {
    Roster roster = zones.published();
    @Nullable String rejectionReason = rejectionReason(roster);
    if (rejectionReason != null) {
      stop.accept(rejectionReason);
      return;
    }
    connect();
    rosterWriter.wake();
    if (!member.isRouterOnly()) {
      messenger.connected().forEach(peer -> messenger.send(peer, new GossipMessage.Nodes(roster)));
    }
  }

  /// Returns why the region's node list forbids this node to run, or null if it may run.
  private @Nullable String rejectionReason(Roster roster) {
    int number = member.number();
    if (roster.removed().contains(number)) {
      return "node "
          + number
          + " was removed from the cluster: restart it with a new number and an empty directory";
    }
    Roster.@Nullable Location known = member.joins().isEmpty() ? null : roster.location(number);
    String zone = member.self().zone();
    return known == null || known.zone().equals(zone)
        ? null
        : "node "
            + number
            + " is registered in zone "
            + known.zone()
            + " but was started in zone "
            + zone
            + ": its replicas count for the registered zone. Correct --zone, or join with a new"
            + " number and an empty directory";
  }

  /// Connects to every other known node and disconnects from removed nodes.
  private void connect() {
    Set<Integer> others = new TreeSet<>(zones.places().keySet());
    others.remove(member.number());
    for (int other : others) {
      if (peers.add(other)) {
        messenger.connect(other);
      }
    }
    for (int removed : zones.published().removed()) {
      if (peers.remove(removed)) {
        messenger.forget(removed);
      }
    }
  }

  /// Contacts the join addresses in turn until a node returns the region's node list. Returns
  /// immediately if the list is known from a previous run. Blocks.
  private void join() throws InterruptedException {
    List<Integer> seeds = seeds();
    int attempt = 0;
    for (int delays = 0; peers.isEmpty(); delays++) {
      if (!seeds.isEmpty()
          && (messenger.connected().isEmpty() || delays % DELAYS_WHILE_CONNECTED == 0)) {
        messenger.connectToSeed(seeds.get(attempt++ % seeds.size()));
      }
      environment.tasks().pause(JOIN_RETRY_DELAY);
    }
  }

  /// Like [#join], but returns true if every join address responds as an empty node. An unreachable
  /// node may have the cluster's data, so there is no timeout. Blocks.
  private boolean joinUnlessAllEmpty(Affiliation affiliation) throws InterruptedException {
    List<Integer> unknown = seeds();
    for (int delays = 0; peers.isEmpty(); delays++) {
      unknown = unknown.stream().filter(seed -> !messenger.isEmptySeed(seed)).toList();
      if (unknown.isEmpty() && affiliation.identity().isEmpty()) {
        LOGGER.log(System.Logger.Level.INFO, "all nodes are empty; bootstrapping a new cluster");
        return true;
      }
      if (delays % DELAYS_WHILE_CONNECTED == 0) {
        (unknown.isEmpty() ? seeds() : unknown).forEach(messenger::connectToSeed);
      }
      environment.tasks().pause(JOIN_RETRY_DELAY);
    }
    return false;
  }

  /// Returns the seed numbers of the join addresses, except for this node's own address.
  private List<Integer> seeds() {
    InetSocketAddress own =
        InetSocketAddress.createUnresolved(member.self().host(), member.self().port());
    return IntStream.range(0, member.joins().size())
        .filter(index -> !member.joins().get(index).equals(own))
        .mapToObj(index -> NodeIdentity.NODES_MAX + index)
        .toList();
  }

  /// The data of a one-node cluster has a quorum without peers. If `--nodes` lists other nodes,
  /// gives them time to reject this node before it serves another cluster's data. Blocks.
  private void awaitAnyPeer() throws InterruptedException {
    long deadline = environment.clock().monotonicNanos() + REJECTION_WAIT.toNanos();
    while (messenger.connected().isEmpty() && environment.clock().monotonicNanos() - deadline < 0) {
      environment.tasks().pause(JOIN_RETRY_DELAY);
    }
  }

  /// Describes what a starting process is waiting for.
  String waitingFor() {
    if (peers.isEmpty() && !member.joins().isEmpty()) {
      String silent =
          seeds().stream()
              .filter(seed -> !messenger.isEmptySeed(seed))
              .map(seed -> member.joins().get(seed - NodeIdentity.NODES_MAX))
              .map(join -> new Roster.Location("", join.getHostString(), join.getPort()).address())
              .collect(Collectors.joining(", "));
      return silent.isEmpty()
          ? "waiting for the cluster to be bootstrapped"
          : "waiting for the region: no node list from " + silent;
    }
    String missing =
        messenger.unreachablePeers().stream()
            .map(each ->
                "node "
                    + each.node()
                    + " at "
                    + address(each.node())
                    + " ("
                    + each.cause().kind()
                    + ": "
                    + each.cause().message()
                    + ")")
            .collect(Collectors.joining(", "));
    return missing.isEmpty()
        ? "waiting for the system partition to have a leader"
        : "waiting for the region: not connected to " + missing;
  }

  private String address(int number) {
    Roster.@Nullable Location place = zones.place(number);
    return place == null ? "an unknown address" : place.address();
  }
}
