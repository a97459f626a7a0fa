package dev.evenkeel.node.directory;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.startup.Place;
import dev.evenkeel.control.startup.StartDecision;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Applies the [StartDecision] to a real data directory, with the node's settings.
public record DirectoryStart(DataDirectory directory, Settings settings) {
  public StartDecision decide() throws IOException {
    @Nullable Place place = place();
    return StartDecision.read(
        disk(), place, place == null ? Roster.NONE : new RosterFile(directory.path()).read());
  }

  /// Fails without a change if the node must not start. Otherwise, prepares its files.
  ///
  /// @return the restore that the node must begin, or null
  public @Nullable PendingRestore begin() throws IOException, CommandException {
    decide().requireStartable();
    @Nullable PendingRestore restore = PendingRestore.read(directory);
    new RecoveryFiles(directory).prepareStart();
    return restore;
  }

  /// Call this once the node's cluster has accepted it.
  public void onAccepted() throws IOException {
    @Nullable Place place = place();
    if (place != null) {
      place.record(disk());
    }
  }

  public Disk disk() throws IOException {
    return RealEnvironment.diskAt(directory.path());
  }

  private @Nullable Place place() {
    @Nullable MemberSettings member = settings.member();
    if (member == null) {
      return null;
    }
    MemberSettings.Peer self = member.self();
    return new Place(
        member.number(),
        new Roster.Location(self.zone(), self.host(), self.port()),
        archive(),
        member.nodes().keySet());
  }

  private String archive() {
    if (!settings.isArchiveConfigured()) {
      return "none";
    }
    return switch (settings.archive()) {
      case ArchiveLocation.Directory(var path) -> "file:" + path;
      case ArchiveLocation.Bucket(var name, var prefix, var endpoint) ->
          "s3://" + name + "/" + prefix + (endpoint == null ? "" : " at " + endpoint);
      case ArchiveLocation.None _, ArchiveLocation.Memory _ -> "none";
    };
  }
}
