package dev.evenkeel.cluster.message;

import static dev.evenkeel.cluster.message.MessageFields.BODY;
import static dev.evenkeel.cluster.message.MessageFields.CHECKSUM;
import static dev.evenkeel.cluster.message.MessageFields.KIND;
import static dev.evenkeel.cluster.message.MessageFields.NEXT;
import static dev.evenkeel.cluster.message.MessageFields.NUMBER;
import static dev.evenkeel.cluster.message.MessageFields.TEXT;
import static dev.evenkeel.cluster.message.MessageFields.TOTALS;
import static dev.evenkeel.cluster.message.MessageFields.kind;

import dev.evenkeel.cluster.message.ReplicaMessage.Fetch;
import dev.evenkeel.cluster.message.ReplicaMessage.Fetched;
import dev.evenkeel.cluster.message.ReplicaMessage.Fetching;
import dev.evenkeel.cluster.message.ReplicaMessage.Flush;
import dev.evenkeel.cluster.message.ReplicaMessage.Protocol;
import dev.evenkeel.cluster.message.ReplicaMessage.ReplicaRequest;
import dev.evenkeel.cluster.message.ReplicaMessage.ReplicaResponse;
import dev.evenkeel.cluster.message.ReplicaMessage.SnapshotChunk;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.engine.paxos.MessageFormat;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import dev.evenkeel.platform.telemetry.ReplicaWork;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Encodes the [ReplicaMessage] family. The package documentation describes the format.
final class ReplicaMessageCodec {
  static final int PROTOCOL = 4;
  static final int REPLICA_REQUEST = 8;
  static final int REPLICA_RESPONSE = 9;
  static final int FETCH = 17;
  static final int SNAPSHOT_CHUNK = 18;
  static final int FLUSH = 23;
  static final int FETCHING = 27;
  static final int FETCHED = 28;

  private ReplicaMessageCodec() {}

  static void encode(ReplicaMessage message, MessageOutput out) {
    switch (message) {
      case Protocol(long group, var inner) -> {
        kind(PROTOCOL, group, out);
        out.bytes(BODY, MessageFormat.encode(inner));
      }
      case ReplicaRequest(var request) -> kind(REPLICA_REQUEST, RequestCodec.encode(request), out);
      case ReplicaResponse(var outcome, var work) -> {
        kind(REPLICA_RESPONSE, OutcomeCodec.encode(outcome), out);
        if (work != null) {
          out.bytes(TOTALS, encode(work));
        }
      }
      case Flush() -> out.varint(KIND, FLUSH);
      case Fetch fetch -> encode(fetch, out);
      case SnapshotChunk chunk -> encode(chunk, out);
      case Fetching(long group) -> kind(FETCHING, group, out);
      case Fetched(long bytes) -> {
        out.varint(KIND, FETCHED);
        out.varint(NUMBER, bytes);
      }
    }
  }

  private static void encode(Fetch fetch, MessageOutput out) {
    kind(FETCH, fetch.group(), out);
    out.varint(NUMBER, fetch.bytesMax());
    out.bytes(NEXT, fetch.from());
  }

  private static void encode(SnapshotChunk chunk, MessageOutput out) {
    out.varint(KIND, SNAPSHOT_CHUNK);
    out.bytes(BODY, chunk.pairs());
    out.varint(NUMBER, chunk.applied());
    out.text(TEXT, chunk.problem());
    out.bytes(NEXT, chunk.next());
    out.bytes(TOTALS, chunk.totals());
    out.fixed32(CHECKSUM, chunk.checksum());
  }

  static ReplicaMessage decode(int kind, MessageInput in) throws IOException {
    MessageFields fields = MessageFields.of(in);
    return switch (kind) {
      case PROTOCOL -> new Protocol(fields.group, MessageFormat.decode(fields.body));
      case REPLICA_REQUEST ->
          new ReplicaRequest(
              RequestCodec.decode(new WireReader(fields.body).reserving(in.memory())));
      case REPLICA_RESPONSE ->
          new ReplicaResponse(OutcomeCodec.decode(fields.body), work(fields.totals));
      case FLUSH -> new Flush();
      case FETCH -> new Fetch(fields.group, fields.next, bytesMax(fields.number));
      case SNAPSHOT_CHUNK ->
          new SnapshotChunk(
              fields.text, fields.number, fields.totals, fields.body, fields.next, fields.checksum);
      case FETCHING -> new Fetching(fields.group);
      case FETCHED -> new Fetched(fields.number);
      default -> throw MessageFields.unknownKind(kind);
    };
  }

  private static byte[] encode(ReplicaWork work) {
    WireWriter out = new WireWriter(16);
    for (long value :
        new long[] {
          work.queue(), work.storage(), work.sync(), work.quorum(), work.acceptor(), work.skipped()
        }) {
      out.varint(Math.clamp(value, 0, Integer.MAX_VALUE));
    }
    return out.bool(work.hasHotKey()).finish();
  }

  /// Ignores what later releases may append.
  private static @Nullable ReplicaWork work(byte[] field) throws IOException {
    WireReader in = new WireReader(field);
    return in.hasMore()
        ? new ReplicaWork(
            in.varint(), in.varint(), in.varint(), in.varint(), in.varint(), in.varint(), in.bool())
        : null;
  }

  private static int bytesMax(long number) throws IOException {
    if (number < 0 || number > Integer.MAX_VALUE) {
      throw new IOException("invalid chunk size: " + number + " bytes");
    }
    return (int) number;
  }
}
