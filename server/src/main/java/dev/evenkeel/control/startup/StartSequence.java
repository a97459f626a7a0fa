package dev.evenkeel.control.startup;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.HandshakeRejection;
import dev.evenkeel.engine.rpc.NetworkMessenger;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the guards of one start, in a real or a simulated process. Methods block.
///
/// A guard that runs too late lets a copy act as the original. One that runs too early leaves false
/// evidence for the next start. A process therefore takes these steps, and a call out of order
/// throws. Single-process mode omits the two in brackets.
///
/// ```
/// DECIDED   the constructor, [guardArchive]
/// MEETING   watch, [guardConnections]        repeated if a damaged store costs the node's identity
/// ACCEPTED  onAccepted
/// SERVING   onServing
/// ```
public final class StartSequence {
  private enum Step {
    DECIDED,
    MEETING,
    ACCEPTED,
    SERVING
  }

  private final @Nullable Disk disk;
  private final @Nullable Place place;
  private final RecoveryFence fence;
  private final Consumer<String> stop;
  private volatile Step step = Step.DECIDED;

  /// Fails without a write if the directory shows that the node must not start.
  ///
  /// @param disk null if the process has no data directory
  /// @param place null unless the process is a storage node of a multi-node cluster
  /// @param roster the nodes that the directory remembers
  /// @param threads runs work that blocks
  /// @param stop ends the process with a reason
  public StartSequence(
      @Nullable Disk disk,
      @Nullable Place place,
      Roster roster,
      Executor threads,
      Consumer<String> stop)
      throws IOException {
    if (disk != null) {
      StartDecision.read(disk, place, roster).requireStartable();
    }
    this.disk = disk;
    this.place = place;
    this.fence = new RecoveryFence(disk, threads, stop);
    this.stop = stop;
  }

  /// Returns the view of the archive that the process must use.
  public ObjectStore guardArchive(ObjectStore archive, Clock clock) {
    advance(Step.DECIDED, Step.DECIDED);
    return fence.guard(archive, clock);
  }

  /// Starts watching for recoveries, and returns the affiliation for the messenger.
  public Affiliation watch(Affiliation loaded) throws IOException {
    advance(step == Step.MEETING ? Step.MEETING : Step.DECIDED, Step.MEETING);
    return fence.watch(loaded);
  }

  /// Prepares a messenger that has not started yet, and returns the observer of its rejections.
  public Consumer<HandshakeRejection> guardConnections(
      Environment environment,
      NodeFile file,
      NetworkMessenger<?> messenger,
      Zones zones,
      TaskRunner runner) {
    advance(Step.MEETING, Step.MEETING);
    SelfFencing fencing =
        new SelfFencing(
            environment.clock(), messenger::connected, () -> isEstablished(zones), stop);
    if (place == null) {
      return fencing::onRejected;
    }
    StaleCopyGuard guard = new StaleCopyGuard(environment.disk(), file, messenger);
    runner.start(guard.task());
    // An old copy must be marked before its process stops, or it could start again.
    Consumer<HandshakeRejection> mark = guard::onRejected;
    return mark.andThen(fencing::onRejected);
  }

  /// Whether this is a storage node that has reached the cluster that it was configured for. The
  /// directory of a one-node cluster finds a quorum without peers, which proves nothing if
  /// `--nodes` lists others.
  private boolean isEstablished(Zones zones) {
    boolean hasReached =
        step.compareTo(Step.ACCEPTED) >= 0
            && (zones.published().nodes().size() > 1 || zones.places().size() == 1);
    return place != null && (hasReached || fence.isRecovered());
  }

  /// Call this once the system partition has responded. A directory that is started in the wrong
  /// place never gets this far, so it keeps its [Place] and still works where it belongs.
  public void onAccepted() {
    advance(Step.MEETING, Step.ACCEPTED);
    if (disk != null && place != null) {
      place.record(disk);
    }
  }

  /// Call this once the process serves clients.
  public void onServing(Supplier<Collection<StorageReplica>> replicas) {
    advance(Step.ACCEPTED, Step.SERVING);
    fence.onServing(replicas);
  }

  private void advance(Step from, Step to) {
    if (step != from) {
      throw new IllegalStateException("the start is at step " + step + " instead of " + from);
    }
    step = to;
  }
}
