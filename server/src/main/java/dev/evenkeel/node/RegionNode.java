package dev.evenkeel.node;

import dev.evenkeel.auth.AccessKeys;
import dev.evenkeel.cli.RegionMember;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.NodeMessageCodec;
import dev.evenkeel.message.Roster;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.Hello;
import dev.evenkeel.rpc.NetworkMessenger;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.rpc.RpcLimits;
import dev.evenkeel.runtime.NetworkOptions;
import dev.evenkeel.runtime.RealEnvironment;
import dev.evenkeel.storage.CorruptStoreException;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.MemoryItemStore;
import dev.evenkeel.storage.StoppedStoreException;
import dev.evenkeel.storagenode.NodeFile;
import dev.evenkeel.storagenode.Peers;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.storagenode.StorageOptions;
import dev.evenkeel.telemetry.Telemetry;
import dev.evenkeel.wal.CorruptLogException;
import dev.evenkeel.wal.LogOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One node of a multi-node cluster. A router-only node keeps no log or store on disk and gets a
/// new identity on each start.
///
/// ```
/// <data directory>/ nodes  keys/  node  log/  store/
/// ```
final class RegionNode implements Region {
  private static final System.Logger LOGGER = System.getLogger(RegionNode.class.getName());

  /// Capacity of a router-only node's in-memory log, which holds no entries.
  private static final long ROUTER_BYTES = 64L << 20;

  private static final Duration REMINDED_EVERY = Duration.ofSeconds(10);

  private final Setup setup;
  private final RegionMember member;
  private final Ends ends;
  private final Parts parts;
  private final RosterFile rosterFile;
  private final Zones zones;

  /// This field and the next are set when the node opens.
  private @Nullable Neighbours neighbours;

  private @Nullable StorageNode storage;

  /// The settings of the node.
  ///
  /// @param region the region name
  /// @param directory this node's own data directory
  record Setup(
      String region,
      RegionMember member,
      Path directory,
      Telemetry telemetry,
      StorageOptions storage) {}

  /// Creates the topology without opening the node.
  ///
  /// @param parts takes ownership of the environment, which outlives the node
  /// @throws IOException if the directory cannot be read
  RegionNode(Setup setup, Ends ends, Parts parts) throws IOException {
    this.setup = setup;
    this.member = setup.member;
    this.ends = ends;
    this.parts = parts;
    this.rosterFile = new RosterFile(setup.directory);
    this.zones = Zones.of(told(), member.self().zone());
    zones.learn(rosterFile.read());
  }

  private Roster told() {
    SortedMap<Integer, Roster.Place> places = new TreeMap<>();
    member
        .nodes()
        .forEach((number, peer) ->
            places.put(number, new Roster.Place(peer.zone(), peer.host(), peer.port())));
    if (member.onlyRoutes()) {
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
  public Opened open() throws IOException {
    if (member.onlyRoutes()) {
      RealEnvironment environment =
          parts.add(RealEnvironment.inMemory(ROUTER_BYTES, network(), ends.fatal()));
      LogOptions log = LogOptions.DEFAULT.inMemory();
      return opened(environment, open(environment, _ -> MemoryItemStore.create(), log));
    }
    DamagedDirectory home =
        new DamagedDirectory(
            setup.directory, zones.places().size() + member.joins().size(), ends.stop());
    home.setAside();
    try {
      RealEnvironment environment =
          parts.add(RealEnvironment.open(setup.directory, network(), ends.fatal()));
      return opened(environment, home.watch(open(environment, stores(home), LogOptions.DEFAULT)));
    } catch (CorruptLogException | CorruptStoreException e) {
      throw home.found(e);
    }
  }

  /// Opens a node's store.
  @FunctionalInterface
  private interface Stores {
    ItemStore open(NodeFile file) throws IOException;
  }

  private Stores stores(DamagedDirectory home) {
    return file -> StoreFolder.open(file, home, parts.add(StoreFolder.memory()), this::stopped);
  }

  private StorageNode open(RealEnvironment environment, Stores stores, LogOptions log)
      throws IOException {
    NodeFile file = NodeFile.open(environment, setup.region, member.number(), false);
    NetworkMessenger<NodeMessage> messenger = messenger(environment, file);
    Unwanted unwanted = new Unwanted(environment.clock(), messenger::connected, ends.stop());
    messenger.onRefusal(unwanted::refused);
    Repetitions strangers = new Repetitions();
    messenger.onStranger(failure -> {
      if (strangers.isNew(failure.sentence(), environment.clock().monotonicNanos())) {
        LOGGER.log(
            System.Logger.Level.WARNING,
            "a connection between nodes failed, " + failure.kind() + ": " + failure.sentence());
      }
    });
    neighbours =
        parts.add(new Neighbours(member, zones, rosterFile, environment, messenger, ends.stop()));
    return StorageNode.open(
        new StorageNode.Setup(
            environment,
            setup.telemetry.ofNode(member.number()),
            stores.open(file),
            messenger,
            file,
            zones,
            log,
            setup.storage.serving(member.keepsMap(), member.admits())));
  }

  private Opened opened(RealEnvironment environment, StorageNode node) throws IOException {
    storage = node;
    if (!member.joins().isEmpty()) {
      node.foundsNothing();
    }
    Objects.requireNonNull(neighbours).start();
    return new Opened(environment, List.of(node));
  }

  /// Stops the process after its store has stopped. The node must not continue without its writes,
  /// and its peers have the data.
  private void stopped(StoppedStoreException why) {
    ends.stop()
        .accept(
            why.getMessage() + (why.mayReopen() ? "; restart the node" : "; check the disk"));
  }

  @Override
  public void ready() {
    Objects.requireNonNull(neighbours).ready();
  }

  /// Starts exchanging access keys with peers. A joining node has none yet and receives them
  /// immediately.
  @Override
  public void share(AccessKeys keys, Tasks tasks) throws IOException {
    Peers peers = Objects.requireNonNull(storage).peers();
    peers.exchangeKeys(keys::join);
    parts
        .add(new Routine(tasks, "access-keys-of-the-region", REMINDED_EVERY, () -> remind(peers)))
        .start();
  }

  private static void remind(Peers peers) {
    try {
      peers.remindOfKeys();
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "cannot send access keys to peers: " + e.getMessage());
    }
  }

  @Override
  public void keysChanged() throws IOException {
    Objects.requireNonNull(storage).peers().tellKeys();
  }

  private NetworkMessenger<NodeMessage> messenger(RealEnvironment environment, NodeFile file) {
    long process = environment.entropy().stream("process").nextLong();
    return new NetworkMessenger<>(
        environment,
        setup.telemetry.ofNode(member.number()),
        new NodeMessageCodec(),
        RpcLimits.DEFAULT,
        Hello.of(setup.region, file.identity(), file.life(), process));
  }

  private NetworkOptions network() {
    InetSocketAddress bind = member.bindAddress();
    if (member.tls() == null
        && bind != null
        && !bind.isUnresolved()
        && !bind.getAddress().isLoopbackAddress()) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "the node port "
              + bind.getHostString()
              + ":"
              + bind.getPort()
              + " is reachable beyond loopback without TLS: anyone who can connect to it can read and"
              + " change all data and access keys; set --node-cert, --node-key and --node-ca");
    }
    return new NetworkOptions(
        member.number(), bind, this::socketAddress, tls(), NetworkOptions.QUEUE_BYTES_MAX);
  }

  private NetworkOptions.@Nullable TlsFiles tls() {
    RegionMember.Tls tls = member.tls();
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
    Roster.@Nullable Place place = zones.place(number);
    return place == null ? null : InetSocketAddress.createUnresolved(place.host(), place.port());
  }
}
