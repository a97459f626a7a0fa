package dev.evenkeel.node.directory;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Keeps a clone from joining the original cluster, whose addresses are in its [RosterFile]. The
/// original would take it for a node that has moved, but such a node keeps its archive.
///
/// ```
/// place = the node's address ‖ " " ‖ its archive, as of its last successful start
/// ```
public record CloneGuard(DataDirectory directory) {
  private static final System.Logger LOGGER = System.getLogger(CloneGuard.class.getName());
  private static final String NAME = "place";

  /// @throws CommandException if the address and the archive have both changed, and the node would
  ///   connect to an address that its settings do not name
  public void check(Settings settings) throws CommandException {
    @Nullable MemberSettings member = settings.member();
    try {
      if (member != null) {
        check(member, archive(settings));
      }
    } catch (IOException e) {
      warn(e);
    }
  }

  /// Records the node's place. Call only once its cluster has accepted it, so that a start in the
  /// wrong place leaves no trace.
  public void record(Settings settings) {
    @Nullable MemberSettings member = settings.member();
    try {
      if (member != null) {
        String place = location(member).address() + " " + archive(settings);
        DataDirectory.write(directory.path(), NAME, place);
      }
    } catch (IOException e) {
      warn(e);
    }
  }

  /// A full disk must not keep the node from starting.
  private static void warn(IOException failure) {
    LOGGER.log(System.Logger.Level.WARNING, "cannot use the file '" + NAME + "': " + failure);
  }

  private static String archive(Settings settings) {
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

  private static Roster.Location location(MemberSettings member) {
    MemberSettings.Peer self = member.self();
    return new Roster.Location(self.zone(), self.host(), self.port());
  }

  private void check(MemberSettings member, String archive) throws IOException, CommandException {
    Roster.Location location = location(member);
    String address = location.address();
    Path file = directory.path().resolve(NAME);
    String before = Files.exists(file) ? DataDirectory.read(file) : "";
    SortedMap<Integer, Roster.Location> unnamed =
        new TreeMap<>(new RosterFile(directory.path()).read().nodes());
    // An earlier release records a move only in the roster.
    boolean hasMoved =
        !before.startsWith(address + " ") && !location.equals(unnamed.get(member.number()));
    unnamed.keySet().removeAll(member.nodes().keySet());
    if (before.contains(" ") && hasMoved && !before.endsWith(" " + archive) && !unnamed.isEmpty()) {
      throw CommandException.failure(
          "this data directory last ran at another address and with another archive. If it is a clone, it would join"
              + " the original cluster at "
              + unnamed.firstEntry().getValue().address()
              + "; list all nodes of the clone with --nodes. If the node has only moved, delete "
              + file);
    }
  }
}
