package dev.evenkeel.node;

import dev.evenkeel.runtime.DurableFolders;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storage.RocksItemStore;
import dev.evenkeel.storage.RocksSettings;
import dev.evenkeel.storage.StoppedStoreException;
import dev.evenkeel.storage.StoreMemory;
import dev.evenkeel.storagenode.NodeFile;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.wal.LogOptions;
import java.io.IOException;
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
final class DamagedDirectory {
  private static final System.Logger LOGGER = System.getLogger(DamagedDirectory.class.getName());
  private static final String MARK = "damaged";
  private static final String MARK_NEW = "damaged.new";
  private static final String ASIDE = "damaged-";

  /// The files to move, in order. The identity file goes last, because while it exists the node
  /// detects that the others are missing.
  private static final List<String> CONTENTS =
      List.of(LogOptions.DEFAULT.folder(), StoreFolder.NAME, NodeFile.NAME);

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
  DamagedDirectory(Path directory, int nodes, Consumer<String> stop) {
    this.directory = directory;
    this.hasPeers = nodes >= NODES_MIN;
    this.stop = stop;
  }

  Path path() {
    return directory;
  }

  /// Opens the node's store. If corruption is detected later, the node stops.
  ///
  /// @param stopped called when the store stops accepting writes, on any thread and possibly more
  ///     than once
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
  StorageNode watch(StorageNode node) throws IOException {
    if (wasSetAside()) {
      node.foundsNothing();
    }
    if (hasPeers) {
      node.onDamage(this::stop);
    }
    return node;
  }

  /// Stops the node. The reason is reported even if the marker file cannot be written.
  void stop(IOException damage) {
    String why;
    try {
      why = String.valueOf(found(damage).getMessage());
    } catch (IOException e) {
      why = damage.getMessage() + "; the damage marker could not be written: " + e.getMessage();
    }
    stop.accept(why);
  }

  /// Marks the directory as damaged.
  ///
  /// @return the exception to show to the operator
  IOException found(IOException damage) throws IOException {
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
            + "; on the next start the node will be rebuilt from its peers and its current data" + " moved to "
            + aside(),
        damage);
  }

  private void mark(String why) throws IOException {
    if (!isMarked()) {
      Path mark = directory.resolve(MARK_NEW);
      Files.writeString(
          mark,
          why + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.WRITE,
          StandardOpenOption.SYNC);
      Files.move(mark, directory.resolve(MARK), StandardCopyOption.ATOMIC_MOVE);
      DurableFolders.sync(directory);
    }
  }

  boolean isMarked() {
    return Files.exists(directory.resolve(MARK));
  }

  /// Moves the files aside if the directory is marked as damaged. Resumes an interrupted attempt.
  void setAside() throws IOException {
    if (!isMarked()) {
      return;
    }
    Path aside = aside();
    for (String name : CONTENTS) {
      Path from = directory.resolve(name);
      if (Files.exists(from)) {
        DurableFolders.create(aside);
        Files.move(from, aside.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        DurableFolders.sync(aside);
        DurableFolders.sync(directory);
      }
    }
    Files.delete(directory.resolve(MARK));
    DurableFolders.sync(directory);
    LOGGER.log(
        System.Logger.Level.WARNING,
        "moved the damaged data to " + aside + "; rebuilding the node from its peers");
  }

  /// Whether this directory was ever quarantined. Such a node has belonged to a region and must not
  /// bootstrap a new one.
  private boolean wasSetAside() throws IOException {
    return number() > 0;
  }

  /// Returns the quarantine directory to use, which is the latest one if an earlier attempt was
  /// interrupted.
  private Path aside() throws IOException {
    int number = number();
    Path newest = directory.resolve(ASIDE + number);
    boolean isUnfinished = number > 0 && !Files.exists(newest.resolve(NodeFile.NAME));
    return isUnfinished ? newest : directory.resolve(ASIDE + (number + 1));
  }

  /// Returns the number of existing quarantine directories.
  private int number() throws IOException {
    if (!Files.exists(directory)) {
      return 0;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return (int) files.filter(each -> each.getFileName().toString().startsWith(ASIDE)).count();
    }
  }
}
