package dev.evenkeel.cluster.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.paxos.Support;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import dev.evenkeel.simulation.TestSeed;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the wire format of messages between nodes. Reproduce a failure with `-Dseed=…`.
@Tag("seeded")
class NodeMessageCodecTest {
  private static final int FLIPS = 1_000;
  private static final long GROUP = 0x0102030405060708L;
  private static final Ballot BALLOT = new Ballot(300, 0x1122334455667788L);
  private static final Configuration THREE =
      new Configuration(
          7,
          List.of(
              new Member(-1, Member.Kind.STORAGE),
              new Member(2, Member.Kind.STORAGE),
              new Member(3, Member.Kind.LOG)));

  private final NodeMessageCodec codec = new NodeMessageCodec();
  private final long seed = TestSeed.VALUE;

  private static List<NodeMessage> messages() {
    Value command = new Value.Command("abc".getBytes(UTF_8));
    List<NodeMessage> all = new ArrayList<>();
    all.add(
        new LivenessMessage.Heartbeat(
            new Support.Heartbeat(-2, 300), 1L << 50, PeerDisks.State.HEALTHY, NodeReport.EMPTY));
    all.add(
        new LivenessMessage.Heartbeat(
            new Support.Heartbeat(-2, 300),
            1L << 50,
            new PeerDisks.State(true, true, true),
            new NodeReport(
                "a",
                300,
                1L << 40,
                new TreeMap<>(Map.of(7L, 3_000L, -1L, 1L << 40)),
                new TreeMap<>(),
                NodeReport.MapRole.SERVER,
                true,
                null,
                1,
                false)));
    all.add(
        new LivenessMessage.Heartbeat(
            new Support.Heartbeat(-2, 300),
            1L << 50,
            PeerDisks.State.HEALTHY,
            new NodeReport(
                "",
                0,
                0,
                new TreeMap<>(),
                new TreeMap<>(Map.of(7L, 250L)),
                NodeReport.MapRole.LEGACY,
                false,
                null,
                0,
                false)));
    all.add(
        new LivenessMessage.Heartbeat(
            new Support.Heartbeat(-2, 300),
            1L << 50,
            PeerDisks.State.HEALTHY,
            new NodeReport(
                "",
                0,
                0,
                new TreeMap<>(),
                new TreeMap<>(),
                NodeReport.MapRole.LEGACY,
                false,
                new ArchiveReport(3, 1L << 40, 300, "it differs"),
                3,
                false)));
    all.add(
        new LivenessMessage.Heartbeat(
            new Support.Heartbeat(-2, 300),
            1L << 50,
            PeerDisks.State.HEALTHY,
            new NodeReport(
                "",
                0,
                0,
                new TreeMap<>(),
                new TreeMap<>(),
                NodeReport.MapRole.LEGACY,
                false,
                null,
                0,
                true)));
    all.add(new LivenessMessage.Supports(new Support.Supported(-2, -1)));
    all.add(new LivenessMessage.ShuttingDown());
    all.add(new ReplicaMessage.Flush());
    all.add(
        new GossipMessage.Nodes(
            Roster.NONE.with(4, new Roster.Location("a", "2001:db8::4", 9_000)).without(7)));
    all.add(new GossipMessage.Keys("AKIA 1 2 secret"));
    all.add(new PlacementMessage.Move(GROUP, 7, 0, -3));
    all.add(
        new ReplicaMessage.Protocol(
            GROUP, new Message.Accept(BALLOT, 8, List.of(command), 7, 6, 6, true)));
    all.add(
        new ReplicaMessage.Protocol(
            -1,
            new Message.Promise(BALLOT, 7, 6, 5, List.of(new Entry(7, BALLOT, command)), true, 3)));
    all.add(new PlacementMessage.NoSuchReplica(GROUP));
    all.add(new PlacementMessage.NotMember(GROUP, THREE));
    Route route = new Route(Partition.whole(GROUP), -3, 1L << 40, THREE);
    Route part = new Route(new Partitioning(7, 3).partition(1), 2, 0, THREE);
    all.add(new RoutingMessage.RouteUpdate(route));
    all.add(new RoutingMessage.RouteUpdate(part));
    all.add(
        new RoutingMessage.GetRoutes(
            List.of(
                new RouteQuery(GROUP, new byte[] {1, 2}, part.stamp()),
                new RouteQuery(-1, new byte[0], 0))));
    all.add(new RoutingMessage.ConfirmLeader(GROUP));
    all.add(new RoutingMessage.Routes(List.of(route, part)));
    all.add(new RoutingMessage.Compare(new byte[] {3}, route.hash()));
    all.add(
        new RoutingMessage.Compared(
            List.of(new MerkleRange(new byte[] {4}, 300, -5)), List.of(part)));
    all.add(new RoutingMessage.CatalogueAt(-1));
    all.add(new PlacementMessage.Preload(GROUP));
    all.add(new PlacementMessage.Preloaded(1L << 40, true, "no"));
    all.add(
        new AdmissionMessage.UsageReport(
            List.of(new Usage(15, new Usage.Terms(1L << 40, 0), 3, Long.MAX_VALUE, 1, 2))));
    all.add(new AdmissionMessage.Grants(List.of(new Grant(-1, 0.05, 1e9, 7))));
    all.add(new MonitoringMessage.GetHotKeys(-7, true));
    all.add(new MonitoringMessage.HotKeys(List.of(new KeyUsage("Zoë", 1L << 40, 3))));
    all.add(new MonitoringMessage.GetInventory());
    all.add(
        new MonitoringMessage.InventoryReport(
            new Inventory(
                new PeerDisks.State(true, false, true),
                new TreeSet<>(List.of(-1L, 5L)),
                new TreeMap<>(
                    Map.of(
                        7L, new Inventory.Replica(Inventory.State.LEADER, 1L << 40, THREE),
                        9L, new Inventory.Replica(Inventory.State.SPLIT_PARENT, 3, THREE))))));
    all.add(new MonitoringMessage.GetVerdict(true, 1));
    all.add(
        new MonitoringMessage.VerdictReport(
            new HealthVerdict(
                HealthVerdict.State.AT_RISK,
                HealthVerdict.FailureDomain.NODE,
                List.of(new HealthVerdict.Problem("subject", "kind", "sentence", "over")),
                new TreeMap<>(Map.of(300, "reason")))));
    all.add(new RoutingMessage.GetDistribution());
    all.add(
        new RoutingMessage.Distribution(
            new ReplicaDistribution(
                30, new TreeMap<>(Map.of(4, new ReplicaDistribution.Share(12, 0))))));
    Messages.requests()
        .values()
        .forEach(request -> all.add(new ReplicaMessage.ReplicaRequest(request)));
    Messages.outcomes()
        .values()
        .forEach(outcome -> all.add(new ReplicaMessage.ReplicaResponse(outcome)));
    all.add(new PlacementMessage.Open(new Partitioning(7, 3).partition(1), 0, false, THREE));
    all.add(
        new PlacementMessage.Open(Partition.whole(GROUP), 1L << 50, true, THREE, BALLOT, false));
    all.add(new PlacementMessage.Open(Partition.whole(GROUP), 1L << 50, true, THREE, BALLOT, true));
    all.add(new PlacementMessage.Open(Partition.whole(GROUP), 0, false, THREE));
    all.add(new PlacementMessage.Drop(GROUP));
    all.add(new PlacementMessage.HasReplica(GROUP));
    all.add(new PlacementMessage.MayRemoveReplica(GROUP));
    all.add(new ReplicaMessage.Fetching(GROUP));
    all.add(new ReplicaMessage.Fetched(1L << 40));
    all.add(PlacementMessage.Result.CONFIRMED);
    all.add(new PlacementMessage.Declined("the disk is full"));
    all.add(new ReplicaMessage.Fetch(GROUP, new byte[0], Integer.MAX_VALUE));
    all.add(new ReplicaMessage.Fetch(GROUP, new byte[] {1, 2}, 1));
    all.add(
        new ReplicaMessage.SnapshotChunk(
            "", 1L << 33, new byte[] {1}, new byte[] {2, 3}, new byte[] {4}, -77));
    all.add(
        new ReplicaMessage.SnapshotChunk(
            "this replica is being rebuilt itself", 0, new byte[0], new byte[0], new byte[0], 0));
    return all;
  }

  private byte[] encode(NodeMessage message) {
    MessageOutput out = new MessageOutput();
    codec.encode(message, out);
    return out.toBytes();
  }

  private NodeMessage decode(byte[] bytes) throws IOException {
    return codec.decode(MessageInput.of(bytes));
  }

  @Test
  void messagesSurviveARoundTrip() throws IOException {
    for (NodeMessage message : messages()) {
      assertThat(decode(encode(message)))
          .isInstanceOf(message.getClass())
          .usingRecursiveComparison()
          .ignoringFieldsOfTypes(StackTraceElement[].class, Throwable.class)
          .isEqualTo(message);
      assertThat(encode(decode(encode(message)))).isEqualTo(encode(message));
    }
  }

  @Test
  void everyKindIsAmongTheSamples() {
    Set<Class<?>> sampled = new HashSet<>();
    messages().forEach(message -> sampled.add(message.getClass()));
    assertThat(sampled).isEqualTo(leaves(NodeMessage.class));
    Set<Class<?>> outcomes = new HashSet<>();
    Messages.outcomes().values().forEach(outcome -> outcomes.add(outcome.getClass()));
    assertThat(outcomes).isEqualTo(leaves(Outcome.class));
  }

  private static Set<Class<?>> leaves(Class<?> type) {
    Set<Class<?>> leaves = new HashSet<>();
    for (Class<?> permitted : type.getPermittedSubclasses()) {
      if (permitted.isSealed()) {
        leaves.addAll(leaves(permitted));
      } else {
        leaves.add(permitted);
      }
    }
    return leaves;
  }

  @Test
  void fieldsOfLaterVersionsAreSkipped() throws IOException {
    MessageOutput out = new MessageOutput();
    codec.encode(new PlacementMessage.Drop(GROUP), out);
    out.text(99, "something new");
    assertThat(decode(out.toBytes())).isEqualTo(new PlacementMessage.Drop(GROUP));
  }

  @Test
  void declinedWithoutAReasonIsNotReadAsConfirmed() throws IOException {
    assertThat(decode(encode(new PlacementMessage.Declined(""))))
        .isInstanceOf(PlacementMessage.Declined.class);
  }

  @Test
  void rejectsUnknownKinds() {
    for (int kind : new int[] {0, PlacementMessageCodec.MAY_REMOVE_REPLICA + 1}) {
      MessageOutput out = new MessageOutput();
      out.varint(1, kind);
      assertThatThrownBy(() -> decode(out.toBytes()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("kind " + kind);
    }
    assertThatThrownBy(() -> decode(new byte[0])).isInstanceOf(IOException.class);
  }

  @Test
  void rejectsMessagesWithoutBodyOrConfiguration() {
    int rejected = 0;
    for (int kind = 1; kind <= ReplicaMessageCodec.SNAPSHOT_CHUNK; kind++) {
      MessageOutput out = new MessageOutput();
      out.varint(1, kind);
      out.fixed64(2, GROUP);
      try {
        decode(out.toBytes());
      } catch (IOException e) {
        rejected++;
      }
    }
    // The rejected kinds need a body or a configuration, or are no longer in use.
    assertThat(rejected).isEqualTo(11);
  }

  @Test
  void rejectsConfigurationOfTheWrongRecordType() {
    MessageOutput out = new MessageOutput();
    out.varint(1, RoutingMessageCodec.ROUTE_UPDATE);
    out.bytes(4, HexFormat.of().parseHex("0101000000000000000000"));
    assertThatThrownBy(() -> decode(out.toBytes())).isInstanceOf(IOException.class);
  }

  /// A message cut exactly between two fields may still decode, with defaults for the missing
  /// fields.
  @Test
  void truncatedMessagesAreRejectedOrValid() throws IOException {
    int rejected = 0;
    for (NodeMessage message : messages()) {
      byte[] bytes = encode(message);
      for (int length = 0; length < bytes.length; length++) {
        rejected += decodes(Arrays.copyOf(bytes, length)) ? 0 : 1;
      }
    }
    assertThat(rejected).isPositive();
  }

  @Test
  void corruptMessagesAreRejectedOrValid() throws IOException {
    Random random = new Random(seed);
    int read = 0;
    for (NodeMessage message : messages()) {
      byte[] bytes = encode(message);
      for (int i = 0; i < FLIPS; i++) {
        byte[] damaged = bytes.clone();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
          damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
        }
        read += decodes(damaged) ? 1 : 0;
      }
    }
    assertThat(read).as("mutated inputs that still decode as messages").isPositive();
  }

  /// Whether the bytes decode. Only an [IOException] may be thrown, and a decoded message must
  /// survive another round trip.
  private boolean decodes(byte[] bytes) throws IOException {
    NodeMessage message;
    try {
      message = decode(bytes);
    } catch (IOException _) {
      return false;
    }
    byte[] again = encode(message);
    assertThat(encode(decode(again))).as("-Dseed=%d", seed).isEqualTo(again);
    return true;
  }

  /// When changing the format, update `package-info`, the golden file and the version together.
  @Test
  void encodingMatchesTheGoldenFile() throws IOException {
    StringBuilder text = new StringBuilder();
    for (NodeMessage message : messages()) {
      text.append(message.getClass().getSimpleName()).append(' ');
      text.append(HexFormat.of().formatHex(encode(message))).append('\n');
    }
    try (InputStream in = getClass().getResourceAsStream("node-message-format-1.txt")) {
      assertThat(in).isNotNull();
      assertThat(text.toString()).isEqualTo(new String(in.readAllBytes(), UTF_8));
    }
  }
}
