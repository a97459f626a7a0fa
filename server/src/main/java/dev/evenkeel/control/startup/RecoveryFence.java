package dev.evenkeel.control.startup;

import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.service.archive.FencedArchive;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reacts when a peer or the archive reveals a recovery that this process was no part of.
/// Thread-safe.
///
/// ```
/// replaced   a recovery has replaced the node's cluster; has the time of its last write, if it was serving
/// rival      the cluster was recovered twice; has the ID of the other result
/// ```
final class RecoveryFence {
  private static final System.Logger LOGGER = System.getLogger(RecoveryFence.class.getName());

  static final String REPLACED = "replaced";
  static final String RIVAL = "rival";

  private final @Nullable Disk disk;
  private final Executor threads;
  private final Consumer<String> stop;
  private final AtomicBoolean isReplaced = new AtomicBoolean();
  private volatile Affiliation affiliation = Affiliation.inMemory();
  private volatile @Nullable FencedArchive fenced;
  private volatile Supplier<Collection<StorageReplica>> serving = List::of;

  RecoveryFence(@Nullable Disk disk, Executor threads, Consumer<String> stop) {
    this.disk = disk;
    this.threads = threads;
    this.stop = stop;
  }

  static List<Obstacle> obstacles(Disk disk) throws IOException {
    List<Obstacle> found = new ArrayList<>();
    if (disk.exists(REPLACED)) {
      found.add(
          new Obstacle(
              Obstacle.Kind.REPLACED, REPLACED, formerMember(disk.readText(REPLACED).strip())));
    }
    if (disk.exists(RIVAL)) {
      found.add(
          new Obstacle(
              Obstacle.Kind.RIVAL, RIVAL, ClusterId.parse(disk.readText(RIVAL).strip()).asRival()));
    }
    return found;
  }

  /// @param lastWrite an instant if it is known. Release 0.4.0 stored a message instead.
  private static String formerMember(String lastWrite) {
    return "'evenkeel recover' has replaced this node's cluster. "
        + (lastWrite.matches("[0-9].*Z")
            ? "This node was still serving, and holds NEWER DATA than the recovered cluster if its last write, at "
                + lastWrite
                + ", is later than the times in the plan."
            : "This node may hold NEWER DATA than the recovered cluster.")
        + " Do not delete its data directory: rescue the tables with 'evenkeel dump', then move the directory away and start the node with an empty one. If the recovery was a mistake, stop all nodes and run 'evenkeel recover' on the former members instead";
  }

  ObjectStore guard(ObjectStore archive, Clock clock) {
    FencedArchive guarded =
        new FencedArchive(archive, () -> affiliation.identity(), clock, this::onReplaced);
    fenced = guarded;
    return guarded;
  }

  /// Blocks.
  Affiliation watch(Affiliation loaded) throws IOException {
    if (disk != null && disk.exists(RIVAL)) {
      loaded.meetRival(ClusterId.parse(disk.readText(RIVAL).strip()));
    }
    loaded.onReplaced(this::onReplaced);
    loaded.onRival(rival -> threads.execute(() -> mark(RIVAL, rival.toString())));
    affiliation = loaded;
    Optional.ofNullable(fenced).ifPresent(archive -> threads.execute(archive::checkAtStart));
    return loaded;
  }

  /// Notes that the node has found a quorum, and serves clients from now on.
  void onServing(Supplier<Collection<StorageReplica>> replicas) {
    serving = replicas;
  }

  boolean isRecovered() {
    return affiliation.identity().isRecovered();
  }

  private void onReplaced() {
    if (!isReplaced.getAndSet(true)) {
      threads.execute(this::retire);
    }
  }

  private void retire() {
    long micros =
        serving.get().stream()
            .filter(replica -> replica.limiter().isClientTable())
            .mapToLong(replica -> replica.state().newestCommit())
            .max()
            .orElse(0);
    String lastWrite =
        micros == 0 ? "" : Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(micros)).toString();
    mark(REPLACED, lastWrite);
    stop.accept(
        disk == null
            ? "'evenkeel recover' has replaced this router's cluster; restart the router"
            : formerMember(lastWrite));
  }

  private void mark(String name, String line) {
    try {
      if (disk != null) {
        disk.replace(name, line + "\n");
      }
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, "cannot write the file '" + name + "': " + e.getMessage());
    }
  }
}
