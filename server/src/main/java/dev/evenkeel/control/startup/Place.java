package dev.evenkeel.control.startup;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Where a node of a multi-node cluster runs. Detects a cloned data directory before its node
/// contacts the original cluster.
///
/// A directory remembers its peers' addresses. A clone would dial them, and they would accept it as
/// a member that has moved. A moved node keeps its archive, but a clone needs a new one. The start
/// therefore fails if both the address and the archive have changed, unless the settings replace
/// every remembered address.
///
/// ```
/// place = (the node's address | "local") ‖ " " ‖ its archive, as of its last successful start
/// ```
///
/// @param named the nodes whose addresses are in the settings
public record Place(int node, Roster.Location location, String archive, Set<Integer> named) {
  private static final System.Logger LOGGER = System.getLogger(Place.class.getName());

  static final String FILE = "place";

  /// Blocks.
  void record(Disk disk) {
    record(disk, location.address(), archive);
  }

  static void record(Disk disk, String address, String archive) {
    String text = address + " " + archive;
    try {
      if (!recorded(disk).equals(text)) {
        disk.replace(FILE, text + "\n");
      }
    } catch (IOException e) {
      warn(e);
    }
  }

  /// Returns a node of the original cluster that this one would contact as a clone, or null.
  Roster.@Nullable Location original(Disk disk, Roster roster) {
    String before = recorded(disk);
    // An earlier release records a move only in the roster.
    boolean hasMoved =
        !before.startsWith(location.address() + " ") && !location.equals(roster.nodes().get(node));
    SortedMap<Integer, Roster.Location> unnamed = new TreeMap<>(roster.nodes());
    unnamed.keySet().removeAll(named);
    return before.contains(" ") && hasMoved && !before.endsWith(" " + archive) && !unnamed.isEmpty()
        ? unnamed.firstEntry().getValue()
        : null;
  }

  /// Returns the archive of the last successful start, or an empty string if it is unknown.
  static String recordedArchive(Disk disk) {
    String[] fields = recorded(disk).split(" ", 2);
    return fields.length == 2 ? fields[1] : "";
  }

  private static String recorded(Disk disk) {
    try {
      return disk.readText(FILE).strip();
    } catch (IOException e) {
      warn(e);
      return "";
    }
  }

  /// A full disk must not keep the node from starting.
  private static void warn(IOException failure) {
    LOGGER.log(System.Logger.Level.WARNING, "cannot use the file '" + FILE + "': " + failure);
  }
}
