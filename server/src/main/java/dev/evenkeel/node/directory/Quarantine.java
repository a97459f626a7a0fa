package dev.evenkeel.node.directory;

import dev.evenkeel.engine.storage.ClosedStore;
import dev.evenkeel.engine.storage.CorruptStoreException;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.engine.wal.CorruptLogException;
import dev.evenkeel.engine.wal.Log;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.deletion.MarkStore;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.scrub.NodeRepair;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records damage to a node's log or store, and repairs it when the node is next opened.
///
/// A store with damaged blocks is salvaged, which costs only the replicas whose keys they held. Any
/// other damage may have cost the node its votes (R5). Its files are then moved aside, and it
/// rejoins under a new identity to be healed by its peers.
///
/// ```
/// <directory>/ damaged      the reason; exists from detection until the repair
///              damaged-1/   the quarantined files, unchanged: log/ store/ node
///              evidence/    copies of damaged store files
///              damaged.marks  see MarkFile
/// ```
///
/// A node without enough peers to heal it is left untouched.
public final class Quarantine implements NodeRepair {
  private static final System.Logger LOGGER = System.getLogger(Quarantine.class.getName());
  static final String MARKER = "damaged";

  /// Starts the reason in the marker if a salvage may suffice. Earlier releases do not know it, and
  /// replace the node.
  private static final String SALVAGE = "salvage: ";

  /// Starts the reason in the marker if the files are intact, so that scrub has nothing to report.
  private static final String INTACT = "not damaged: ";

  /// The files to move, in order. The identity file goes last, because while it exists the node
  /// detects that the others are missing.
  static final List<String> CONTENTS =
      List.of(LogOptions.DEFAULT.directory(), StoreDirectory.NAME, NodeFile.NAME);

  /// The minimum number of nodes that can tolerate losing one.
  private static final int NODES_MIN = 3;

  private static final int SALVAGES_MAX = 5;

  private final Path directory;
  private final KeptFiles kept;
  private final boolean hasPeers;
  private final ReentrantLock marking = new ReentrantLock();

  /// The worst damage that was found since the node was opened.
  private volatile @Nullable IOException damage;

  /// Describes the latest repair, until it has been reported.
  private final AtomicReference<@Nullable String> repaired = new AtomicReference<>();

  private volatile Runnable reopen = () -> {};

  /// Creates the quarantine for one node.
  ///
  /// @param directory the node's directory
  /// @param nodes the number of nodes in the region
  public Quarantine(Path directory, int nodes) {
    this.directory = directory;
    this.kept = new KeptFiles(directory);
    this.hasPeers = nodes >= NODES_MIN;
  }

  /// Sets the action that closes the node and opens it again. It must not block.
  public void setReopener(Runnable action) {
    reopen = action;
  }

  @Override
  public @Nullable IOException damage() {
    return damage;
  }

  @Override
  public boolean hasPeers() {
    return hasPeers;
  }

  @Override
  public void repair() throws IOException {
    marking.lock();
    try {
      // A repair that has already begun clears the damage.
      @Nullable IOException found = damage;
      if (found != null) {
        markDamaged(found);
        reopen.run();
      }
    } finally {
      marking.unlock();
    }
  }

  @Override
  public @Nullable String takeRepair() {
    return repaired.getAndSet(null);
  }

  @Override
  public void deleteKeptFiles(
      Function<MarkStore, DeferredDeletion> deletions, BooleanSupplier isHealthy)
      throws IOException {
    kept.deleteOld(deletions, isHealthy);
  }

  public Path path() {
    return directory;
  }

  /// Opens the node's store. Corruption that is detected later is recorded.
  ///
  /// @param stopped called when the store stops accepting writes, on any thread and possibly more
  ///   than once
  ItemStore open(
      RocksSettings settings, StoreMemory memory, Consumer<StoppedStoreException> stopped)
      throws IOException {
    return RocksItemStore.open(
        settings,
        memory,
        failure -> {
          if (failure instanceof StoppedStoreException stop) {
            stopped.accept(stop);
          } else {
            onDamage(failure);
          }
        });
  }

  /// Starts recording damage to the log of a node that has been opened.
  ///
  /// @param stopped called if the log fails, after which the node stores nothing until it is
  ///   reopened
  public StorageNode watch(StorageNode node, Consumer<StoppedStoreException> stopped)
      throws IOException {
    List<Path> unlisted = kept.unlisted();
    if (!unlisted.isEmpty()) {
      LOGGER.log(
          System.Logger.Level.INFO,
          "keeping "
              + unlisted.stream().map(file -> String.valueOf(file.getFileName())).toList()
              + " in "
              + directory.resolve(StoreDirectory.NAME)
              + " until the cluster has been healthy for a day. A crash usually leaves such files; if a table is unavailable, 'evenkeel dump' reads them");
    }
    if (wasQuarantined()) {
      node.disableBootstrap();
    }
    marking.lock();
    try {
      if (damage == null) {
        unmark();
      }
    } finally {
      marking.unlock();
    }
    node.onCorruption(this::onDamage);
    String prefix = "cannot write the log in " + directory + ": ";
    node.log()
        .onFailure(cause -> stopped.accept(new StoppedStoreException(prefix + cause.getMessage())));
    return node;
  }

  @Override
  public void onDamage(IOException found) {
    marking.lock();
    try {
      @Nullable IOException before = damage;
      if (before == null || severity(found) > severity(before)) {
        damage = found;
        LOGGER.log(System.Logger.Level.ERROR, found.getMessage());
        markDamaged(found);
      }
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.ERROR, "cannot write the damage marker: " + e.getMessage());
    } finally {
      marking.unlock();
    }
  }

  private static int severity(IOException damage) {
    return damage instanceof CorruptStoreException store && !store.isMetadata()
        ? (store.stopsWrites() ? 1 : 0)
        : 2;
  }

  /// Marks the directory as damaged, unless the node has too few peers for a repair.
  public void markDamaged(IOException found) throws IOException {
    if (hasPeers) {
      mark((severity(found) < 2 ? SALVAGE : "") + found.getMessage());
    }
  }

  /// Has the files moved aside at the next start, although they are intact. The node must be
  /// closed.
  public void retire(String reason) throws IOException {
    mark(INTACT + reason);
  }

  /// Keeps the first reason for a new identity, which overrides any reason for a salvage.
  private void mark(String reason) throws IOException {
    marking.lock();
    try {
      writeMarker(reason);
    } finally {
      marking.unlock();
    }
  }

  private void writeMarker(String reason) throws IOException {
    if (!isMarked()) {
      DataDirectory.write(directory, MARKER, reason);
    }
  }

  /// Whether the node has any files from an earlier run.
  public boolean hasData() throws IOException {
    for (String name : CONTENTS) {
      Path path = directory.resolve(name);
      if (Files.exists(path)) {
        try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
          if (files.anyMatch(Files::isRegularFile)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /// Reads all files of the closed node, and fails if one is damaged.
  public void verify() throws IOException {
    Disk disk = RealEnvironment.diskAt(directory);
    if (NodeFile.identity(disk) == 0) {
      throw new IOException("the file " + NodeFile.NAME + " is missing or damaged");
    }
    Log.replay(disk, LogOptions.DEFAULT, (_, _, _, _, _) -> {});
    new ClosedStore(directory.resolve(StoreDirectory.NAME)).verifyAll();
  }

  public void unmark() throws IOException {
    DurableFiles.delete(directory.resolve(MARKER));
  }

  /// Whether the node must get a new identity.
  public boolean isMarked() throws IOException {
    @Nullable String reason = reason();
    return reason != null && !reason.startsWith(SALVAGE);
  }

  private @Nullable String reason() throws IOException {
    Path marker = directory.resolve(MARKER);
    return Files.exists(marker)
        ? new String(Files.readAllBytes(marker), StandardCharsets.UTF_8).strip()
        : null;
  }

  /// Opens a node.
  @FunctionalInterface
  public interface Opener<T> {
    T open() throws IOException;
  }

  /// Thrown when a node can be opened only after [#quarantineIfMarked].
  public static final class IdentityLostException extends IOException {
    private static final long serialVersionUID = 1;

    IdentityLostException(@Nullable String reason) {
      super(reason);
    }
  }

  /// Opens the node, and salvages its store as often as that reveals further damaged blocks.
  public <T> T openSalvaging(StoreMemory memory, Opener<T> opener) throws IOException {
    try {
      return openWithRetries(memory, opener);
    } catch (IdentityLostException e) {
      throw e;
    } catch (IOException e) {
      @Nullable String lost = hasPeers ? LostFiles.find(directory, e) : null;
      if (lost == null) {
        throw e;
      }
      mark(lost);
      throw new IdentityLostException(lost);
    }
  }

  private <T> T openWithRetries(StoreMemory memory, Opener<T> opener) throws IOException {
    for (int attempt = 1; ; attempt++) {
      salvageIfMarked(memory);
      if (isMarked()) {
        throw new IdentityLostException(reason());
      }
      try {
        return opener.open();
      } catch (CorruptLogException | CorruptStoreException e) {
        if (!hasPeers) {
          throw e;
        }
        // A salvage needs all files.
        @Nullable String lost = LostFiles.find(directory, e);
        if (lost != null) {
          mark(lost);
        } else if (attempt < SALVAGES_MAX) {
          markDamaged(e);
        } else {
          mark(String.valueOf(e.getMessage()));
        }
      }
    }
  }

  /// Salvages the closed node's store if it is marked for that. If the damage turns out to be
  /// worse, the node is marked for a new identity instead.
  private void salvageIfMarked(StoreMemory memory) throws IOException {
    marking.lock();
    try {
      damage = null;
    } finally {
      marking.unlock();
    }
    @Nullable String reason = reason();
    if (reason == null || !reason.startsWith(SALVAGE)) {
      return;
    }
    try {
      String result = StoreDirectory.salvage(directory, memory, reason);
      LOGGER.log(System.Logger.Level.WARNING, result);
      repaired.set(result);
    } catch (CorruptStoreException e) {
      mark(String.valueOf(e.getMessage()));
    }
  }

  /// Moves the files aside if the directory is marked as damaged. Resumes an interrupted attempt.
  public void quarantineIfMarked() throws IOException {
    if (!isMarked()) {
      return;
    }
    String reason = String.valueOf(reason());
    String result =
        "moved the node's previous data to "
            + quarantineDirectory()
            + " and began rebuilding the node from its peers, because of this: "
            + reason.replace(INTACT, "");
    Path quarantineDirectory = quarantineDirectory();
    for (String name : CONTENTS) {
      Path from = directory.resolve(name);
      if (Files.exists(from, LinkOption.NOFOLLOW_LINKS)) {
        DurableDirectories.create(quarantineDirectory);
        DurableFiles.move(from, quarantineDirectory.resolve(name));
      }
    }
    unmark();
    LOGGER.log(System.Logger.Level.WARNING, result);
    if (!reason.startsWith(INTACT)) {
      repaired.set(result);
    }
  }

  /// Whether this directory was ever quarantined. Such a node has belonged to a region and must not
  /// bootstrap a new one.
  private boolean wasQuarantined() throws IOException {
    return kept.lastQuarantine() > 0;
  }

  /// Returns the quarantine directory to use, which is the latest one if an earlier attempt was
  /// interrupted.
  private Path quarantineDirectory() throws IOException {
    int last = kept.lastQuarantine();
    Path newest = kept.quarantine(last);
    // A finished one has no identity file either, if that file was the one that was lost.
    boolean isUnfinished =
        last > 0
            && !Files.exists(newest.resolve(NodeFile.NAME))
            && CONTENTS.stream()
                .noneMatch(name ->
                    Files.exists(newest.resolve(name)) && Files.exists(directory.resolve(name)));
    return isUnfinished ? newest : kept.quarantine(last + 1);
  }
}
