package dev.evenkeel.cluster.message;

import static dev.evenkeel.cluster.message.MessageFields.FLAG;
import static dev.evenkeel.cluster.message.MessageFields.KIND;
import static dev.evenkeel.cluster.message.MessageFields.NUMBER;
import static dev.evenkeel.cluster.message.MessageFields.REPLICAS;
import static dev.evenkeel.cluster.message.MessageFields.kind;

import dev.evenkeel.cluster.message.LivenessMessage.Heartbeat;
import dev.evenkeel.cluster.message.LivenessMessage.ShuttingDown;
import dev.evenkeel.cluster.message.LivenessMessage.Supports;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.paxos.SupportFormat;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Encodes the [LivenessMessage] family. The package documentation describes the format.
final class LivenessMessageCodec {
  static final int HEARTBEAT = 1;
  static final int SUPPORTS = 2;
  static final int SHUTTING_DOWN = 3;

  // Fields that only this family uses.
  private static final int STALLED = 12;
  private static final int BYTES = 19;
  private static final int ZONE = 20;
  private static final int SLOW = 21;
  private static final int ROLE = 23;
  private static final int BUSY = 27;
  private static final int ADMITS = 28;
  private static final int VERSION = 29;
  private static final int SHED = 30;
  private static final int ARCHIVE_REPORT = 31;
  private static final int LOSSY = 40;
  private static final int SPARE_BYTES = 50;
  private static final int DELAYS = 51;
  private static final int LEADER_RANK = 52;
  private static final int HEAP_BYTES = 53;
  private static final int TRUSTED_MICROS = 54;

  private LivenessMessageCodec() {}

  static void encode(LivenessMessage message, MessageOutput out) {
    switch (message) {
      case Heartbeat heartbeat -> encode(heartbeat, out);
      case Supports(var given) -> kind(SUPPORTS, SupportFormat.encode(given), out);
      case ShuttingDown() -> out.varint(KIND, SHUTTING_DOWN);
    }
  }

  private static void encode(Heartbeat heartbeat, MessageOutput out) {
    NodeReport report = heartbeat.report();
    kind(HEARTBEAT, SupportFormat.encode(heartbeat.heartbeat()), out);
    out.varint(NUMBER, heartbeat.wallMicros());
    out.flag(FLAG, heartbeat.disks().full());
    out.flag(STALLED, heartbeat.disks().stalled());
    if (heartbeat.disks().slow()) {
      out.flag(SLOW, true);
    }
    if (report.replicas() > 0) {
      out.varint(REPLICAS, report.replicas());
    }
    if (report.bytes() > 0) {
      out.varint(BYTES, report.bytes());
    }
    if (!report.zone().isEmpty()) {
      out.text(ZONE, report.zone());
    }
    pairs(BUSY, report.busy(), out);
    pairs(SHED, report.shed(), out);
    if (report.admits()) {
      out.varint(ADMITS, 1);
    }
    @Nullable ArchiveReport archiveReport = report.archiveReport();
    if (archiveReport != null) {
      out.bytes(ARCHIVE_REPORT, archiveReport.encode());
    }
    if (report.version() != 0) {
      out.varint(VERSION, report.version());
    }
    if (report.lossy()) {
      out.flag(LOSSY, true);
    }
    if (report.spareBytes() != 0) {
      out.signed(SPARE_BYTES, report.spareBytes());
    }
    if (!report.delays().isEmpty()) {
      out.bytes(DELAYS, NodeDelay.encode(report.delays()));
    }
    if (report.leaderRank() != 0) {
      out.varint(LEADER_RANK, report.leaderRank());
    }
    if (report.heapBytes() != 0) {
      out.varint(HEAP_BYTES, report.heapBytes());
    }
    if (heartbeat.trustedMicros() != 0) {
      out.varint(TRUSTED_MICROS, heartbeat.trustedMicros());
    }
    if (report.map() != NodeReport.MapRole.UNKNOWN) {
      out.varint(ROLE, report.map().number());
    }
  }

  static LivenessMessage decode(int kind, MessageInput in) throws IOException {
    return switch (kind) {
      case HEARTBEAT -> heartbeat(in);
      case SUPPORTS ->
          new Supports(SupportFormat.decodeSupported(ByteBuffer.wrap(MessageFields.of(in).body)));
      case SHUTTING_DOWN -> new ShuttingDown();
      default -> throw MessageFields.unknownKind(kind);
    };
  }

  private static Heartbeat heartbeat(MessageInput in) throws IOException {
    MessageFields fields = new MessageFields();
    boolean stalled = false;
    boolean slow = false;
    boolean lossy = false;
    boolean admits = false;
    long bytes = 0;
    long spareBytes = 0;
    long heapBytes = 0;
    long trustedMicros = 0;
    int role = 0;
    int leaderRank = 0;
    int version = 0;
    String zone = "";
    byte[] busy = MessageFields.NO_BYTES;
    byte[] shed = MessageFields.NO_BYTES;
    @Nullable ArchiveReport archiveReport = null;
    List<NodeDelay> delays = List.of();
    while (in.next()) {
      switch (in.field()) {
        case STALLED -> stalled = in.flag();
        case BYTES -> bytes = in.varint();
        case ZONE -> zone = in.text();
        case SLOW -> slow = in.flag();
        case ROLE -> role = in.count();
        case BUSY -> busy = in.bytes();
        case ADMITS -> admits = in.flag();
        case VERSION -> version = in.count();
        case SHED -> shed = in.bytes();
        case ARCHIVE_REPORT -> archiveReport = ArchiveReport.decode(in.bytes());
        case LEADER_RANK -> leaderRank = in.count();
        case HEAP_BYTES -> heapBytes = in.varint();
        case TRUSTED_MICROS -> trustedMicros = in.varint();
        case LOSSY -> lossy = in.flag();
        case SPARE_BYTES -> spareBytes = in.signed();
        case DELAYS -> delays = NodeDelay.decode(in.bytes());
        default -> fields.read(in);
      }
    }
    return new Heartbeat(
        SupportFormat.decodeHeartbeat(ByteBuffer.wrap(fields.body)),
        fields.number,
        trustedMicros,
        new PeerDisks.State(fields.flag, stalled, slow),
        new NodeReport(
            zone,
            fields.replicas,
            bytes,
            pairs(busy),
            pairs(shed),
            NodeReport.MapRole.of(role),
            admits,
            archiveReport,
            version,
            lossy,
            spareBytes,
            delays,
            leaderRank,
            heapBytes));
  }

  private static void pairs(int field, SortedMap<Long, Long> pairs, MessageOutput out) {
    if (!pairs.isEmpty()) {
      ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES * pairs.size());
      pairs.forEach((key, value) -> bytes.putLong(key).putLong(value));
      out.bytes(field, bytes.array());
    }
  }

  private static SortedMap<Long, Long> pairs(byte[] field) {
    ByteBuffer bytes = ByteBuffer.wrap(field);
    SortedMap<Long, Long> pairs = new TreeMap<>();
    while (bytes.remaining() >= 2 * Long.BYTES) {
      pairs.put(bytes.getLong(), bytes.getLong());
    }
    return pairs;
  }
}
