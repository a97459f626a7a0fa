package dev.evenkeel.simulation;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.control.startup.ArchiveChange;
import dev.evenkeel.control.startup.Obstacle;
import dev.evenkeel.control.startup.Place;
import dev.evenkeel.control.startup.StartDecision;
import dev.evenkeel.control.startup.StartSequence;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Gives a simulated process its [StartSequence]. The guards are off unless the region [has
/// them][ZonedRegion#hasStartGuards], so that other runs count only their own disk writes and
/// requests to the archive.
public final class StartGuards {
  /// Whether the process looks for recoveries even if the other guards are off.
  boolean checksFence;

  private final ZonedRegion region;
  private final ZonedNode node;
  private @Nullable String host;

  /// The process's `--archive`, and what is there. Null stands for the region's archive.
  private String archiveSetting = "";

  private @Nullable ObjectStore ownArchive;

  /// Whether the operator has confirmed any change of the setting with `--previous-archive`.
  private boolean isChangeConfirmed = true;

  private String stopReason = "";

  StartGuards(ZonedRegion region, ZonedNode node) {
    this.region = region;
    this.node = node;
  }

  /// Turns on the region's guards, and changes this process's settings from the next start on.
  public void runAt(String newHost, String archive) {
    region.hasStartGuards = true;
    host = newHost;
    archiveSetting = archive;
  }

  /// Changes the process's `--archive` from the next start on. The original setting is empty.
  ///
  /// @param objects null for the region's archive
  public void useArchive(String setting, @Nullable ObjectStore objects) {
    archiveSetting = setting;
    ownArchive = objects;
    isChangeConfirmed = true;
  }

  /// Changes the process's `--archive` by mistake, until the next [#useArchive].
  public void mistypeArchive(ObjectStore objects) {
    useArchive("typo", objects);
    isChangeConfirmed = false;
  }

  public String archiveSetting() {
    return archiveSetting;
  }

  /// Returns why a check has stopped the latest incarnation, or an empty string.
  public String stopReason() {
    return stopReason;
  }

  /// Removes the obstacles of a stopped node, like `evenkeel unblock`.
  public void unblock() throws IOException {
    Disk disk = node.machine().disk();
    for (Obstacle each : StartDecision.read(disk, place(), node.savedRoster()).obstacles()) {
      disk.delete(each.file());
    }
    disk.syncDirectory("");
  }

  private @Nullable Place place() {
    int number = node.number();
    String address = Objects.requireNonNullElse(host, "node-" + number);
    return region.hasStartGuards && !node.zone().isEmpty()
        ? new Place(
            number,
            new Roster.Location(node.zone(), address, 9000),
            "file:" + archiveSetting,
            Set.of(number))
        : null;
  }

  private boolean isFenced() {
    return checksFence || region.hasStartGuards;
  }

  StartSequence begin(Environment environment) throws IOException {
    stopReason = "";
    try {
      Optional<String> refusal =
          isChangeConfirmed
              ? Optional.empty()
              : new ArchiveChange("file:" + archiveSetting, "").refusal(environment.disk(), false);
      if (refusal.isPresent()) {
        throw new IOException(refusal.get());
      }
      return new StartSequence(
          isFenced() && !node.zone().isEmpty() ? environment.disk() : null,
          place(),
          node.savedRoster(),
          work -> environment.tasks().fork("fence-check", work),
          this::stop);
    } catch (IOException e) {
      if (!node.machine().hadStorageFailure()) {
        stop(String.valueOf(e.getMessage()));
      }
      throw e;
    }
  }

  ObjectStore archive(StartSequence start, Clock clock) {
    ObjectStore objects = Objects.requireNonNullElse(ownArchive, region.archive());
    return isFenced() ? start.guardArchive(objects, clock) : objects;
  }

  private void stop(String reason) {
    stopReason = reason;
    region.simulator().after(0, "refused", node::stop);
  }
}
