package dev.evenkeel.node.offline;

import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.recovery.Recovery;
import dev.evenkeel.control.recovery.Remains;
import dev.evenkeel.control.recovery.Reports;
import dev.evenkeel.control.startup.StartDecision;
import dev.evenkeel.engine.storage.ClosedStore;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.DirectoryStart;
import dev.evenkeel.node.directory.RecoveryFiles;
import dev.evenkeel.node.directory.ScratchDirectory;
import dev.evenkeel.node.directory.StoreDirectory;
import dev.evenkeel.node.wiring.ArchiveWiring;
import dev.evenkeel.node.wiring.NodeEncryption;
import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.encryption.EncryptedStreams;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.service.archive.FencedArchive;
import dev.evenkeel.tools.cli.server.Survivor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Runs `evenkeel recover` on the data directory of a stopped node, which it holds until it is
/// closed.
public final class NodeRecovery implements Survivor {
  /// With less free space than this, temporary files go to the system's directory for them.
  private static final long SCRATCH_BYTES_MIN = 1L << 30;

  private static final String REPORT = "the report";

  private final Settings settings;
  private final NodeEncryption encryption;
  private final MemberSettings member;
  private final Lifecycle lifecycle;
  private final RecoveryFiles files;
  private final Path home;
  private final StoreMemory memory;
  private final ScratchDirectory scratch;
  private final Reports reports;
  private final Survivor.Options options;
  private final Path temporary;

  private NodeRecovery(
      Settings settings, MemberSettings member, Survivor.Options options, Lifecycle lifecycle)
      throws IOException, CommandException {
    this.settings = settings;
    this.member = member;
    this.encryption = new NodeEncryption(settings);
    this.options = options;
    this.lifecycle = lifecycle;
    DataDirectory directory = lifecycle.add(DataDirectory.open(settings.dataDirectory()));
    this.files = new RecoveryFiles(directory);
    this.home = directory.path();
    // This fails if the directory is that of another node.
    var _ = new DirectoryStart(directory, settings).decide();
    DirectoryStart.requireSameArchive(settings);
    files.requireRecoverable();
    this.temporary = createTemporary();
    requireOwner();
    this.memory = lifecycle.add(StoreDirectory.memory());
    this.scratch = new ScratchDirectory(temporary);
    List<Remains> remains = remains(directory.affiliation(true).identity().id());
    this.reports = new Reports(lifecycle.add(scratch.open()).store(), member.number(), remains);
  }

  public static Survivor open(Settings settings, Survivor.Options options)
      throws IOException, CommandException {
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
      return new NodeRecovery(settings, member, options, lifecycle);
    } catch (IOException | CommandException e) {
      lifecycle.close();
      throw e;
    }
  }

  /// Returns a private directory that is deleted at the end. In the data directory, the next run or
  /// start deletes a leftover.
  private Path createTemporary() throws IOException {
    Path own = home.resolve(ScratchDirectory.NAME);
    DirectoryTrees.delete(own);
    @Nullable Path given = options.scratch();
    Path created =
        given != null
            ? Files.createTempDirectory(given, "evenkeel-recover")
            : freeBytes() < SCRATCH_BYTES_MIN
                ? Files.createTempDirectory("evenkeel-recover")
                : Files.createDirectory(own, DurableFiles.permissions(own, "rwx------"));
    AutoCloseable delete = () -> DirectoryTrees.delete(created);
    lifecycle.add(delete);
    return created;
  }

  private long freeBytes() throws IOException {
    return Files.getFileStore(home).getUsableSpace();
  }

  /// The node could not use files that another user has created.
  private void requireOwner() throws IOException, CommandException {
    UserPrincipal user = Files.getOwner(temporary);
    if (!user.equals(files.owner())) {
      throw CommandException.failure(
          "run this command as the user "
              + files.owner().getName()
              + ", who owns the files in "
              + home);
    }
  }

  private List<Remains> remains(String cluster) throws IOException {
    Disk disk = RealEnvironment.diskAt(home);
    long identity = NodeFile.identity(disk);

    String name = "node " + member.number();
    @Nullable ItemStore current = store(home);
    String id = clusterOf(current, cluster);
    List<Remains> all =
        new ArrayList<>(
            List.of(
                new Remains(name, id, identity, StartDecision.isContested(disk), disk, current)));
    for (Path path : files.quarantined()) {
      @Nullable ItemStore store = store(path);
      // A node also quarantines a cluster that it has bootstrapped by mistake.
      if (id.isEmpty() || clusterOf(store, id).equals(id)) {
        all.add(
            new Remains(
                name + " (" + path.getFileName() + ")",
                clusterOf(store, id),
                0,
                false,
                RealEnvironment.diskAt(path),
                store));
      }
    }
    return all;
  }

  /// Returns null if the store is missing or damaged, which the plan reports. Wrong permissions and
  /// a lack of resources must not count as a loss.
  private @Nullable ItemStore store(Path directory) throws IOException {
    Path copy = Files.createTempDirectory(temporary, "store");
    try {
      new ClosedStore(directory.resolve(StoreDirectory.NAME)).linkInto(copy);
      return lifecycle.add(RocksItemStore.openReadOnly(copy, memory));
    } catch (IOException e) {
      if (StoppedStoreException.isResourceLimit(e)
          || e instanceof AccessDeniedException
          || e.getCause() instanceof AccessDeniedException
          || Files.getFileStore(copy).getUsableSpace() == 0) {
        throw e;
      }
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
    return lifecycle.add(RealEnvironment.open(directory, NodeRecovery::report));
  }

  @Override
  public void writeReport(OutputStream file) throws IOException {
    files.hold();
    @Nullable EncryptionKey key = encryption.current().active();
    reports.write(key == null ? file : EncryptedStreams.writing(file, REPORT, key));
  }

  @Override
  public void addReport(InputStream file) throws IOException {
    reports.add(EncryptedStreams.reading(file, REPORT, encryption.current()));
  }

  @Override
  public Survivor.Plan plan() throws IOException {
    Recovery.Plan plan = recovery().plan();
    if (plan.lacksLog()) {
      throw new IOException(
          "the archive has no log of this cluster; mount it, or give up the writes that only it has with --without-archive");
    }
    Recovery.Effects effects = plan.effects();
    long needed = effects.bytes().getOrDefault(member.number(), 0L);
    long free = freeBytes();
    List<String> summary = new ArrayList<>(plan.summary());
    if (!options.usesArchive() && settings.isArchiveConfigured()) {
      summary.add(
          "WARNING: the archive is treated as unreachable, so the writes that only it has are given up.");
    }
    summary.addAll(keyWarnings(effects.removedKeys()));
    summary.add(
        String.format(
            Locale.ROOT,
            "%sThis node needs about %,d MB for its new store, and has %,d MB free.",
            needed > free ? "WARNING: " : "",
            Math.ceilDiv(needed, 1 << 20),
            free >> 20));
    return new Survivor.Plan(
        plan.cluster().plan(),
        summary,
        plan.rows(),
        plan.notes(),
        effects.lostNodes(),
        effects.rebuiltIndexes(),
        effects.disabledTriggers(),
        needed,
        free);
  }

  /// Each node keeps the access keys in its own files, and the catalogue has only their removals.
  private List<String> keyWarnings(Map<String, Long> removals) {
    String remedy =
        " Before you start this node, run 'evenkeel keys add' with its settings, unless another survivor has a root key.";
    AccessKeys keys;
    try {
      keys = encryption.openAccessKeys();
    } catch (IOException e) {
      return List.of(
          "WARNING: this node's access keys are lost: "
              + e.getMessage()
              + ". Move their directory away."
              + remedy);
    }
    List<AccessKey> left = keys.listAfter(removals);
    List<String> removed =
        keys.list().stream().filter(key -> !left.contains(key)).map(AccessKey::id).toList();
    List<String> lines = new ArrayList<>();
    if (!removed.isEmpty()) {
      lines.add(
          "Access keys that were removed while this node was down: "
              + String.join(", ", removed)
              + ". It lacks any that were added then.");
    }
    if ((keys.haveExisted() || !removals.isEmpty())
        && left.stream().allMatch(key -> key.grant() != null)) {
      lines.add("WARNING: no root key survives here." + remedy);
    }
    return lines;
  }

  @Override
  public void confirm(String id) throws IOException, CommandException {
    Recovery recovery = recovery();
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
      NodeFile.create(RealEnvironment.diskAt(target), settings.region(), plan.identity());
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

  private Recovery recovery() throws IOException {
    // A running node is not lost, and its data must not be given up by accident.
    new NodePorts(home, member, options.stopped())
        .requireStoppedExcept(reports.nodes(), "stop it, and pass its report if it has any data");
    return new Recovery(
        environment(home), reports, options.usesArchive() ? openArchive() : null, scratch);
  }

  private @Nullable ObjectStore openArchive() throws IOException {
    @Nullable ObjectStore archive = ArchiveWiring.open(settings, lifecycle);
    if (archive == null) {
      return null;
    }
    FencedArchive.requireAvailable(archive);
    EncryptedStore encrypted = encryption.wrap(archive);
    encrypted.requireKeys();
    return encrypted;
  }

  @Override
  public void close() {
    lifecycle.close();
  }

  /// Logs a bug in a command that runs without a node.
  public static void report(Throwable bug) {
    System.getLogger(NodeRecovery.class.getName())
        .log(System.Logger.Level.ERROR, "this is a bug", bug);
  }
}
