package dev.evenkeel.engine.rpc;

import dev.evenkeel.engine.rpc.CallOutcome.Failed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// A test node that records what it receives and responds as the test directs.
final class TestNode implements AutoCloseable {
  static final Duration LONG = Duration.ofSeconds(30);

  final Messenger<Note> messenger;
  final Queue<Note> received = new ConcurrentLinkedQueue<>();

  /// Connection events and the first message received, in order.
  final List<String> events = new CopyOnWriteArrayList<>();

  final List<HandshakeRejection> rejections = new CopyOnWriteArrayList<>();

  /// Bytes by which each response is larger than its request.
  volatile int responsePadding;

  /// Responses that are being withheld.
  final Queue<Runnable> held = new ConcurrentLinkedQueue<>();

  volatile boolean holds;
  private final MessengerWorld world;

  private TestNode(MessengerWorld world, Messenger<Note> messenger) {
    this.world = world;
    this.messenger = messenger;
  }

  static TestNode start(MessengerWorld world, long identity) throws IOException {
    return start(world, identity, RpcLimits.DEFAULT);
  }

  static TestNode start(MessengerWorld world, long identity, RpcLimits limits) throws IOException {
    return start(world, world.messenger(identity, limits));
  }

  static TestNode start(MessengerWorld world, Messenger<Note> messenger) throws IOException {
    TestNode node = new TestNode(world, messenger);
    messenger.receive(node.new RecordingReceiver());
    messenger.onPeer(node.new RecordingListener());
    messenger.start();
    world.started(messenger);
    return node;
  }

  /// Responds to each request with the request's number plus one.
  private final class RecordingReceiver implements Receiver<Note> {
    @Override
    public void message(long from, Note message) {
      if (received.isEmpty()) {
        events.add("hears " + NodeIdentity.node(from));
      }
      received.add(message);
    }

    @Override
    public void request(long from, Note request, Consumer<Note> respond) {
      received.add(request);
      Note response = new Note(request.number() + 1, request.padding() + responsePadding);
      Runnable reply = () -> respond.accept(response);
      if (holds) {
        held.add(reply);
      } else {
        reply.run();
      }
    }
  }

  private final class RecordingListener implements PeerListener {
    @Override
    public void connected(long identity) {
      events.add("+" + NodeIdentity.node(identity));
    }

    @Override
    public void disconnected(long identity) {
      events.add("-" + NodeIdentity.node(identity));
    }

    @Override
    public void rejected(HandshakeRejection rejection) {
      rejections.add(rejection);
    }
  }

  long id() {
    return messenger.self();
  }

  void awaitPeers(TestNode... others) throws InterruptedException {
    for (TestNode other : others) {
      world.await(() -> messenger.connected().contains(other.id()));
    }
  }

  void send(TestNode to, long number) {
    messenger.send(to.id(), Note.of(number));
  }

  Outcomes call(TestNode to, Note request) {
    return call(to.id(), request, LONG);
  }

  Outcomes call(long to, Note request, Duration deadline) {
    Outcomes outcomes = new Outcomes();
    messenger.call(to, request, deadline, outcomes);
    return outcomes;
  }

  /// Collects the outcomes of one call, of which there must be exactly one.
  final class Outcomes implements Consumer<CallOutcome<Note>> {
    private final List<CallOutcome<Note>> all = new CopyOnWriteArrayList<>();

    @Override
    public void accept(CallOutcome<Note> outcome) {
      all.add(outcome);
    }

    boolean isEmpty() {
      return all.isEmpty();
    }

    CallOutcome<Note> first() {
      return all.getFirst();
    }

    int count() {
      return all.size();
    }

    CallOutcome<Note> await() throws InterruptedException {
      world.await(() -> !all.isEmpty());
      return all.getFirst();
    }
  }

  static CallOutcome<Note> failed(CallOutcome.Reason reason) {
    return new Failed<>(reason);
  }

  List<Long> numbers() {
    return received.stream().map(Note::number).toList();
  }

  @Override
  public void close() {
    messenger.close();
  }
}
