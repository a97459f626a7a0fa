package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.archive.Progress;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the scrub tasks that this process's replicas receive, each on its own virtual thread.
/// Thread-safe.
final class ScrubServer implements AutoCloseable {
  private final ScrubContext context;
  private final Progress progress;
  private final ScrubClient client;
  private final ReplicaCheck replicas;
  private final IndexCheck indexes;

  /// The tasks whose result has not been delivered yet, by ID.
  private final Map<Long, Running> running = new ConcurrentHashMap<>();

  private volatile boolean isClosed;

  private static final class Running {
    private final CompletableFuture<NodeMessage> result = new CompletableFuture<>();

    /// Responds to the poll that is waiting, if there is one.
    private final AtomicReference<@Nullable Consumer<NodeMessage>> waiting =
        new AtomicReference<>();

    private volatile long polledAt;
  }

  ScrubServer(ScrubContext context, Progress progress, Findings findings) {
    this.context = context;
    this.progress = progress;
    this.client = new ScrubClient(context, this::poll);
    this.replicas = new ReplicaCheck(context, client, findings);
    this.indexes = new IndexCheck(context, client, findings);
  }

  ScrubClient client() {
    return client;
  }

  /// Returns the message handler for the local node with the given index.
  MessageHandler<ScrubMessage> handler(int index) {
    return new MessageHandler<>() {
      @Override
      public void onRequest(long from, ScrubMessage request, Consumer<NodeMessage> respond) {
        if (!(request instanceof ScrubMessage.Poll poll)) {
          throw unexpected(request);
        }
        poll(context.nodes().get(index), poll, respond);
      }
    };
  }

  private void poll(StorageNode node, ScrubMessage.Poll poll, Consumer<NodeMessage> respond) {
    Running fresh = new Running();
    Running task = Objects.requireNonNullElse(running.putIfAbsent(poll.id(), fresh), fresh);
    task.polledAt = context.monotonicNanos();
    Optional.ofNullable(task.waiting.getAndSet(respond))
        .ifPresent(earlier -> earlier.accept(new ScrubMessage.Pending()));
    context
        .environment()
        .tasks()
        .after(
            context.options().pollInterval(),
            () -> {
              if (task.waiting.compareAndSet(respond, null)) {
                respond.accept(new ScrubMessage.Pending());
              }
            });
    if (task == fresh) {
      context
          .environment()
          .tasks()
          .fork(
              "scrub-task",
              () -> {
                task.result.complete(run(node, poll, task));
                deliver(poll.id(), task);
                context
                    .environment()
                    .tasks()
                    .after(
                        context.options().catchUpTimeout(), () -> running.remove(poll.id(), task));
              });
    }
    deliver(poll.id(), task);
  }

  private void deliver(long id, Running task) {
    @Nullable Consumer<NodeMessage> respond =
        task.result.isDone() ? task.waiting.getAndSet(null) : null;
    if (respond != null) {
      running.remove(id, task);
      respond.accept(task.result.join());
    }
  }

  private NodeMessage run(StorageNode node, ScrubMessage.Poll poll, Running task) {
    @Nullable StorageReplica replica = node.replica(poll.group());
    if (replica == null || (poll.task().needsLeader() && !replica.serves())) {
      return new ScrubMessage.WrongReplica();
    }
    long timeout = context.options().catchUpTimeout().toNanos();
    ScrubJob job =
        new ScrubJob(
            context,
            progress,
            node,
            replica,
            () -> isClosed || context.monotonicNanos() - task.polledAt > timeout);
    try {
      return switch (poll.task()) {
        case ScrubMessage.CheckReplicas check -> replicas.check(job, check);
        case ScrubMessage.GetDigest digest -> ReplicaCheck.digest(job, digest);
        case ScrubMessage.Discard discard -> Evidence.saveAndDiscard(job, discard);
        case ScrubMessage.CheckIndexes _ -> indexes.check(job);
        case ScrubMessage.CheckEntries(long index, var entries) ->
            indexes.checkEntries(job, index, entries);
        case ScrubMessage.GetFingerprints(var keys) -> IndexCheck.fingerprints(job, keys);
        case ScrubMessage.CorrectEntry correction -> IndexCheck.correct(job, correction);
      };
    } catch (RebuildingException e) {
      return new ScrubMessage.Report(
          ScrubMessage.Outcome.REBUILDING, String.valueOf(e.getMessage()), false);
    } catch (IOException | ApiException e) {
      return new PlacementMessage.Declined(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
