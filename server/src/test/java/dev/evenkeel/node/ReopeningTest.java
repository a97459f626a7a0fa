package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.admission.PartitionUse;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Partition;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.paxos.Message;
import dev.evenkeel.replica.Preload;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.LocalExchange;
import dev.evenkeel.rpc.LocalMessenger;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.rpc.Receiver;
import dev.evenkeel.rpc.RpcLimits;
import dev.evenkeel.runtime.RealEnvironment;
import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.StoppedStoreException;
import dev.evenkeel.storage.StoreMemory;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.storagenode.StorageOptions;
import dev.evenkeel.telemetry.Telemetry;
import java.io.IOException;
import java.nio.file.Files;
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
public class ReopeningTest {
  private static final byte[] KEY = StoredKeys.item(7, new AttributeValue.S("k"), null);

  @TempDir private Path folder;

  private final List<String> ends = new CopyOnWriteArrayList<>();
  private final List<StorageNode> nodes = new CopyOnWriteArrayList<>();
  private final StoreMemory memory = StoreMemory.of(16 << 20);
  private final Telemetry telemetry = new Telemetry();
  private final LocalExchange<NodeMessage> exchange = new LocalExchange<>();
  private LocalNode local;
  private Reopening reopening;

  /// Entry point for mutation tests, called in the mutant's own classes. Returns the failure
  /// message, or an empty string if the check passes.
  public static String verdict(long ignored) throws Exception {
    ReopeningTest test = new ReopeningTest();
    test.folder = Files.createTempDirectory(Path.of("target"), "reopening");
    test.open();
    try {
      test.electWhenOpenedAnew();
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    } finally {
      test.close();
    }
  }

  @BeforeEach
  void open() throws IOException {
    LocalNode.Shared shared =
        new LocalNode.Shared(
            "local",
            new Zones(Map.of(1, "a")),
            StorageOptions.DEFAULT,
            memory,
            exchange,
            telemetry,
            bug -> ends.add(bug.toString()));
    local = new LocalNode(shared, 1, new DamagedDirectory(folder, 1, ends::add));
    reopening = new Reopening(nodes, 0, local::reopen, ends::add);
    nodes.add(local.open(reopening::stopped));
    RegionStatus.meter(telemetry, nodes, new Zones(Map.of(1, "a")));
  }

  @AfterEach
  void close() throws IOException {
    reopening.close();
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
  void aNodeThatLackedDescriptorsIsOpenedAnewFromWhatIsOnTheDisk() throws IOException {
    StorageNode former = nodes.getFirst();
    put("durable");
    former.store().flush();
    put("lost");
    reopen();
    assertThat(nodes.getFirst().self()).isEqualTo(former.self());
    assertThat(nodes.getFirst().store().get(KEY)).isEqualTo("durable".getBytes(UTF_8));
    assertThat(telemetry.scrape()).contains("evenkeel_replica_groups{node=\"1\"} 0.0");
    Configuration alone =
        Configuration.first(List.of(new Member(former.self(), Member.Kind.STORAGE)));
    assertThat(nodes.getFirst().open(new NodeMessage.Open(Partition.whole(11), 0, false, alone)))
        .isEmpty();
    assertThat(telemetry.scrape()).contains("evenkeel_replica_groups{node=\"1\"} 1.0");
    put("new");
    assertThat(nodes.getFirst().store().get(KEY)).isEqualTo("new".getBytes(UTF_8));
  }

  @Test
  void aNodeThatIsOpenedAnewKeepsItsLimitsAndGoesOnRestoringTables() {
    List<Long> lacking = new CopyOnWriteArrayList<>();
    nodes.getFirst().limits().begin(_ -> true, number -> number, true);
    nodes.getFirst().preloading().loadBy(replica -> lacking.add(replica.group()));

    reopen();

    StorageNode node = nodes.getFirst();
    Configuration alone =
        Configuration.first(List.of(new Member(node.self(), Member.Kind.STORAGE)));
    node.open(new NodeMessage.Open(Partition.whole(11), Preload.SLOT, true, alone));
    node.preloading().answer(11);
    assertThat(lacking).containsExactly(11L);
    assertThat(new PartitionUse(node.limits(), 11).isLimited()).isTrue();
  }

  private void reopen() {
    StorageNode former = nodes.getFirst();
    reopening.stopped(new StoppedStoreException("flush failed: x.sst: Too many open files"));
    reopening.stopped(new StoppedStoreException("write failed: x.sst: Too many open files"));
    while (nodes.getFirst() == former && ends.isEmpty()) {
      Thread.onSpinWait();
    }
    assertThat(ends).isEmpty();
  }

  /// The other nodes kept running and may rely on the promises that the node made before it was
  /// reopened (R1).
  @Test
  void aNodeThatIsOpenedAnewElectsNobodyElseForAWhile() throws Exception {
    electWhenOpenedAnew();
  }

  private void electWhenOpenedAnew() throws Exception {
    long group = 11;
    long two = NodeIdentity.of(2, 7);
    long three = NodeIdentity.of(3, 7);
    List<Member> members =
        LongStream.of(nodes.getFirst().self(), two, three)
            .mapToObj(node -> new Member(node, Member.Kind.STORAGE))
            .toList();
    NodeMessage.Open open =
        new NodeMessage.Open(Partition.whole(group), 0, false, Configuration.first(members));
    assertThat(nodes.getFirst().open(open)).isEmpty();
    assertThat(prepare(group, new Ballot(50, two))).isInstanceOf(Message.Promise.class);
    reopen();
    assertThat(prepare(group, new Ballot(90, three)))
        .isEqualTo(new Message.Reject(new Ballot(90, three), new Ballot(50, two), true));
  }

  /// Sends a Prepare as the ballot's owner and returns the node's response.
  private Message prepare(long group, Ballot ballot) throws Exception {
    BlockingQueue<Message> answers = new LinkedBlockingQueue<>();
    Receiver<NodeMessage> owner =
        new Receiver<>() {
          @Override
          public void message(long from, NodeMessage message) {
            boolean isAnswer =
                message instanceof NodeMessage.Protocol(_, var inner)
                    && (inner instanceof Message.Promise || inner instanceof Message.Reject);
            if (isAnswer && message instanceof NodeMessage.Protocol(_, var inner)) {
              answers.add(inner);
            }
          }

          @Override
          public void request(long from, NodeMessage request, Consumer<NodeMessage> answer) {}
        };
    try (RealEnvironment environment =
            RealEnvironment.inMemory(0, bug -> ends.add(bug.toString()));
        LocalMessenger<NodeMessage> messenger =
            new LocalMessenger<>(
                exchange, environment, new Telemetry(), RpcLimits.DEFAULT, ballot.node())) {
      messenger.receive(owner);
      messenger.start();
      long self = nodes.getFirst().self();
      while (!messenger.connected().contains(self)) {
        Thread.onSpinWait();
      }
      messenger.send(self, new NodeMessage.Protocol(group, new Message.Prepare(ballot, 1, null)));
      return Objects.requireNonNull(answers.poll(30, TimeUnit.SECONDS));
    }
  }

  @Test
  void aDiskThatFailedEndsTheProcessWithTheReason() {
    StorageNode former = nodes.getFirst();
    reopening.stopped(new StoppedStoreException("flush failed: x.sst: Input/output error"));
    assertThat(ends).singleElement().asString().contains("x.sst: Input/output error");
    assertThat(nodes).containsExactly(former);
  }
}
