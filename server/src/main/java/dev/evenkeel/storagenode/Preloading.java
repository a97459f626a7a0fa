package dev.evenkeel.storagenode;

import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.replica.Preload;
import dev.evenkeel.replica.StorageReplica;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The storage node's part of a table restore. The coordinator polls the progress of each replica,
/// and each poll advances that replica by one step, so no state needs to survive a restart.
/// Thread-safe.
public final class Preloading {
  private final Tasks tasks;
  private final ReplicaRegister replicas;
  private final Checkpoints checkpoints;
  private final AtomicBoolean isSaving = new AtomicBoolean();

  /// Null if the process has no archive or has not finished starting.
  private volatile @Nullable Consumer<StorageReplica> loader;

  Preloading(Tasks tasks, ReplicaRegister replicas, Checkpoints checkpoints) {
    this.tasks = tasks;
    this.replicas = replicas;
    this.checkpoints = checkpoints;
  }

  /// @param lacking called with each replica that is missing its items; must not block
  public void loadBy(Consumer<StorageReplica> lacking) {
    loader = lacking;
  }

  /// See [StorageNode#succeed].
  void succeed(Preloading former) {
    loader = former.loader;
  }

  /// See [NodeMessage.Preloads].
  public NodeMessage answer(long group) {
    @Nullable StorageReplica replica = replicas.get(group);
    if (replica == null) {
      return new NodeMessage.Done("no such replica");
    }
    NodeMessage.Preloaded standing = Preload.standing(replica);
    if (!replica.state().isServing()) {
      @Nullable Consumer<StorageReplica> lacking = loader;
      if (lacking == null) {
        return new NodeMessage.Preloaded(0, false, "the node has not opened the archive");
      }
      lacking.accept(replica);
    } else if (!standing.isDurable()) {
      save(replica);
    }
    return standing;
  }

  private void save(StorageReplica replica) {
    replica.progress().want();
    if (!isSaving.getAndSet(true)) {
      tasks.fork(
          "preloaded",
          () -> {
            checkpoints.checkpointUnlessClosed();
            isSaving.set(false);
          });
    }
  }
}
