package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.replication.replica.Preload;
import dev.evenkeel.replication.replica.StorageReplica;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The storage node's part of a table restore. The coordinator polls the progress of each replica,
/// and each poll advances that replica by one step, so no state needs to survive a restart.
/// Thread-safe.
public final class Preloading {
  private final Tasks tasks;
  private final ReplicaRegistry replicas;
  private final Checkpointer checkpointer;
  private final AtomicBoolean isSaving = new AtomicBoolean();

  /// Null if the process has no archive or has not finished starting.
  private volatile @Nullable Consumer<StorageReplica> loader;

  Preloading(Tasks tasks, ReplicaRegistry replicas, Checkpointer checkpointer) {
    this.tasks = tasks;
    this.replicas = replicas;
    this.checkpointer = checkpointer;
  }

  /// @param load called with each replica that is missing its items; must not block
  public void setLoader(Consumer<StorageReplica> load) {
    loader = load;
  }

  /// See [StorageNode#takeOverFrom].
  void takeOverFrom(Preloading previous) {
    loader = previous.loader;
  }

  /// See [PlacementMessage.Preload].
  public NodeMessage poll(long group) {
    @Nullable StorageReplica replica = replicas.get(group);
    if (replica == null) {
      return new PlacementMessage.Declined("no such replica");
    }
    PlacementMessage.Preloaded progress = Preload.progress(replica);
    if (!replica.state().isServing()) {
      @Nullable Consumer<StorageReplica> load = loader;
      if (load == null) {
        return new PlacementMessage.Preloaded(0, false, "the node has not opened the archive");
      }
      load.accept(replica);
    } else if (!progress.isDurable()) {
      save(replica);
    }
    return progress;
  }

  private void save(StorageReplica replica) {
    replica.progress().markUnsaved();
    if (!isSaving.getAndSet(true)) {
      tasks.fork(
          "preloaded",
          () -> {
            checkpointer.checkpointUnlessClosed();
            isSaving.set(false);
          });
    }
  }
}
