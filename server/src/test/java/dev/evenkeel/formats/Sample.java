package dev.evenkeel.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.NodeMessageCodec;
import dev.evenkeel.control.availability.WindowRecord;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemDelta;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionDecoder;
import dev.evenkeel.data.expression.ExpressionEncoder;
import dev.evenkeel.data.expression.Update;
import dev.evenkeel.engine.rpc.FrameSamples;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.SplitEntry;
import dev.evenkeel.replication.partition.StoreSamples;
import dev.evenkeel.replication.replica.LogRecordSamples;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.service.archive.ArchiveSamples;
import dev.evenkeel.service.globaltable.peer.PeerCodec;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Bytes in one of the formats that Evenkeel stores or transmits.
///
/// @param key the store key, the file or object name, or the record kind; empty if there is none
@SuppressWarnings("ArrayRecordComponent")
public record Sample(String format, byte[] key, byte[] bytes) {
  public Sample(String format, byte[] bytes) {
    this(format, new byte[0], bytes);
  }

  public Sample(String format, String name, byte[] bytes) {
    this(format, name.getBytes(UTF_8), bytes);
  }

  /// @throws IOException if the bytes are malformed, or the tests have no reader for their key
  Decoded decode() throws IOException {
    return switch (format) {
      case "frame" -> FrameSamples.frame(bytes);
      case "message" -> message();
      case "expression" -> expression();
      case "log-record" -> LogRecordSamples.record(key[0], bytes);
      case "command" -> {
        Command command = Command.decode(ByteBuffer.wrap(bytes));
        Decoded decoded = versioned(command, command::encode);
        boolean hasDelta =
            command.mutations().stream()
                .anyMatch(each ->
                    each instanceof Command.Mutation.RecordChange(_, var before, _, _)
                        && before != null
                        && ItemDelta.isDelta(before));
        yield hasDelta ? decoded.mark("delta in a command") : decoded;
      }
      case "split-entry" -> {
        SplitEntry entry = SplitEntry.decode(bytes);
        yield versioned(entry, entry::encode);
      }
      case "replica-state" -> {
        ReplicaState state = ReplicaState.decode(ByteBuffer.wrap(key).getLong(), bytes);
        yield versioned(state, state::encode);
      }
      case "stored-key" -> StoreSamples.key(name(), bytes);
      case "stored" -> StoreSamples.pair(key, bytes);
      case "snapshot-pairs" -> StoreSamples.snapshot(bytes);
      case "system-record" -> SystemRecordSamples.record(BinaryItem.parse(bytes));
      case "availability-record" -> {
        WindowRecord record = WindowRecord.decode(bytes);
        yield versioned(record, record::encode);
      }
      case "peer-request" -> {
        PeerCodec.Request request = PeerCodec.decodeRequest(bytes);
        yield versioned(request, () -> PeerCodec.encode(request));
      }
      case "peer-response" -> {
        PeerMessage response = PeerCodec.decode(bytes);
        yield versioned(response, () -> PeerCodec.encode(response));
      }
      case "archive" -> ArchiveSamples.object(name(), bytes);
      case "file" -> FileSamples.file(name(), bytes);
      case "token" -> TokenSamples.token(name(), new String(bytes, UTF_8));
      case "shard-id" -> TokenSamples.shardId(name(), BinaryItem.parse(bytes));
      default -> throw unknown("format " + format);
    };
  }

  private String name() {
    return new String(key, UTF_8);
  }

  private Decoded versioned(Object value, Decoded.Encoder encoder) {
    return new Decoded(value).mark(format + " version " + bytes[0]).writes(bytes, encoder);
  }

  private Decoded message() throws IOException {
    NodeMessageCodec codec = new NodeMessageCodec();
    NodeMessage message = codec.decode(MessageInput.of(bytes));
    MessageInput kind = MessageInput.of(bytes);
    kind.next();
    return new Decoded(message)
        .mark("message kind " + kind.count())
        .writes(
            bytes,
            () -> {
              MessageOutput out = new MessageOutput();
              codec.encode(message, out);
              return out.toBytes();
            });
  }

  /// Only a sample of cluster version 5 or later can have references, which make it shorter.
  private Decoded expression() throws IOException {
    WireReader in = new WireReader(bytes);
    Object value =
        name().equals("update") ? ExpressionDecoder.update(in) : ExpressionDecoder.condition(in);
    byte[] expanded = encodeExpression(value, Long.MAX_VALUE);
    return versioned(
        value, () -> expanded.length > bytes.length ? encodeExpression(value, 0) : expanded);
  }

  private static byte[] encodeExpression(Object value, long repeatedBytesMax) {
    WireWriter out = new WireWriter(0).repeating(repeatedBytesMax);
    if (value instanceof Update update) {
      ExpressionEncoder.write(update, out);
    } else {
      ExpressionEncoder.write((Condition) value, out);
    }
    return out.finish();
  }

  /// Replaces each decimal or hexadecimal number in a file or object name with `#`.
  public static String pattern(String name) {
    return name.replaceAll("\\b[0-9a-f]+\\b", "#");
  }

  /// Returns the error for something that the golden files do not cover.
  public static IOException unknown(String what) {
    return new IOException("no golden sample for " + what);
  }
}
