package dev.evenkeel.message;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What a node says of itself with each heartbeat.
///
/// @param zone that it is in
/// @param replicas that it has
/// @param bytes of items in them, as of some seconds ago
/// @param busy half units a second that clients use of the partitions which they use most, by group
/// @param shed the tables that it has too little room for, by number: the share of their requests
///   that it serves, in thousandths
/// @param map what it has to do with the map of all partitions
/// @param admits whether it is a server of global admission control
/// @param archiving null where it archives nothing
/// @param version of the messages that it understands; a node ends the connection on any other
/// @param lossy whether its network loses packets, so that other nodes should lead
public record About(
    String zone,
    int replicas,
    long bytes,
    SortedMap<Long, Long> busy,
    SortedMap<Long, Long> shed,
    Map map,
    boolean admits,
    @Nullable Archiving archiving,
    int version,
    boolean lossy) {
  /// That of this program. 1: uses, grants, and writes that load a table. 2: preloads. 3: keys that
  /// are used most; it says whether it archives. 4: replica inventories, the health verdict and
  /// forwarded requests.
  public static final int VERSION = 4;

  /// See `shed`.
  public static final long WHOLE_SHARE = 1_000;

  /// Of a node that has said nothing.
  public static final About NOTHING =
      new About("", 0, 0, new TreeMap<>(), new TreeMap<>(), Map.TOLD, false, null, 0);

  /// Of a node that loses no packets.
  public About(
      String zone,
      int replicas,
      long bytes,
      SortedMap<Long, Long> busy,
      SortedMap<Long, Long> shed,
      Map map,
      boolean admits,
      @Nullable Archiving archiving,
      int version) {
    this(zone, replicas, bytes, busy, shed, map, admits, archiving, version, false);
  }

  /// Whether it understands all that this program says.
  public boolean isCurrent() {
    return version >= VERSION;
  }

  /// Whether it can be told what tables use.
  public boolean knowsUses() {
    return version >= 1;
  }

  /// Whether the node preloads replicas from the archive and reads Zstandard objects.
  public boolean supportsPreloads() {
    return version >= 2;
  }

  /// Whether the node reports its hot keys and whether it has an archive.
  public boolean reportsKeysAndArchive() {
    return version >= 3;
  }

  /// How a node comes to know where partitions are. Numbers are those of messages.
  public enum Map {
    /// Leaders tell it; it cannot be asked. So it is with nodes of versions before MemDS.
    TOLD(0),
    /// Leaders tell it, and others ask it.
    KEEPS(1),
    /// It asks those who keep the map.
    ASKS(2);

    private final int number;

    Map(int number) {
      this.number = number;
    }

    int number() {
      return number;
    }

    /// What this version does not know counts as one that is told.
    static Map of(int number) {
      return switch (number) {
        case 1 -> KEEPS;
        case 2 -> ASKS;
        default -> TOLD;
      };
    }
  }
}
