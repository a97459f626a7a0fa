package dev.evenkeel.cluster.message;

import dev.evenkeel.engine.rpc.Receiver;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Passes each message that a node receives to the handler of its family. Thread-safe.
///
/// A feature may register its handler after the node has started. Until then, its one-way messages
/// are dropped and its requests are declined.
public final class MessageDispatcher implements Receiver<NodeMessage> {
  /// Called directly, because it handles every client request and Paxos message.
  private final MessageHandler<ReplicaMessage> replicas;

  private final List<Registration<?>> registrations = new CopyOnWriteArrayList<>();

  private final ReentrantLock handling = new ReentrantLock();

  private record Registration<F extends NodeMessage>(Class<F> family, MessageHandler<F> handler) {
    void onMessage(long from, NodeMessage message) {
      handler.onMessage(from, family.cast(message));
    }

    void onRequest(long from, NodeMessage request, Consumer<NodeMessage> respond) {
      handler.onRequest(from, family.cast(request), respond);
    }
  }

  public MessageDispatcher(MessageHandler<ReplicaMessage> replicas) {
    this.replicas = replicas;
  }

  /// Sets the handler of a family. Must be called at most once per family.
  public <F extends NodeMessage> void register(Class<F> family, MessageHandler<F> handler) {
    if (find(family) != null) {
      throw new IllegalStateException(family.getSimpleName() + " already has a handler");
    }
    registrations.add(new Registration<>(family, handler));
  }

  /// Takes over the handlers that features registered with the previous instance of a reopened
  /// node.
  public void takeOverFrom(MessageDispatcher previous) {
    previous.registrations.stream()
        .filter(each -> find(each.family) == null)
        .forEach(registrations::add);
  }

  @Override
  public void message(long from, NodeMessage message) {
    if (message instanceof ReplicaMessage replicaMessage) {
      replicas.onMessage(from, replicaMessage);
      return;
    }
    @Nullable Registration<?> registration = find(message.getClass());
    if (registration != null) {
      exclusively(() -> registration.onMessage(from, message));
    }
  }

  @Override
  public void request(long from, NodeMessage request, Consumer<NodeMessage> respond) {
    if (request instanceof ReplicaMessage replicaMessage) {
      replicas.onRequest(from, replicaMessage, respond);
      return;
    }
    exclusively(() -> localRequest(from, request, respond));
  }

  /// Passes a request from this process to a thread-safe handler. It skips the lock, because the
  /// network threads would otherwise wait for a virtual thread to be scheduled.
  public void localRequest(long from, NodeMessage request, Consumer<NodeMessage> respond) {
    @Nullable Registration<?> registration = find(request.getClass());
    if (registration != null) {
      registration.onRequest(from, request, respond);
    } else {
      respond.accept(new PlacementMessage.Declined("the node is still starting"));
    }
  }

  private void exclusively(Runnable handler) {
    handling.lock();
    try {
      handler.run();
    } finally {
      handling.unlock();
    }
  }

  private @Nullable Registration<?> find(Class<?> type) {
    for (Registration<?> registration : registrations) {
      if (registration.family.isAssignableFrom(type)) {
        return registration;
      }
    }
    return null;
  }
}
