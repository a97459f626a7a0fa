package dev.evenkeel.node.directory;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects zones of a single-process region whose directory was removed or is on an unmounted disk.
/// One missing zone out of three starts empty and is rebuilt from the others. If only one zone is
/// left, startup fails: that zone may lack acknowledged writes and would wait forever.
public final class MissingZones {
  private static final System.Logger LOGGER = System.getLogger(MissingZones.class.getName());

  private final Path directory;
  private final List<Path> homes;

  /// Creates the check.
  ///
  /// @param homes the zones' node directories, in the order in which they are opened
  public MissingZones(Path directory, List<Path> homes) {
    this.directory = directory;
    this.homes = homes;
  }

  /// Checks a node's directory. Call this before opening the node, which creates any missing files.
  ///
  /// @param opened the nodes opened so far
  public void check(Path home, List<StorageNode> opened) throws CommandException {
    if (exists(home) || !regionExisted(opened)) {
      return;
    }
    List<Path> missing = homes.stream().filter(each -> !exists(each)).toList();
    if (2 * missing.size() < homes.size()) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          home + " has no data: starting the zone empty and rebuilding it from the others");
      return;
    }
    String names =
        missing.stream()
            .map(each -> String.valueOf(each.getFileName()))
            .collect(Collectors.joining(" and "));
    throw CommandException.failure(
        "data directory "
            + directory
            + " is missing "
            + names
            + ", too many zones to rebuild; put the missing directories back (is a"
            + " disk not mounted?), or restore a backup of the whole directory");
  }

  /// Whether a region existed here, as opposed to an interrupted first start. Nodes are initialized
  /// in order and hold replicas only after all have been initialized.
  private boolean regionExisted(List<StorageNode> opened) {
    return opened.isEmpty()
        ? homes.stream().anyMatch(MissingZones::exists)
        : opened.stream().anyMatch(node -> !node.replicas().isEmpty());
  }

  private static boolean exists(Path home) {
    return Stream.of(NodeFile.NAME, LogOptions.DEFAULT.directory(), StoreDirectory.NAME)
        .anyMatch(part -> Files.exists(home.resolve(part)));
  }
}
