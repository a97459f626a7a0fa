package dev.evenkeel.node;

import dev.evenkeel.cli.Refusal;
import dev.evenkeel.cli.Settings;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.LocalExchange;
import dev.evenkeel.runtime.RealEnvironment;
import dev.evenkeel.storage.CorruptStoreException;
import dev.evenkeel.storagenode.NodeFile;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.storagenode.StorageOptions;
import dev.evenkeel.telemetry.Telemetry;
import dev.evenkeel.wal.CorruptLogException;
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
final class LocalRegion implements Region {
  private static final int ZONES_MAX = 3;

  private final Settings settings;
  private final StorageOptions storage;
  private final Path directory;
  private final Telemetry telemetry;
  private final Ends ends;
  private final Parts parts;

  /// Ordered by node number, starting at 1. A reopened node replaces its predecessor in the list.
  private final List<StorageNode> nodes = new CopyOnWriteArrayList<>();

  private final List<Reopening> reopenings = new ArrayList<>();

  /// Creates the topology without opening any node.
  ///
  /// @param parts takes ownership of the environments, which outlive the nodes
  LocalRegion(Settings settings, StorageOptions storage, Path directory, Telemetry telemetry, Ends ends, Parts parts) {
    this.settings = settings;
    this.storage = storage;
    this.directory = directory;
    this.telemetry = telemetry;
    this.ends = ends;
    this.parts = parts;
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

  /// Opens all nodes. Continues past a damaged node, so that all damage is detected in one start.
  @Override
  public Opened open() throws IOException, Refusal {
    refuseOtherShape();
    List<DamagedDirectory> directories = directories();
    setDamagedAside(directories);
    MissingZones missing =
        new MissingZones(directory, directories.stream().map(DamagedDirectory::path).toList());
    LocalNode.Shared shared =
        new LocalNode.Shared(
            settings.region(),
            zones(),
            storage,
            settings.inMemory() ? null : parts.add(StoreFolder.memory()),
            new LocalExchange<>(),
            telemetry,
            ends.fatal());
    @Nullable IOException damage = null;
    try {
      for (int number = 1; number <= directories.size(); number++) {
        DamagedDirectory each = directories.get(number - 1);
        if (!settings.inMemory()) {
          missing.look(each.path(), nodes);
        }
        try {
          nodes.add(open(new LocalNode(shared, number, each)));
        } catch (CorruptLogException | CorruptStoreException e) {
          IOException found = each.found(e);
          damage = damage == null ? found : both(damage, found);
        } catch (IOException e) {
          throw saying(each.path(), e);
        }
      }
      if (damage != null) {
        throw damage;
      }
      return new Opened(parts.add(RealEnvironment.inMemory(0, ends.fatal())), nodes);
    } catch (IOException | Refusal e) {
      closeAfter(e, nodes);
      throw e;
    }
  }

  private StorageNode open(LocalNode node) throws IOException {
    parts.add(node);
    Reopening reopening = new Reopening(nodes, nodes.size(), node::reopen, ends.stop());
    reopenings.add(reopening);
    return node.open(reopening::stopped);
  }

  @Override
  public void close() {
    reopenings.forEach(Reopening::close);
  }

  /// Prefixes an error with the node's directory if there are several zones.
  private IOException saying(Path home, IOException e) {
    return settings.zones() == 1 ? e : new IOException(home + ": " + e.getMessage(), e);
  }

  private static IOException both(IOException first, IOException second) {
    return new IOException(first.getMessage() + "; " + second.getMessage(), first);
  }

  private List<DamagedDirectory> directories() {
    return IntStream.rangeClosed(1, settings.zones())
        .mapToObj(number -> new DamagedDirectory(home(number), settings.zones(), ends.stop()))
        .toList();
  }

  /// Quarantines damaged nodes, but only if the remaining nodes are sure to have every acknowledged
  /// write.
  private void setDamagedAside(List<DamagedDirectory> directories) throws IOException, Refusal {
    if (settings.inMemory()) {
      return;
    }
    List<DamagedDirectory> damaged =
        directories.stream().filter(DamagedDirectory::isMarked).toList();
    if (2 * damaged.size() >= settings.zones() && !damaged.isEmpty()) {
      throw Refusal.because(
          "the log or store is damaged in " + damaged.size() + " of " + settings.zones() + " zones in " + directory + ", too many to rebuild from the others; restore the data directory" + " from a backup, or restore the damaged files in all zones but one and remove" + " those zones' 'damaged' markers");
    }
    for (DamagedDirectory each : damaged) {
      each.setAside();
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

  private void refuseOtherShape() throws Refusal {
    if (settings.inMemory()) {
      return;
    }
    boolean isOne = Files.exists(directory.resolve(NodeFile.NAME));
    boolean isThree =
        IntStream.rangeClosed(1, ZONES_MAX).anyMatch(number -> Files.exists(zone(number)));
    if (settings.zones() == 1 && isThree) {
      throw Refusal.because(directory + " holds a region of three zones; start it with --zones 3");
    }
    if (settings.zones() > 1 && isOne) {
      throw Refusal.because(directory + " holds a region of one zone; start it with --zones 1");
    }
  }

  private Path home(int number) {
    return settings.zones() == 1 ? directory : zone(number);
  }

  private Path zone(int number) {
    return directory.resolve("zone-" + Character.toString('a' + number - 1));
  }
}
