package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.Stage;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.SnapshotChunks;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/// Passes Paxos messages, client requests and snapshot requests to this node's replicas.
final class ReplicaHandler implements MessageHandler<ReplicaMessage> {
  private final StorageNode node;
  private final ReplicaContext context;

  ReplicaHandler(StorageNode node, ReplicaContext context) {
    this.node = node;
    this.context = context;
  }

  @Override
  public void onMessage(long from, ReplicaMessage message) {
    switch (message) {
      case ReplicaMessage.Protocol(var group, var inner) -> protocol(from, group, inner);
      case ReplicaMessage.Flush _ -> node.requestFlush();
      default -> throw unexpected(message);
    }
  }

  @Override
  public void onRequest(long from, ReplicaMessage request, Consumer<NodeMessage> respond) {
    switch (request) {
      case ReplicaMessage.ReplicaRequest(var inner) -> handle(inner, respond);
      case ReplicaMessage.Fetch fetch ->
          context.environment().tasks().reads().execute(() -> serve(fetch, respond));
      case ReplicaMessage.Fetching(var group) -> {
        StorageReplica replica = node.replica(group);
        respond.accept(new ReplicaMessage.Fetched(replica == null ? 0 : replica.restoredBytes()));
      }
      default -> throw unexpected(request);
    }
  }

  private void protocol(long from, long group, Message message) {
    StorageReplica replica = node.replica(group);
    if (replica != null && !replica.hasFailed()) {
      replica.receive(from, message);
    } else if (replica == null
        && (message instanceof Message.Accept
            || message instanceof Message.Prepare
            || message instanceof Message.Base)) {
      context.messenger().send(from, new PlacementMessage.NoSuchReplica(group));
    } else if (message instanceof Message.LeaderProbe(var ballot)
        && ballot.node() == context.self()
        && (replica != null || !node.mayLead(group))) {
      // Resign on behalf of a replica that has stopped or does not exist. Either its resignation
      // never arrived, or this node proposed the split that created the group and was unreachable
      // when it was chosen.
      ReplicaMessage.Protocol resigned =
          new ReplicaMessage.Protocol(group, new Message.Resign(ballot, 0));
      context.messenger().send(from, resigned);
    }
  }

  private void handle(Request request, Consumer<NodeMessage> respond) {
    StorageReplica replica = node.replica(request.group());
    if (replica == null) {
      respond.accept(new ReplicaMessage.ReplicaResponse(new NotLeader(0)));
    } else {
      Clock clock = context.environment().clock();
      long now = clock.monotonicNanos();
      CallTimer timer = CallTimer.ofRemoteRequest(clock::monotonicNanos, now);
      replica.handle(
          request,
          // The sender's own deadline is no later than this.
          now + Request.DEADLINE.toNanos(),
          timer,
          outcome -> {
            timer.lap(Stage.STORAGE);
            respond.accept(new ReplicaMessage.ReplicaResponse(outcome, timer.work()));
          });
    }
  }

  private void serve(ReplicaMessage.Fetch fetch, Consumer<NodeMessage> respond) {
    ReplicaMessage.SnapshotChunk chunk = readChunk(fetch);
    Duration delay = context.jobs().responseDelay(chunk.pairs().length);
    if (delay.toMillis() == 0) {
      respond.accept(chunk);
    } else {
      context.environment().tasks().after(delay, () -> respond.accept(chunk));
    }
  }

  private ReplicaMessage.SnapshotChunk readChunk(ReplicaMessage.Fetch fetch) {
    StorageReplica replica = node.replica(fetch.group());
    if (replica == null) {
      return SnapshotChunks.problem("no such replica on this node");
    }
    try {
      return SnapshotChunks.read(
          context.store(), replica, fetch.from(), context.jobs().servedSize(fetch.bytesMax()));
    } catch (IOException e) {
      return SnapshotChunks.problem(String.valueOf(e.getMessage()));
    }
  }
}
