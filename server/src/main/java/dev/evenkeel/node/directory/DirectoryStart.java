package dev.evenkeel.node.directory;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.BackupSettings;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.startup.ArchiveChange;
import dev.evenkeel.control.startup.Place;
import dev.evenkeel.control.startup.StartDecision;
import dev.evenkeel.control.startup.StartSequence;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Begins the [StartSequence] on a real data directory, with the node's settings.
public record DirectoryStart(DataDirectory directory, Settings settings) {
  public StartDecision decide() throws IOException {
    return decide(directory.path(), settings);
  }

  private static StartDecision decide(Path path, Settings settings) throws IOException {
    return StartDecision.read(
        RealEnvironment.diskAt(path), place(settings), roster(path, settings));
  }

  /// Fails if an existing directory shows that the node must not start. Needs no lock.
  public static void check(Settings settings) throws IOException, CommandException {
    decide(DataDirectory.inspect(settings.dataDirectory()), settings).requireStartable();
    requireSameArchive(settings);
    requireKeepableVersion(settings);
  }

  /// Fails without a change if the node must not start.
  public StartSequence begin(Consumer<String> stop) throws IOException, CommandException {
    Path path = directory.path();
    StartSequence start =
        new StartSequence(
            RealEnvironment.diskAt(path),
            place(settings),
            roster(path, settings),
            Thread::startVirtualThread,
            stop);
    requireSameArchive(settings);
    requireKeepableVersion(settings);
    return start;
  }

  /// Fails if a cluster's node could not start beside the nodes of the release that it replaces.
  public static void requireRollingUpgrade(Settings settings) throws IOException, CommandException {
    if (settings.member() != null && DataDirectory.needsMigration(settings.dataDirectory())) {
      throw CommandException.failure(
          "the cluster version is below "
              + Feature.OLDEST
              + ", so this release cannot start while other nodes run an earlier one. "
              + Feature.MIGRATION_ADVICE);
    }
  }

  /// A migration would end the rollback that `--keep-version` promises.
  private static void requireKeepableVersion(Settings settings)
      throws IOException, CommandException {
    Path path = settings.dataDirectory();
    if (settings.get(ServerSettings.KEEP_VERSION) && DataDirectory.needsMigration(path)) {
      throw CommandException.failure(
          "--keep-version cannot keep the version of "
              + path
              + ", because this release must migrate data from before cluster version "
              + Feature.OLDEST
              + "; copy the directory if you may want to go back, and start without --keep-version");
    }
  }

  /// Fails if `--archive` has changed without a confirmation. Needs no lock, and changes nothing.
  public static void requireSameArchive(Settings settings) throws IOException {
    Path home = settings.dataDirectory().toAbsolutePath();
    Optional<String> refusal =
        archiveChange(settings).refusal(RealEnvironment.diskAt(home), hasDefaultArchive(home));
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
  }

  private static boolean hasDefaultArchive(Path home) throws IOException {
    if (!(Settings.defaultArchive(home) instanceof ArchiveLocation.Directory(var archive))
        || !Files.isDirectory(archive)) {
      return false;
    }
    try (Stream<Path> entries = Files.walk(archive)) {
      return entries.anyMatch(each ->
          archive
                  .relativize(each)
                  .toString()
                  .matches("(backups|regions/[^/]+/(log|snapshots|journal))/.+")
              && Files.isRegularFile(each));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /// Call this after [StartSequence#onAccepted], which records the archive of a cluster's node.
  public void onAccepted() throws IOException {
    if (settings.member() == null) {
      archiveChange(settings).recordWithoutAddress(RealEnvironment.diskAt(directory.path()));
    }
  }

  private static ArchiveChange archiveChange(Settings settings) {
    return new ArchiveChange(archive(settings), settings.get(BackupSettings.PREVIOUS_ARCHIVE));
  }

  /// Prepares the files after [#begin], and returns the restore that the node must begin, or null.
  public @Nullable PendingRestore prepare() throws IOException, CommandException {
    @Nullable PendingRestore restore = PendingRestore.read(directory);
    new RecoveryFiles(directory).prepareStart();
    return restore;
  }

  private static Roster roster(Path path, Settings settings) throws IOException {
    return settings.member() == null ? Roster.NONE : new RosterFile(path).read();
  }

  private static @Nullable Place place(Settings settings) {
    @Nullable MemberSettings member = settings.member();
    if (member == null) {
      return null;
    }
    MemberSettings.Peer self = member.self();
    return new Place(
        member.number(),
        new Roster.Location(self.zone(), self.host(), self.port()),
        archive(settings),
        member.nodes().keySet());
  }

  private static String archive(Settings settings) {
    if (!settings.isArchiveConfigured()) {
      return ArchiveChange.NONE;
    }
    return switch (settings.archive()) {
      case ArchiveLocation.Directory(var path) -> "file:" + path;
      case ArchiveLocation.Bucket(var name, var prefix, var endpoint) ->
          "s3://" + name + "/" + prefix + (endpoint == null ? "" : " at " + endpoint);
      case ArchiveLocation.None _, ArchiveLocation.Memory _ -> ArchiveChange.NONE;
    };
  }
}
