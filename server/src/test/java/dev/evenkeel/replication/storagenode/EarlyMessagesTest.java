package dev.evenkeel.replication.storagenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.Messenger;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.rpc.PeerListener;
import dev.evenkeel.engine.rpc.Receiver;
import dev.evenkeel.engine.storage.DiskStores;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that messages for a replica are queued until it has started. At startup the existing log
/// counts as durable, which must not extend to newly accepted entries.
class EarlyMessagesTest {
  private static final int GROUPS = 500;
  private static final ReplicaMessage.Protocol PREPARE =
      new ReplicaMessage.Protocol(1, new Message.Prepare(new Ballot(7, 2), 1, null));

  @TempDir private Path directory;

  private final Queue<Throwable> bugs = new ConcurrentLinkedQueue<>();
  private final Queue<NodeMessage> sent = new ConcurrentLinkedQueue<>();
  private RealEnvironment environment;

  /// A messenger that is connected to one peer.
  private final class SinglePeerMessenger implements Messenger<NodeMessage> {
    private final long self;
    private final Runnable atStart;
    private @Nullable Receiver<NodeMessage> receiver;

    SinglePeerMessenger(long self, Consumer<Receiver<NodeMessage>> atStart) {
      this.self = self;
      this.atStart = () -> atStart.accept(Objects.requireNonNull(receiver));
    }

    @Override
    public long self() {
      return self;
    }

    @Override
    public void receive(Receiver<NodeMessage> newReceiver) {
      receiver = newReceiver;
    }

    @Override
    public void onPeer(PeerListener listener) {}

    @Override
    public void start() {
      atStart.run();
    }

    @Override
    public void send(long node, NodeMessage message) {
      if (message instanceof ReplicaMessage.Protocol) {
        sent.add(message);
      }
    }

    @Override
    public void call(
        long node,
        NodeMessage request,
        Duration deadline,
        Consumer<CallOutcome<NodeMessage>> done) {
      done.accept(new CallOutcome.Failed<>(CallOutcome.Reason.LOST));
    }

    @Override
    public void abandonCalls(long node) {}

    @Override
    public SortedSet<Long> connected() {
      return new TreeSet<>(List.of(2L));
    }

    @Override
    public void close() {}
  }

  @BeforeEach
  void open() throws IOException {
    environment = RealEnvironment.open(directory, bugs::add);
  }

  @AfterEach
  void close() {
    environment.close();
  }

  private StorageNode node(Consumer<Receiver<NodeMessage>> atStart) throws IOException {
    NodeFile file = NodeFile.open(environment, "local", 1, true);
    return StorageNode.open(
        new StorageNode.Setup(
            environment,
            new Telemetry(),
            DiskStores.open(directory.resolve("store")),
            new SinglePeerMessenger(file.identity(), atStart),
            file,
            new Zones(Map.of(1, "a", 2, "b")),
            LogOptions.DEFAULT,
            StorageOptions.DEFAULT));
  }

  private static PlacementMessage.Open request(StorageNode node, long group) {
    Member local = new Member(node.self(), Member.Kind.STORAGE);
    Member remote = new Member(2, Member.Kind.STORAGE);
    return new PlacementMessage.Open(
        Partition.whole(group), 0, false, Configuration.first(List.of(local, remote)));
  }

  @Test
  void recoveredReplicaStartsBeforeHandlingMessages() throws Exception {
    StorageNode first = node(_ -> {});
    assertThat(first.open(request(first, 1))).isEqualTo(Result.CONFIRMED);
    first.leave();
    first.close();
    sent.clear();
    StorageNode second = node(receiver -> receiver.message(2, PREPARE));
    assertThat(NodeIdentity.node(second.self())).isEqualTo(1);
    Await.until("a message or a bug", () -> !sent.isEmpty() || !bugs.isEmpty());
    assertThat(bugs).isEmpty();
    assertThat(sent).as("the replica responds to the candidate").isNotEmpty();
    second.leave();
    second.close();
  }

  /// A candidate sends Prepare messages to each group while its replica is being opened.
  @Test
  void newReplicaStartsBeforeHandlingMessages() throws Exception {
    AtomicLong current = new AtomicLong();
    StorageNode node =
        node(receiver ->
            Thread.ofPlatform()
                .daemon()
                .start(() -> {
                  Message prepare = new Message.Prepare(new Ballot(7, 2), 1, null);
                  while (current.get() <= GROUPS) {
                    receiver.message(2, new ReplicaMessage.Protocol(current.get(), prepare));
                  }
                }));
    while (current.incrementAndGet() <= GROUPS) {
      assertThat(node.open(request(node, current.get()))).isEqualTo(Result.CONFIRMED);
    }
    assertThat(bugs).isEmpty();
    node.leave();
    node.close();
  }
}
