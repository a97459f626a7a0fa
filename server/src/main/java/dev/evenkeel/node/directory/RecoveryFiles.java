package dev.evenkeel.node.directory;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.control.startup.StartDecision;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files of `evenkeel recover` in a data directory. The node's own files stay unchanged until
/// its next start, so the command can be interrupted and repeated.
///
/// ```
/// recovery.new/            a store that is being built
/// recovery/                keeps the node from starting, unless it contains:
///   store/ node confirmed  the new files, and the ID of the new cluster
///   old/                   collects the previous files during the next start, and becomes:
/// before-recovery-<plan>/  log/ store/ node cluster damaged*
/// ```
public record RecoveryFiles(DataDirectory directory) {
  private static final String UNFINISHED = "recovery.new";
  private static final String STAGED = StartDecision.RECOVERY;
  private static final String CONFIRMED = StartDecision.CONFIRMED;
  private static final String OLD = "old";

  private static final List<String> NEW_FILES = List.of(StoreDirectory.NAME, NodeFile.NAME);

  private Path path(String name) {
    return directory.path().resolve(name);
  }

  /// Switches to the files of a confirmed recovery, if there is one.
  void prepareStart() throws IOException, CommandException {

    @Nullable ClusterId cluster = confirmed();
    if (cluster != null) {
      activate(cluster);
    }
    discardUnfinished();
  }

  /// @throws CommandException if the directory's files cannot be used for a recovery
  public void requireRecoverable() throws IOException, CommandException {

    @Nullable ClusterId cluster = confirmed();
    if (cluster != null
        && (Files.exists(path(STAGED).resolve(OLD)) || Files.exists(previous(cluster)))) {
      throw CommandException.failure(
          "the node was interrupted while switching to its recovered files; start it again");
    }
  }

  /// Returns the user that the node runs as.
  public UserPrincipal owner() throws IOException {
    return Files.getOwner(path(DataDirectory.MARKER));
  }

  /// Returns the directories with quarantined files.
  public List<Path> quarantined() throws IOException {
    return ofQuarantine().stream().filter(Files::isDirectory).toList();
  }

  private List<Path> ofQuarantine() throws IOException {
    try (Stream<Path> files = Files.list(directory.path())) {
      return files
          .filter(each -> each.getFileName().toString().startsWith(Quarantine.MARKER))
          .sorted()
          .toList();
    }
  }

  /// Keeps the node from starting until a plan is confirmed, because other survivors rely on its
  /// present state. Withdraws an earlier confirmation.
  public void hold() throws IOException {
    DurableDirectories.create(path(STAGED));
    Files.deleteIfExists(path(STAGED).resolve(CONFIRMED));
    DurableDirectories.sync(path(STAGED));
  }

  /// Returns an empty directory for the new store and node file.
  public Path begin() throws IOException {
    discardUnfinished();
    return Files.createDirectory(path(UNFINISHED));
  }

  public void discardUnfinished() throws IOException {
    DirectoryTrees.delete(path(UNFINISHED));
  }

  /// Makes the next start use the files in the directory from [#begin]. Call [#hold] first.
  public void confirm(ClusterId cluster) throws IOException, CommandException {
    // An earlier release would ignore the recovery.
    directory.save(directory.affiliation(true).identity().requiring(Feature.OLDEST));
    DirectoryTrees.delete(path(STAGED).resolve(StoreDirectory.NAME));
    DurableDirectories.sync(path(UNFINISHED).resolve(StoreDirectory.NAME));
    for (String name : NEW_FILES) {
      move(path(UNFINISHED).resolve(name), path(STAGED).resolve(name));
    }
    DataDirectory.write(path(STAGED), CONFIRMED, cluster.toString());
  }

  /// Returns the cluster that the node joins at its next start, or null if no plan is confirmed.
  public @Nullable ClusterId confirmed() throws IOException {
    Path file = path(STAGED).resolve(CONFIRMED);
    return Files.exists(file) ? ClusterId.parse(DataDirectory.read(file)) : null;
  }

  private Path previous(ClusterId cluster) {
    return path("before-recovery-" + cluster.plan());
  }

  /// Resumes an interrupted attempt.
  private void activate(ClusterId cluster) throws IOException, CommandException {
    if (!Files.exists(previous(cluster))) {
      Path old = path(STAGED).resolve(OLD);
      DurableDirectories.create(old);
      List<Path> files = new ArrayList<>(ofQuarantine());
      Quarantine.CONTENTS.forEach(name -> files.add(path(name)));
      StartDecision.CONTESTS.forEach(name -> files.add(path(name)));
      files.add(path(DataDirectory.CLUSTER));
      for (Path file : files) {
        move(file, old.resolve(file.getFileName()));
      }
      DataDirectory.write(
          old, DataDirectory.MARKER, DataDirectory.read(path(DataDirectory.MARKER)));
      move(old, previous(cluster));
    }
    for (String name : NEW_FILES) {
      move(path(STAGED).resolve(name), path(name));
    }
    directory.save(
        new ClusterIdentity(
            ClusterIdentity.Stage.MEMBER,
            cluster.toString(),
            directory.affiliation(true).identity().versionMin()));
    discardUnfinished();
    move(path(STAGED), path(UNFINISHED));
  }

  /// Moves a file durably, if it exists.
  private static void move(Path from, Path to) throws IOException {
    if (Files.exists(from, LinkOption.NOFOLLOW_LINKS)) {
      DurableFiles.move(from, to);
    }
  }
}
