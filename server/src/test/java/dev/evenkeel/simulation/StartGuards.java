package dev.evenkeel.simulation;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.control.startup.Obstacle;
import dev.evenkeel.control.startup.Place;
import dev.evenkeel.control.startup.RecoveryFence;
import dev.evenkeel.control.startup.SelfFencing;
import dev.evenkeel.control.startup.StaleCopyGuard;
import dev.evenkeel.control.startup.StartDecision;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.NetworkMessenger;
import dev.evenkeel.node.Database;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs the checks of `control.startup` for a simulated process, in the order of a real one. They
/// are off by default, so that other runs count only their own disk writes and requests to the
/// archive.
public final class StartGuards {
  /// Whether the process looks for recoveries.
  boolean checksFence;

  private final ZonedRegion region;
  private final ZonedNode node;

  /// Null unless the process also looks for copied directories.
  private @Nullable Place place;

  /// The process's `--archive`, and what is there. Null stands for the region's archive.
  private String archiveSetting = "";

  private @Nullable ObjectStore ownArchive;

  private @Nullable RecoveryFence fence;
  private String stopReason = "";

  StartGuards(ZonedRegion region, ZonedNode node) {
    this.region = region;
    this.node = node;
  }

  /// Turns on all checks from the next start on, with these settings.
  public void runAt(String host, String archive) {
    checksFence = true;
    place =
        new Place(
            node.number(),
            new Roster.Location(node.zone(), host, 9000),
            archive,
            Set.of(node.number()));
  }

  /// Changes the process's `--archive` from the next start on. The original setting is empty.
  ///
  /// @param objects null for the region's archive
  public void useArchive(String setting, @Nullable ObjectStore objects) {
    archiveSetting = setting;
    ownArchive = objects;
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
    for (Obstacle each : StartDecision.read(disk, place, node.savedRoster()).obstacles()) {
      disk.delete(each.file());
    }
    disk.syncDirectory("");
  }

  void decide(Disk disk) throws IOException {
    stopReason = "";
    try {
      if (checksFence) {
        StartDecision.read(disk, place, node.savedRoster()).requireStartable();
      }
    } catch (IOException e) {
      if (!node.machine().hadStorageFailure()) {
        stop(String.valueOf(e.getMessage()));
      }
      throw e;
    }
  }

  /// Returns the archive to use.
  ObjectStore watch(Environment environment, Affiliation affiliation) throws IOException {
    fence =
        new RecoveryFence(
            node.zone().isEmpty() || !checksFence ? null : environment.disk(),
            work -> environment.tasks().fork("fence-check", work),
            this::stop);
    ObjectStore objects = Objects.requireNonNullElse(ownArchive, region.archive());
    ObjectStore archive = checksFence ? fence.guard(objects, environment.clock()) : objects;
    var _ = fence.watch(affiliation);
    return archive;
  }

  void watch(Environment environment, NodeFile file, NetworkMessenger<?> messenger) {
    if (place != null) {
      StaleCopyGuard guard = new StaleCopyGuard(environment.disk(), file, messenger);
      SelfFencing fencing =
          new SelfFencing(environment.clock(), messenger::connected, node::serves, this::stop);
      new TaskRunner(environment, region.telemetry()).start(guard.task());
      messenger.onRejection(rejection ->
          environment
              .tasks()
              .fork(
                  "rejected",
                  () -> {
                    guard.onRejected(rejection);
                    fencing.onRejected(rejection);
                  }));
    }
  }

  void onServing(Disk disk, Database database) {
    Objects.requireNonNull(fence).onServing(database.nodes()::replicas);
    if (place != null) {
      place.record(disk);
    }
  }

  private void stop(String reason) {
    stopReason = reason;
    region.simulator().after(0, "refused", node::stop);
  }
}
