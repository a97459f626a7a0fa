package dev.evenkeel.storagenode;

import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.replica.Preload;
import dev.evenkeel.replica.StorageReplica;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The node's side of a table that is being restored: whoever restores it asks again and again how
/// far its replicas are, and each question takes the replica a step further. So nothing has to be
/// remembered over a restart. Any thread.
public final class Preloading {
  private final Tasks tasks;
  private final ReplicaRegister replicas;
  private final Checkpoints checkpoints;
  private final AtomicBoolean isSaving = new AtomicBoolean();

  /// Null where the process has no archive, or has not started all its parts yet.
  private volatile @Nullable Consumer<StorageReplica> loader;

  Preloading(Tasks tasks, ReplicaRegister replicas, Checkpoints checkpoints) {
    this.tasks = tasks;
    this.replicas = replicas;
    this.checkpoints = checkpoints;
  }

  /// @param lacking told of replicas that lack their items; must not block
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
        return new NodeMessage.Preloaded(0, false, "it has not opened the archive");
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
