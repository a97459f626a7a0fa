package dev.evenkeel.control.startup;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.replication.storagenode.KnownStarts;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a data directory shows about whether its node may start. Deciding changes no file.
///
/// @param obstacles the gravest first
public record StartDecision(List<Obstacle> obstacles) {
  /// The directory that exists from a survivor's report until the start with its new files.
  public static final String RECOVERY = "recovery";

  /// The file in that directory that has the ID of the new cluster.
  public static final String CONFIRMED = "confirmed";

  /// The files that record another recovery. They stay behind when the node is recovered itself.
  public static final List<String> CONTESTS = List.of(RecoveryFence.REPLACED, RecoveryFence.RIVAL);

  /// Blocks.
  ///
  /// @param place null in single-process mode
  /// @param roster the nodes that the directory remembers
  /// @throws IOException if the directory is that of another node, or cannot be read
  public static StartDecision read(Disk disk, @Nullable Place place, Roster roster)
      throws IOException {
    long identity = NodeFile.identity(disk);
    boolean isConfirmed = disk.exists(RECOVERY + "/" + CONFIRMED);
    List<Obstacle> found = new ArrayList<>(isConfirmed ? List.of() : RecoveryFence.obstacles(disk));
    if (disk.exists(RECOVERY) && !isConfirmed) {
      found.add(
          new Obstacle(
              Obstacle.Kind.RECOVERING,
              RECOVERY,
              "a recovery is in progress; complete it with 'evenkeel recover'. If no node has confirmed a plan, you can cancel it with 'evenkeel unblock'"));
    }
    if (place != null) {
      NodeFile.requireNumber(identity, place.node());
      // A recovery gives the node a new identity.
      if (!isConfirmed && new KnownStarts(disk).isStale(identity)) {
        found.add(
            new Obstacle(
                Obstacle.Kind.OLD_COPY,
                KnownStarts.staleName(identity),
                "it runs on an old copy of its data directory: start the node with an empty one. If you have put back the directories of all nodes, stop all nodes and routers, and run 'evenkeel unblock'"));
      }
      Roster.@Nullable Location original = place.original(disk, roster);
      if (original != null) {
        found.add(
            new Obstacle(
                Obstacle.Kind.CLONE,
                Place.FILE,
                "this data directory last ran at another address and with another archive. If it is a clone, it would join the original cluster at "
                    + original.address()
                    + "; list all nodes of the clone with --nodes. If the node has only moved, run 'evenkeel unblock'"));
      }
    }
    found.sort(Comparator.comparing(Obstacle::kind));
    return new StartDecision(found);
  }

  /// @throws IOException with the reason if the node must not start
  public void requireStartable() throws IOException {
    for (Obstacle each : obstacles) {
      if (each.kind() != Obstacle.Kind.RIVAL) {
        throw new IOException(each.message());
      }
    }
  }

  /// Whether the directory shows that its node has met another recovery of its cluster. Blocks.
  public static boolean isContested(Disk disk) throws IOException {
    return !RecoveryFence.obstacles(disk).isEmpty();
  }
}
