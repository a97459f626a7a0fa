package dev.evenkeel.node;

import dev.evenkeel.cli.Refusal;
import dev.evenkeel.storagenode.NodeFile;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.wal.LogOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Detects zones of a single-process region whose directory was removed or is on an unmounted disk.
/// One missing zone out of three starts empty and is rebuilt from the others. If only one zone is
/// left, startup fails: that zone may lack acknowledged writes and would wait forever.
final class MissingZones {
  private static final System.Logger LOGGER = System.getLogger(MissingZones.class.getName());

  private final Path directory;
  private final List<Path> homes;

  /// Creates the check.
  ///
  /// @param homes the zones' node directories, in the order in which they are opened
  MissingZones(Path directory, List<Path> homes) {
    this.directory = directory;
    this.homes = homes;
  }

  /// Checks a node's directory. Call this before opening the node, which creates any missing files.
  ///
  /// @param opened the nodes opened so far
  void look(Path home, List<StorageNode> opened) throws Refusal {
    if (isThere(home) || !isRegion(opened)) {
      return;
    }
    List<Path> missing = homes.stream().filter(each -> !isThere(each)).toList();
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
    throw Refusal.because(
        "data directory "
            + directory
            + " is missing " + names + ", too many zones to rebuild; put the missing directories back (is a" + " disk not mounted?), or restore a backup of the whole directory");
  }

  /// Whether a region existed here, as opposed to an interrupted first start. Nodes are initialized
  /// in order and hold replicas only after all have been initialized.
  private boolean isRegion(List<StorageNode> opened) {
    return opened.isEmpty()
        ? homes.stream().anyMatch(MissingZones::isThere)
        : opened.stream().anyMatch(node -> !node.replicas().isEmpty());
  }

  private static boolean isThere(Path home) {
    return Stream.of(NodeFile.NAME, LogOptions.DEFAULT.folder(), StoreFolder.NAME)
        .anyMatch(part -> Files.exists(home.resolve(part)));
  }
}
