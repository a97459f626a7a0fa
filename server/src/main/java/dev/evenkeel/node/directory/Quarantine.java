package dev.evenkeel.node.directory;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.platform.runtime.DurableDirectories;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Quarantines a node's corrupt log or store. A node must not vote with missing data (R5), so it
/// stops. On the next start its files are moved aside, and it rejoins under a new identity to be
/// healed by its peers.
///
/// ```
/// <directory>/ damaged      the reason; exists from detection until the files are moved aside
///              damaged-1/   the quarantined files, unchanged: log/ store/ node
/// ```
///
/// A node without enough peers to heal it is left untouched.
public final class Quarantine {
  private static final System.Logger LOGGER = System.getLogger(Quarantine.class.getName());
  private static final String MARKER = "damaged";
  private static final String MARKER_NEW = "damaged.new";
  private static final String QUARANTINE_PREFIX = "damaged-";

  /// The files to move, in order. The identity file goes last, because while it exists the node
  /// detects that the others are missing.
  private static final List<String> CONTENTS =
      List.of(LogOptions.DEFAULT.directory(), StoreDirectory.NAME, NodeFile.NAME);

  /// The minimum number of nodes that can tolerate losing one.
  private static final int NODES_MIN = 3;

  private final Path directory;
  private final boolean hasPeers;
  private final Consumer<String> stop;
  private final ReentrantLock marking = new ReentrantLock();

  /// Creates the quarantine for one node.
  ///
  /// @param directory the node's directory
  /// @param nodes the number of nodes in the region
  /// @param stop called with the reason when the node must stop
  public Quarantine(Path directory, int nodes, Consumer<String> stop) {
    this.directory = directory;
    this.hasPeers = nodes >= NODES_MIN;
    this.stop = stop;
  }

  public Path path() {
    return directory;
  }

  /// Opens the node's store. If corruption is detected later, the node stops.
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
          } else if (hasPeers) {
            stop(failure);
          }
        });
  }

  /// Arranges for an open node to stop if its log turns out to be corrupt.
  public StorageNode watch(StorageNode node) throws IOException {
    if (wasQuarantined()) {
      node.disableBootstrap();
    }
    if (hasPeers) {
      node.onCorruption(this::stop);
    }
    return node;
  }

  /// Stops the node. The reason is reported even if the marker file cannot be written.
  void stop(IOException damage) {
    String reason;
    try {
      reason = String.valueOf(markDamaged(damage).getMessage());
    } catch (IOException e) {
      reason = damage.getMessage() + "; the damage marker could not be written: " + e.getMessage();
    }
    stop.accept(reason);
  }

  /// Marks the directory as damaged.
  ///
  /// @return the exception to show to the operator
  public IOException markDamaged(IOException damage) throws IOException {
    if (!hasPeers) {
      return damage;
    }
    marking.lock();
    try {
      mark(String.valueOf(damage.getMessage()));
    } finally {
      marking.unlock();
    }
    return new IOException(
        damage.getMessage()
            + "; on the next start the node will be rebuilt from its peers and its current data"
            + " moved to "
            + quarantineDirectory(),
        damage);
  }

  /// Has the files moved aside at the next start, although they are intact. The node must be
  /// closed.
  public void retire(String reason) throws IOException {
    mark(reason);
  }

  private void mark(String reason) throws IOException {
    if (!isMarked()) {
      Path mark = directory.resolve(MARKER_NEW);
      Files.writeString(
          mark,
          reason + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.WRITE,
          StandardOpenOption.SYNC);
      Files.move(mark, directory.resolve(MARKER), StandardCopyOption.ATOMIC_MOVE);
      DurableDirectories.sync(directory);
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

  public boolean isMarked() {
    return Files.exists(directory.resolve(MARKER));
  }

  /// Moves the files aside if the directory is marked as damaged. Resumes an interrupted attempt.
  public void quarantineIfMarked() throws IOException {
    if (!isMarked()) {
      return;
    }
    Path quarantineDirectory = quarantineDirectory();
    for (String name : CONTENTS) {
      Path from = directory.resolve(name);
      if (Files.exists(from)) {
        DurableDirectories.create(quarantineDirectory);
        Files.move(from, quarantineDirectory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        DurableDirectories.sync(quarantineDirectory);
        DurableDirectories.sync(directory);
      }
    }
    Files.delete(directory.resolve(MARKER));
    DurableDirectories.sync(directory);
    LOGGER.log(
        System.Logger.Level.WARNING,
        "moved the node's previous data to "
            + quarantineDirectory
            + "; rebuilding the node from its peers");
  }

  /// Whether this directory was ever quarantined. Such a node has belonged to a region and must not
  /// bootstrap a new one.
  private boolean wasQuarantined() throws IOException {
    return count() > 0;
  }

  /// Returns the quarantine directory to use, which is the latest one if an earlier attempt was
  /// interrupted.
  private Path quarantineDirectory() throws IOException {
    int count = count();
    Path newest = directory.resolve(QUARANTINE_PREFIX + count);
    boolean isUnfinished = count > 0 && !Files.exists(newest.resolve(NodeFile.NAME));
    return isUnfinished ? newest : directory.resolve(QUARANTINE_PREFIX + (count + 1));
  }

  /// Returns the number of existing quarantine directories.
  private int count() throws IOException {
    if (!Files.exists(directory)) {
      return 0;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return (int)
          files.filter(each -> each.getFileName().toString().startsWith(QUARANTINE_PREFIX)).count();
    }
  }
}
