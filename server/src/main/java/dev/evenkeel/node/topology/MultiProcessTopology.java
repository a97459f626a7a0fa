package dev.evenkeel.node.topology;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NodeMessageCodec;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.control.startup.StartSequence;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.NetworkMessenger;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.rpc.RpcLimits;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.node.directory.Quarantine;
import dev.evenkeel.node.directory.RosterFile;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.runtime.NetworkOptions;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.task.LogThrottle;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.Peers;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.scrub.NodeRepair;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One node of a multi-node cluster. A router-only node uses no directory, and gets a new identity
/// and learns the cluster's ID, nodes and access keys on each start.
///
/// ```
/// <data directory>/ nodes  keys/  node  starts  log/  store/
/// ```
public final class MultiProcessTopology implements Topology {
  private static final System.Logger LOGGER =
      System.getLogger(MultiProcessTopology.class.getName());

  /// Capacity of a router-only node's in-memory log, which holds no entries.
  private static final long ROUTER_BYTES = 64L << 20;

  private static final Duration KEY_RESEND_INTERVAL = Duration.ofSeconds(10);
  private static final Duration KEY_FETCH_INTERVAL = Duration.ofMillis(100);

  private final Setup setup;
  private final MemberSettings member;
  private final StopHandlers stopHandlers;
  private final Lifecycle lifecycle;

  /// Null for a router.
  private final @Nullable RosterFile rosterFile;

  private final Zones zones;

  /// This field and the next are set when the node opens.
  private @Nullable PeerDiscovery discovery;

  private volatile @Nullable StorageNode storage;

  /// Whether the system partition has responded.
  private volatile boolean isReady;

  /// The settings of the node.
  ///
  /// @param region the region name
  /// @param directory this node's own data directory
  public record Setup(
      String region,
      MemberSettings member,
      Path directory,
      Telemetry telemetry,
      LogOptions log,
      StorageOptions storage,
      StartSequence start) {}

  /// Creates the topology without opening the node.
  ///
  /// @param lifecycle takes ownership of the environment, which outlives the node
  /// @throws IOException if the directory cannot be read
  public MultiProcessTopology(Setup setup, StopHandlers stopHandlers, Lifecycle lifecycle)
      throws IOException {
    this.setup = setup;
    this.member = setup.member;
    this.stopHandlers = stopHandlers;
    this.lifecycle = lifecycle;
    this.rosterFile = member.isRouterOnly() ? null : new RosterFile(setup.directory);
    this.zones = Zones.of(configuredRoster(), member.self().zone());
    if (rosterFile != null) {
      zones.learn(rosterFile.read());
    }
  }

  private Roster configuredRoster() {
    SortedMap<Integer, Roster.Location> places = new TreeMap<>();
    member
        .nodes()
        .forEach((number, peer) ->
            places.put(number, new Roster.Location(peer.zone(), peer.host(), peer.port())));
    if (member.isRouterOnly()) {
      // Leaving a router out of the node list ensures that no replica is placed on it.
      places.remove(member.number());
    }
    return new Roster(0, places);
  }

  @Override
  public Zones zones() {
    return zones;
  }

  @Override
  public Opened open(AffiliationSource affiliations) throws IOException, CommandException {
    if (member.isRouterOnly()) {
      Affiliation affiliation = affiliations.load(false);
      RealEnvironment environment =
          lifecycle.add(RealEnvironment.inMemory(ROUTER_BYTES, network(), stopHandlers.fatal()));
      LogOptions log = LogOptions.DEFAULT.inMemory();
      return opened(
          environment,
          open(environment, affiliation, _ -> MemoryItemStore.create(), log),
          affiliation,
          List.of());
    }
    Quarantine quarantine = quarantine();
    quarantine.setReopener(() -> stopHandlers.stop().accept(RESTART));
    StoreMemory memory = lifecycle.add(StoreDirectory.memoryOfClusterNode());
    try {
      return open(affiliations, quarantine, memory);
    } catch (Quarantine.IdentityLostException _) {
      return open(affiliations, quarantine, memory);
    }
  }

  private Opened open(AffiliationSource affiliations, Quarantine quarantine, StoreMemory memory)
      throws IOException, CommandException {
    quarantine.quarantineIfMarked();
    Affiliation affiliation = affiliations.load(quarantine.hasData());
    StoreOpener stores =
        file -> StoreDirectory.open(file, affiliation, quarantine, memory, this::onStoreStopped);
    return quarantine.openSalvaging(
        memory,
        () -> {
          RealEnvironment environment =
              lifecycle.add(RealEnvironment.open(setup.directory, network(), stopHandlers.fatal()));
          StorageNode node = open(environment, affiliation, stores, setup.log);
          return opened(
              environment,
              quarantine.watch(node, this::onStoreStopped),
              affiliation,
              List.of(quarantine));
        });
  }

  private Quarantine quarantine() {
    return new Quarantine(setup.directory, zones.places().size() + member.joins().size());
  }

  @Override
  public void abandonCluster() throws IOException {
    Objects.requireNonNull(rosterFile).delete();
    quarantine().retire("the node left this unused cluster to join its previous one");
  }

  /// Opens a node's store.
  @FunctionalInterface
  private interface StoreOpener {
    ItemStore open(NodeFile file) throws IOException;
  }

  private StorageNode open(
      RealEnvironment environment, Affiliation affiliation, StoreOpener stores, LogOptions log)
      throws IOException {
    NodeFile file = NodeFile.open(environment, setup.region, member.number(), false);
    NetworkMessenger<NodeMessage> messenger = messenger(environment, file, affiliation);
    TaskRunner runner = lifecycle.add(new TaskRunner(environment, setup.telemetry));
    messenger.onRejection(
        setup.start.guardConnections(environment, file, messenger, zones, runner));
    LogThrottle logThrottle = new LogThrottle();
    messenger.onUnidentifiedFailure(failure -> {
      if (logThrottle.isNew(failure.message(), environment.clock().monotonicNanos())) {
        LOGGER.log(
            System.Logger.Level.WARNING,
            "a connection between nodes failed, " + failure.kind() + ": " + failure.message());
      }
    });
    discovery =
        new PeerDiscovery(member, zones, rosterFile, environment, messenger, stopHandlers.stop());
    return StorageNode.open(
        new StorageNode.Setup(
            environment,
            setup.telemetry.ofNode(member.number()),
            stores.open(file),
            messenger,
            file,
            zones,
            log,
            setup.storage.withRoles(member.hasMemdsRole(), member.hasAdmissionRole())));
  }

  private Opened opened(
      RealEnvironment environment,
      StorageNode node,
      Affiliation affiliation,
      List<NodeRepair> repairs)
      throws IOException {
    storage = node;
    if (!member.joins().isEmpty() && !member.bootstraps()) {
      node.disableBootstrap();
    }
    @Nullable StorageReplica system = node.replica(SystemPartition.ID);
    boolean areAllEmpty =
        Objects.requireNonNull(discovery)
            .start(
                lifecycle.add(new TaskRunner(environment, setup.telemetry)),
                system != null && system.configuration().members().size() == 1,
                affiliation);
    if (member.bootstraps() && !areAllEmpty) {
      node.disableBootstrap();
    }
    return new Opened(environment, List.of(node), affiliation, repairs);
  }

  /// Stops the process after its store or log has stopped. The node must not continue without its
  /// writes, and its peers have the data.
  private void onStoreStopped(StoppedStoreException reason) {
    stopHandlers
        .stop()
        .accept(
            reason.getMessage() + (reason.mayReopen() ? "; restart the node" : "; check the disk"));
  }

  @Override
  public void ready() {
    isReady = true;
  }

  @Override
  public Optional<String> waitingFor() {
    return isReady || storage == null
        ? Optional.empty()
        : Optional.of(Objects.requireNonNull(discovery).waitingFor());
  }

  /// Starts exchanging access keys with peers. A joining node has none yet and receives them
  /// immediately.
  @Override
  public void shareKeys(AccessKeys keys, Tasks tasks, TaskRunner runner) throws IOException {
    Peers peers = Objects.requireNonNull(storage).peers();
    if (member.isRouterOnly()) {
      peers.exchangeKeys(others -> {
        keys.merge(others);
        return "";
      });
      fetchKeys(peers, tasks);
    } else {
      peers.exchangeKeys(keys::merge);
      try {
        // The key file may be missing a revocation, if the node was down or its disk was full.
        peers.fetchKeys();
      } catch (IOException e) {
        LOGGER.log(
            System.Logger.Level.WARNING, "cannot store the access keys yet: " + e.getMessage());
      }
    }
    runner.start(BackgroundTask.every("access-key-sender", KEY_RESEND_INTERVAL, peers::resendKeys));
  }

  /// Waits for the cluster's access keys. Without them, a router on loopback would accept any
  /// credentials.
  private static void fetchKeys(Peers peers, Tasks tasks) throws IOException {
    try {
      while (!peers.fetchKeys()) {
        tasks.pause(KEY_FETCH_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("stopped before the access keys arrived", e);
    }
  }

  @Override
  public void keysChanged() throws IOException {
    Objects.requireNonNull(storage).peers().broadcastKeys();
  }

  private NetworkMessenger<NodeMessage> messenger(
      RealEnvironment environment, NodeFile file, Affiliation affiliation) {

    return new NetworkMessenger<>(
        environment,
        setup.telemetry.ofNode(member.number()),
        new NodeMessageCodec(),
        RpcLimits.DEFAULT,
        file.sender(member.isRouterOnly()),
        affiliation);
  }

  private NetworkOptions network() {
    return new NetworkOptions(
        member.number(), member.bindAddress(), this::socketAddress, tls(member));
  }

  /// Fails if the node's certificate or its key is unusable. Changes nothing.
  public static void checkCertificates(MemberSettings member) throws IOException {
    NetworkOptions.@Nullable TlsFiles files = tls(member);
    if (files != null) {
      files.check(member.number());
    }
  }

  private static NetworkOptions.@Nullable TlsFiles tls(MemberSettings member) {
    MemberSettings.Tls tls = member.tls();
    return tls == null
        ? null
        : new NetworkOptions.TlsFiles(tls.certificate(), tls.key(), tls.authority());
  }

  /// Returns a node's address unresolved. The network resolves it on each attempt, so that nodes
  /// can change IP address.
  private @Nullable InetSocketAddress socketAddress(int number) {
    if (number >= NodeIdentity.NODES_MAX) {
      return member.joins().get(number - NodeIdentity.NODES_MAX);
    }
    Roster.@Nullable Location place = zones.place(number);
    return place == null ? null : InetSocketAddress.createUnresolved(place.host(), place.port());
  }
}
