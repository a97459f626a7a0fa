package dev.evenkeel.node.topology;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.LocalExchange;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.node.directory.MissingZones;
import dev.evenkeel.node.directory.Quarantine;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.node.directory.ZoneStarts;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The storage nodes of a single-process region: one per zone, each with its own directory, log and
/// store.
///
/// ```
/// one zone      <data directory>/ node  log/  store/
/// three zones   <data directory>/ zone-a/ node  log/  store/    zone-b/ …    zone-c/ …
/// ```
public final class SingleProcessTopology implements Topology {
  private static final int ZONES_MAX = 3;

  private final Settings settings;
  private final LogOptions log;
  private final StorageOptions storage;
  private final Path directory;
  private final Telemetry telemetry;
  private final StopHandlers stopHandlers;
  private final Lifecycle lifecycle;

  /// Ordered by node number, starting at 1. A reopened node replaces its predecessor in the list.
  private final List<StorageNode> nodes = new CopyOnWriteArrayList<>();

  private final List<StoreReopener> reopeners = new ArrayList<>();

  /// Creates the topology without opening any node.
  ///
  /// @param lifecycle takes ownership of the environments, which outlive the nodes
  public SingleProcessTopology(
      Settings settings,
      LogOptions log,
      StorageOptions storage,
      Path directory,
      Telemetry telemetry,
      StopHandlers stopHandlers,
      Lifecycle lifecycle) {
    this.settings = settings;
    this.log = log;
    this.storage = storage;
    this.directory = directory;
    this.telemetry = telemetry;
    this.stopHandlers = stopHandlers;
    this.lifecycle = lifecycle;
  }

  /// Returns the zone assignment: node 1 in zone a, node 2 in zone b, and so on.
  @Override
  public Zones zones() {
    SortedMap<Integer, String> zones = new TreeMap<>();
    for (int number = 1; number <= settings.zones(); number++) {
      zones.put(number, Character.toString('a' + number - 1));
    }
    return new Zones(zones);
  }

  /// Opens all nodes. A node whose damage costs its identity gets a new one only after all nodes
  /// have been tried, because two such nodes cannot be rebuilt.
  @Override
  public Opened open(AffiliationSource affiliations) throws IOException, CommandException {
    requireSameZoneCount();
    List<Quarantine> quarantines = quarantines();
    ZoneStarts starts =
        new ZoneStarts(
            settings.inMemory() || settings.zones() == 1
                ? List.of()
                : quarantines.stream().map(Quarantine::path).toList());
    starts.requireNoOldCopy();
    Opened opened;
    try {
      opened = open(affiliations, quarantines);
    } catch (Quarantine.IdentityLostException _) {
      nodes.clear();
      reopeners.clear();
      opened = open(affiliations, quarantines);
    }
    starts.record();
    return opened;
  }

  private Opened open(AffiliationSource affiliations, List<Quarantine> quarantines)
      throws IOException, CommandException {
    quarantineDamaged(quarantines);
    MissingZones missing =
        new MissingZones(directory, quarantines.stream().map(Quarantine::path).toList());
    boolean hasData = false;
    for (Quarantine each : quarantines) {
      hasData |= !settings.inMemory() && each.hasData();
    }
    Affiliation affiliation = affiliations.load(hasData);
    EmbeddedNode.Shared shared =
        new EmbeddedNode.Shared(
            settings.region(),
            affiliation,
            zones(),
            log,
            storage,
            settings.inMemory() ? null : lifecycle.add(StoreDirectory.memory()),
            new LocalExchange<>(),
            telemetry,
            stopHandlers.fatal());
    @Nullable IOException damage = null;
    try {
      for (int number = 1; number <= quarantines.size(); number++) {
        Quarantine each = quarantines.get(number - 1);
        if (!settings.inMemory()) {
          missing.check(each.path(), nodes);
        }
        try {
          nodes.add(open(new EmbeddedNode(shared, number, each)));
        } catch (Quarantine.IdentityLostException e) {
          damage = e;
        } catch (IOException e) {
          throw withDirectory(each.path(), e);
        }
      }
      if (damage != null) {
        throw damage;
      }
      return new Opened(
          lifecycle.add(RealEnvironment.inMemory(0, stopHandlers.fatal())),
          nodes,
          affiliation,
          List.copyOf(quarantines));
    } catch (IOException | CommandException e) {
      closeAfter(e, nodes);
      throw e;
    }
  }

  private StorageNode open(EmbeddedNode node) throws IOException {
    lifecycle.add(node);
    StoreReopener reopener =
        new StoreReopener(nodes, nodes.size(), node::reopen, stopHandlers.stop());
    reopeners.add(reopener);
    node.quarantine().setReopener(reopener::repair);
    return node.open(reopener::onStoreStopped);
  }

  @Override
  public void close() {
    reopeners.forEach(StoreReopener::close);
  }

  /// Prefixes an error with the node's directory if there are several zones.
  private IOException withDirectory(Path home, IOException e) {
    return settings.zones() == 1 ? e : new IOException(home + ": " + e.getMessage(), e);
  }

  private List<Quarantine> quarantines() {
    return IntStream.rangeClosed(1, settings.zones())
        .mapToObj(number -> new Quarantine(home(number), settings.zones()))
        .toList();
  }

  /// Quarantines damaged nodes, but only if the remaining nodes are sure to have every acknowledged
  /// write.
  private void quarantineDamaged(List<Quarantine> quarantines)
      throws IOException, CommandException {
    if (settings.inMemory()) {
      return;
    }
    List<Quarantine> damaged = new ArrayList<>();
    for (Quarantine each : quarantines) {
      if (each.isMarked()) {
        damaged.add(each);
      }
    }
    if (2 * damaged.size() >= settings.zones() && !damaged.isEmpty()) {
      throw CommandException.failure(
          "the log or store is damaged in "
              + damaged.size()
              + " of "
              + settings.zones()
              + " zones in "
              + directory
              + ", too many to rebuild from the others; restore the data directory"
              + " from a backup, or restore the damaged files in all zones but one and run 'evenkeel unblock'. 'evenkeel dump' rescues what is readable");
    }
    for (Quarantine each : damaged) {
      each.quarantineIfMarked();
    }
  }

  private static void closeAfter(Exception cause, List<StorageNode> nodes) {
    for (StorageNode node : nodes) {
      try {
        node.close();
      } catch (IOException e) {
        cause.addSuppressed(e);
      }
    }
  }

  private void requireSameZoneCount() throws CommandException {
    if (settings.inMemory()) {
      return;
    }
    boolean isOne = Files.exists(directory.resolve(NodeFile.NAME));
    boolean isThree =
        IntStream.rangeClosed(1, ZONES_MAX).anyMatch(number -> Files.exists(zone(number)));
    if (settings.zones() == 1 && isThree) {
      throw CommandException.failure(
          directory + " holds a region of three zones; start it with --zones 3");
    }
    if (settings.zones() > 1 && isOne) {
      throw CommandException.failure(
          directory + " holds a region of one zone; start it with --zones 1");
    }
  }

  private Path home(int number) {
    return settings.zones() == 1 ? directory : zone(number);
  }

  private Path zone(int number) {
    return directory.resolve("zone-" + Character.toString('a' + number - 1));
  }
}
