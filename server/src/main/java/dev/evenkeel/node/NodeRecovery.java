package dev.evenkeel.node;

import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.recovery.FencedArchive;
import dev.evenkeel.control.recovery.Recovery;
import dev.evenkeel.control.recovery.Remains;
import dev.evenkeel.control.recovery.Reports;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.RecoveryFiles;
import dev.evenkeel.node.directory.RosterFile;
import dev.evenkeel.node.directory.ScratchDirectory;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.tools.cli.server.Survivor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Runs `evenkeel recover` on the data directory of a stopped node, which it holds until it is
/// closed.
final class NodeRecovery implements Survivor {
  private static final int CONNECT_MILLIS = 2_000;

  private final Settings settings;
  private final MemberSettings member;
  private final Lifecycle lifecycle;
  private final RecoveryFiles files;
  private final Path home;
  private final StoreMemory memory;
  private final ScratchDirectory scratch;
  private final Reports reports;

  private NodeRecovery(Settings settings, MemberSettings member, Lifecycle lifecycle)
      throws IOException, CommandException {
    this.settings = settings;
    this.member = member;
    this.lifecycle = lifecycle;
    DataDirectory directory = lifecycle.add(DataDirectory.open(settings.dataDirectory()));
    this.files = new RecoveryFiles(directory);
    this.home = directory.path();
    files.requireRecoverable();
    requireOwner();
    this.memory = lifecycle.add(StoreDirectory.memory());
    this.scratch = new ScratchDirectory(home);
    List<Remains> remains = remains(directory.affiliation(true).identity().id());
    this.reports = new Reports(lifecycle.add(scratch.open()).store(), member.number(), remains);
  }

  static Survivor open(Settings settings) throws IOException, CommandException {
    @Nullable MemberSettings member = settings.member();
    if (member == null || member.isRouterOnly()) {
      throw CommandException.usage(
          "pass the settings of a storage node of a multi-node cluster, for example with --config");
    }
    if (DataDirectory.isNew(settings.dataDirectory())) {
      throw CommandException.failure(
          "no node has run in "
              + settings.dataDirectory()
              + "; run this command on a surviving node");
    }
    Lifecycle lifecycle = new Lifecycle();
    try {
      return new NodeRecovery(settings, member, lifecycle);
    } catch (IOException | CommandException e) {
      lifecycle.close();
      throw e;
    }
  }

  /// The node could not use files that another user has created.
  private void requireOwner() throws IOException, CommandException {
    UserPrincipal user = Files.getOwner(files.begin());
    files.discardUnfinished();
    if (!user.equals(files.owner())) {
      throw CommandException.failure(
          "run this command as the user "
              + files.owner().getName()
              + ", who owns the files in "
              + home);
    }
  }

  private List<Remains> remains(String cluster) throws IOException {
    Disk disk = environment(home).disk();
    long identity = NodeFile.identity(disk);
    if (identity != 0 && NodeIdentity.node(identity) != member.number()) {
      throw new IOException(
          "this data directory belongs to node "
              + NodeIdentity.node(identity)
              + ", not to node "
              + member.number());
    }
    String name = "node " + member.number();
    @Nullable ItemStore current = store(home);
    String id = clusterOf(current, cluster);
    List<Remains> all = new ArrayList<>(List.of(new Remains(name, id, identity, disk, current)));
    for (Path path : files.quarantined()) {
      @Nullable ItemStore store = store(path);
      // A node also quarantines a cluster that it has bootstrapped by mistake.
      if (id.isEmpty() || clusterOf(store, id).equals(id)) {
        all.add(
            new Remains(
                name + " (" + path.getFileName() + ")",
                clusterOf(store, id),
                0,
                environment(path).disk(),
                store));
      }
    }
    return all;
  }

  private @Nullable ItemStore store(Path directory) {
    try {
      return lifecycle.add(
          RocksItemStore.openReadOnly(directory.resolve(StoreDirectory.NAME), memory));
    } catch (IOException _) {
      // The plan reports this.
      return null;
    }
  }

  private static String clusterOf(@Nullable ItemStore store, String otherwise) {
    try {
      byte @Nullable [] item = store == null ? null : store.get(RegionId.storedKey());
      return item == null ? otherwise : RegionId.decode(item);
    } catch (IOException _) {
      return otherwise;
    }
  }

  private RealEnvironment environment(Path directory) throws IOException {
    return lifecycle.add(RealEnvironment.open(directory, NodeLauncher::report));
  }

  @Override
  public void writeReport(OutputStream file) throws IOException {
    files.hold();
    reports.write(file);
  }

  @Override
  public void addReport(InputStream file) throws IOException {
    reports.add(file);
  }

  @Override
  public Survivor.Plan plan(boolean usesArchive) throws IOException {
    Recovery.Plan plan = recovery(usesArchive).plan();
    return new Survivor.Plan(plan.cluster().plan(), plan.rows(), plan.notes());
  }

  @Override
  public void confirm(String id, boolean usesArchive) throws IOException, CommandException {
    Recovery recovery = recovery(usesArchive);
    Path target = files.begin();
    try {
      Recovery.Plan plan;
      try (ItemStore store =
          RocksItemStore.open(
              RocksSettings.of(target.resolve(StoreDirectory.NAME)), memory, _ -> {})) {
        plan = recovery.build(store);
      }
      if (!plan.cluster().plan().equals(id)) {
        throw CommandException.failure(
            "'"
                + id
                + "' is not the current plan, so nothing was changed. Pass the same reports and archive on every survivor. If the plan keeps changing, nodes are still writing to the archive; stop them");
      }
      NodeFile.create(environment(target).disk(), settings.region(), plan.identity());
      files.hold();
      @Nullable ObjectStore archive = recovery.archive();
      if (archive != null) {
        FencedArchive.fence(archive, plan.cluster());
      }
      files.confirm(plan.cluster());
    } finally {
      files.discardUnfinished();
    }
  }

  private Recovery recovery(boolean usesArchive) throws IOException {
    requireOthersStopped();
    return new Recovery(environment(home), reports, usesArchive ? openArchive() : null, scratch);
  }

  private @Nullable ObjectStore openArchive() throws IOException {
    @Nullable ObjectStore archive = ArchiveWiring.open(settings, lifecycle);
    if (archive != null) {
      FencedArchive.requireAvailable(archive);
    }
    return archive;
  }

  /// A running node is not lost, and its data must not be given up by accident.
  private void requireOthersStopped() throws IOException {
    Roster roster = new RosterFile(home).read();
    Map<Integer, Roster.Location> others = new TreeMap<>(roster.nodes());
    member
        .nodes()
        .forEach((node, peer) ->
            others.put(node, new Roster.Location(peer.zone(), peer.host(), peer.port())));
    others.keySet().removeAll(roster.removed());
    reports.nodes().forEach(others::remove);
    for (Map.Entry<Integer, Roster.Location> other : others.entrySet()) {
      if (isListening(other.getValue())) {
        throw new IOException(
            "node "
                + other.getKey()
                + " is running at "
                + other.getValue().address()
                + "; stop it, and pass its report if it has any data");
      }
    }
  }

  private static boolean isListening(Roster.Location node) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_MILLIS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
