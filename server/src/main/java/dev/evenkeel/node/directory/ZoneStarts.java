package dev.evenkeel.node.directory;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.engine.rpc.Hello;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.replication.storagenode.KnownStarts;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Detects zones of a single process that were put back from an older copy than the others. Such a
/// zone has forgotten its votes, so the replicas could diverge. Methods block.
///
/// @param homes the directories of the zones
public record ZoneStarts(List<Path> homes) {
  private static final System.Logger LOGGER = System.getLogger(ZoneStarts.class.getName());

  /// Call this before a zone is opened, which raises its start count.
  public void requireNoOldCopy() throws IOException, CommandException {
    Map<Path, Disk> disks = disks();
    List<Hello.Sender> known =
        disks.values().stream().flatMap(disk -> new KnownStarts(disk).read("").stream()).toList();
    List<String> old =
        disks.entrySet().stream()
            .filter(zone -> isOld(latestStart(zone.getValue()), known))
            .map(zone -> zone.getKey().toString())
            .toList();
    if (!old.isEmpty()) {
      throw CommandException.failure(
          "these zones come from an older copy than the rest: "
              + String.join(", ", old)
              + "; put back all zones from the same moment, or "
              + (old.size() == 1
                  ? "move this one away, so that it is rebuilt"
                  : "rescue the tables with 'evenkeel dump'"));
    }
  }

  private static boolean isOld(Hello.Sender zone, List<Hello.Sender> known) {
    return zone.startCount() > 0
        && known.stream()
            .anyMatch(each ->
                each.identity() == zone.identity() && each.startCount() > zone.startCount());
  }

  /// Call this once all zones are open. The process must start even if its disk is full.
  public void record() {
    try {
      Collection<Disk> disks = disks().values();
      List<Hello.Sender> starts = disks.stream().map(ZoneStarts::latestStart).toList();
      for (Disk disk : disks) {
        new KnownStarts(disk).write(starts);
      }
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, "cannot record the start of the zones: " + e.getMessage());
    }
  }

  private Map<Path, Disk> disks() throws IOException {
    Map<Path, Disk> disks = new LinkedHashMap<>();
    for (Path home : homes.stream().filter(Files::isDirectory).toList()) {
      disks.put(home, RealEnvironment.diskAt(home));
    }
    return disks;
  }

  private static Hello.Sender latestStart(Disk disk) {
    return new Hello.Sender("", NodeFile.identity(disk), NodeFile.startCount(disk), 0, false);
  }
}
