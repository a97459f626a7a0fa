package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.admission.PartitionLimiter;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Result;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.status.RegionStatus;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.LocalExchange;
import dev.evenkeel.engine.rpc.LocalMessenger;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.rpc.Receiver;
import dev.evenkeel.engine.rpc.RpcLimits;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.directory.Quarantine;
import dev.evenkeel.node.topology.EmbeddedNode;
import dev.evenkeel.node.topology.StoreReopener;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.Preload;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a storage node whose store has stopped accepting writes.
class StoreReopenerTest {
  private static final byte[] KEY = StoredKeys.item(7, new AttributeValue.S("k"), null);

  @TempDir private Path directory;

  private final List<String> stopReasons = new CopyOnWriteArrayList<>();
  private final List<StorageNode> nodes = new CopyOnWriteArrayList<>();
  private final StoreMemory memory = StoreMemory.of(16 << 20);
  private final Telemetry telemetry = new Telemetry();
  private final LocalExchange<NodeMessage> exchange = new LocalExchange<>();
  private EmbeddedNode local;
  private StoreReopener reopener;

  @BeforeEach
  void open() throws IOException {
    EmbeddedNode.Shared shared =
        new EmbeddedNode.Shared(
            "local",
            Affiliation.inMemory(),
            new Zones(Map.of(1, "a")),
            LogOptions.DEFAULT,
            StorageOptions.DEFAULT,
            memory,
            exchange,
            telemetry,
            bug -> stopReasons.add(bug.toString()));
    local = new EmbeddedNode(shared, 1, new Quarantine(directory, 1));
    reopener = new StoreReopener(nodes, 0, local::reopen, stopReasons::add);
    nodes.add(local.open(reopener::onStoreStopped));
    RegionStatus.registerGauges(telemetry, new LocalNodes(nodes), new Zones(Map.of(1, "a")));
  }

  @AfterEach
  void close() throws IOException {
    reopener.close();
    nodes.getFirst().close();
    local.close();
    memory.close();
  }

  private void put(String value) throws IOException {
    try (Batch batch = nodes.getFirst().store().batch()) {
      batch.put(KEY, value.getBytes(UTF_8));
      nodes.getFirst().store().write(batch);
    }
  }

  @Test
  void reopensFromDiskAfterRunningOutOfDescriptors() throws IOException {
    StorageNode previous = nodes.getFirst();
    put("durable");
    previous.store().flush();
    put("lost");
    reopen();
    assertThat(nodes.getFirst().self()).isEqualTo(previous.self());
    assertThat(nodes.getFirst().store().get(KEY)).isEqualTo("durable".getBytes(UTF_8));
    assertThat(telemetry.scrape()).contains("evenkeel_replica_groups{node=\"1\"} 0.0");
    Configuration alone =
        Configuration.first(List.of(new Member(previous.self(), Member.Kind.STORAGE)));
    assertThat(
            nodes.getFirst().open(new PlacementMessage.Open(Partition.whole(11), 0, false, alone)))
        .isEqualTo(Result.CONFIRMED);
    assertThat(telemetry.scrape()).contains("evenkeel_replica_groups{node=\"1\"} 1.0");
    put("new");
    assertThat(nodes.getFirst().store().get(KEY)).isEqualTo("new".getBytes(UTF_8));
  }

  @Test
  void reopenedNodeKeepsLimitsAndResumesRestores() {
    List<Long> preloaded = new CopyOnWriteArrayList<>();
    nodes.getFirst().limits().enable(_ -> true, number -> number, true);
    nodes.getFirst().preloading().setLoader(replica -> preloaded.add(replica.group()));

    reopen();

    StorageNode node = nodes.getFirst();
    Configuration alone =
        Configuration.first(List.of(new Member(node.self(), Member.Kind.STORAGE)));
    node.open(new PlacementMessage.Open(Partition.whole(11), Preload.SLOT, true, alone));
    node.preloading().poll(11);
    assertThat(preloaded).containsExactly(11L);
    assertThat(new PartitionLimiter(node.limits(), 11).isLimited()).isTrue();
  }

  private void reopen() {
    StorageNode previous = nodes.getFirst();
    reopener.onStoreStopped(new StoppedStoreException("flush failed: x.sst: Too many open files"));
    reopener.onStoreStopped(new StoppedStoreException("write failed: x.sst: Too many open files"));
    Await.until(
        "a new node or a stop", () -> nodes.getFirst() != previous || !stopReasons.isEmpty());
    assertThat(stopReasons).isEmpty();
  }

  /// The other nodes kept running and may rely on the promises that the node made before it was
  /// reopened (R1).
  @Test
  void reopenedNodeRejectsOtherCandidatesForAWhile() throws Exception {
    long group = 11;
    long two = NodeIdentity.of(2, 7);
    long three = NodeIdentity.of(3, 7);
    List<Member> members =
        LongStream.of(nodes.getFirst().self(), two, three)
            .mapToObj(node -> new Member(node, Member.Kind.STORAGE))
            .toList();
    PlacementMessage.Open open =
        new PlacementMessage.Open(Partition.whole(group), 0, false, Configuration.first(members));
    assertThat(nodes.getFirst().open(open)).isEqualTo(Result.CONFIRMED);
    assertThat(prepare(group, new Ballot(50, two))).isInstanceOf(Message.Promise.class);
    reopen();
    assertThat(prepare(group, new Ballot(90, three)))
        .isEqualTo(new Message.Reject(new Ballot(90, three), new Ballot(50, two), true));
  }

  /// Sends a Prepare as the ballot's owner and returns the node's response.
  private Message prepare(long group, Ballot ballot) throws Exception {
    BlockingQueue<Message> responses = new LinkedBlockingQueue<>();
    Receiver<NodeMessage> owner =
        new Receiver<>() {
          @Override
          public void message(long from, NodeMessage message) {
            boolean isResponse =
                message instanceof ReplicaMessage.Protocol(_, var inner)
                    && (inner instanceof Message.Promise || inner instanceof Message.Reject);
            if (isResponse && message instanceof ReplicaMessage.Protocol(_, var inner)) {
              responses.add(inner);
            }
          }

          @Override
          public void request(long from, NodeMessage request, Consumer<NodeMessage> response) {}
        };
    try (RealEnvironment environment =
            RealEnvironment.inMemory(0, bug -> stopReasons.add(bug.toString()));
        LocalMessenger<NodeMessage> messenger =
            new LocalMessenger<>(
                exchange, environment, new Telemetry(), RpcLimits.DEFAULT, ballot.node())) {
      messenger.receive(owner);
      messenger.start();
      long self = nodes.getFirst().self();
      Await.until("the connection", () -> messenger.connected().contains(self));
      messenger.send(
          self, new ReplicaMessage.Protocol(group, new Message.Prepare(ballot, 1, null)));
      return Objects.requireNonNull(responses.poll(30, TimeUnit.SECONDS));
    }
  }

  @Test
  void diskFailureStopsProcessWithReason() {
    StorageNode previous = nodes.getFirst();
    reopener.onStoreStopped(new StoppedStoreException("flush failed: x.sst: Input/output error"));
    assertThat(stopReasons).singleElement().asString().contains("x.sst: Input/output error");
    assertThat(nodes).containsExactly(previous);
  }
}
