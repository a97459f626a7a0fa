package dev.evenkeel.node;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.ServerTls;
import dev.evenkeel.config.Settings;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.node.access.AccessRules;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.DirectoryStart;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.node.topology.MultiProcessTopology;
import dev.evenkeel.node.wiring.AccessWiring;
import dev.evenkeel.node.wiring.NodeEncryption;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.runtime.EndpointTls;
import dev.evenkeel.replication.replica.GroupRecovery;
import dev.evenkeel.replication.storagenode.ReplicaMemory;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the reasons for which a [Node] would not start, by calling the rules of a real start.
///
/// The previous release may be running on the same directory and ports, so a check writes no file,
/// takes no lock and binds no port.
final class StartCheck {
  private static final long STORE_MEMORY_BYTES = 32L << 20;

  private final Settings settings;
  private final Set<String> obstacles = new LinkedHashSet<>();

  @FunctionalInterface
  private interface Rule {
    void check() throws IOException, CommandException;
  }

  private StartCheck(Settings settings) {
    this.settings = settings;
  }

  /// @param heap the heap that the node would have
  static List<String> obstacles(Settings settings, InetAddress bind, Heap heap) {
    StartCheck check = new StartCheck(settings);
    Path root = settings.dataDirectory().toAbsolutePath();
    check.run(() ->
        AccessRules.check(settings, bind, root, new NodeEncryption(settings).current(), false));
    check.run(check::certificates);
    List<Settings> regions =
        settings.regions().isEmpty()
            ? List.of(settings)
            : settings.regions().stream()
                .map(name ->
                    settings.ofRegion(name, root.resolve(DataDirectory.REGIONS).resolve(name)))
                .toList();
    List<Settings> stored =
        regions.stream()
            .filter(region -> region.usesDisk() && Files.exists(region.dataDirectory()))
            .toList();
    for (Settings region : stored) {
      check.run(() -> DirectoryStart.check(region));
      check.run(() -> DirectoryStart.requireRollingUpgrade(region));
    }
    @Nullable Path auditLog = settings.find(SecuritySettings.AUDIT_LOG);
    if (auditLog != null) {
      check.run(() -> AccessWiring.checkAuditLog(auditLog));
    }
    check.run(() -> requireMemory(stored, heap));
    return List.copyOf(check.obstacles);
  }

  private void run(Rule rule) {
    try {
      rule.check();
    } catch (IOException | CommandException e) {
      obstacles.add(String.valueOf(e.getMessage()));
    }
  }

  private void certificates() throws IOException {
    @Nullable ServerTls tls = settings.tls();
    if (tls != null) {
      var _ = EndpointTls.open(tls.certificate(), tls.key());
    }
    @Nullable MemberSettings member = settings.member();
    if (member != null) {
      MultiProcessTopology.checkCertificates(member);
    }
  }

  private static void requireMemory(List<Settings> regions, Heap heap) throws IOException {
    int replicas = 0;
    for (Settings region : regions) {
      Path root = region.dataDirectory();
      replicas +=
          Stream.of("", "zone-a", "zone-b", "zone-c")
              .map(node -> root.resolve(node).resolve(StoreDirectory.NAME))
              .filter(Files::isDirectory)
              .mapToInt(StartCheck::replicasIn)
              .sum();
    }
    ReplicaMemory.requireRoomToStart(heap, replicas, 1);
  }

  /// Counts the replicas that a store has flushed. A running node may delete a file meanwhile, and
  /// a start can repair a damaged one, so an unreadable store is no obstacle.
  private static int replicasIn(Path directory) {
    try (StoreMemory memory = StoreMemory.strict(STORE_MEMORY_BYTES);
        ItemStore store = RocksItemStore.openReadOnly(directory, memory)) {
      return GroupRecovery.of(store).storedReplicas();
    } catch (IOException _) {
      return 0;
    }
  }
}
