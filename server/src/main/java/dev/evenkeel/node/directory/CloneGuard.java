package dev.evenkeel.node.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.Roster;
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
/// place = the node's address ‖ " " ‖ its archive, as of its last start
/// ```
public record CloneGuard(DataDirectory directory) {
  private static final String NAME = "place";

  /// @throws CommandException if the address and the archive have both changed, and the node would
  ///   connect to an address that its settings do not name
  public void check(Settings settings) throws IOException, CommandException {
    @Nullable MemberSettings member = settings.member();
    if (member == null) {
      return;
    }
    String address = member.self().host() + ":" + member.self().port();
    String archive =
        " " + (settings.isArchiveConfigured() ? settings.archive().toString() : "none");
    Path file = directory.path().resolve(NAME);
    String before = Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8).strip() : "";
    SortedMap<Integer, Roster.Location> unnamed =
        new TreeMap<>(new RosterFile(directory.path()).read().nodes());
    unnamed.keySet().removeAll(member.nodes().keySet());
    if (before.contains(" ")
        && !before.startsWith(address + " ")
        && !before.endsWith(archive)
        && !unnamed.isEmpty()) {
      throw CommandException.failure(
          "this data directory last ran at another address and with another archive. If it is a clone, it would join"
              + " the original cluster at "
              + unnamed.firstEntry().getValue().address()
              + "; list all nodes of the clone with --nodes. If the node has only moved, delete "
              + file);
    }
    DataDirectory.write(directory.path(), NAME, address + archive);
  }
}
