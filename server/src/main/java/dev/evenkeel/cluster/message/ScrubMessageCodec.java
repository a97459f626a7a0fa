package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.engine.rpc.MessageInput;
import dev.evenkeel.engine.rpc.MessageOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/// Encodes the [ScrubMessage] family. The package documentation describes the format.
final class ScrubMessageCodec {
  static final int POLL = 52;
  static final int PENDING = 53;
  static final int WRONG_REPLICA = 54;
  static final int FINGERPRINTS = 55;
  static final int DIGEST = 56;
  static final int REPORT = 57;

  private static final int CHECK_REPLICAS = 1;
  private static final int CHECK_INDEXES = 2;
  private static final int GET_DIGEST = 3;
  private static final int DISCARD = 4;
  private static final int GET_FINGERPRINTS = 5;
  private static final int CHECK_ENTRIES = 6;
  private static final int CORRECT_ENTRY = 7;

  private static final int BYTES_TYPICAL = 256;

  private ScrubMessageCodec() {}

  static void encode(ScrubMessage message, MessageOutput out) {
    WireWriter body = new WireWriter(BYTES_TYPICAL);
    int kind =
        switch (message) {
          case ScrubMessage.Poll(long id, long group, var task) -> {
            write(task, body.int64(id).int64(group));
            yield POLL;
          }
          case ScrubMessage.Pending() -> PENDING;
          case ScrubMessage.WrongReplica() -> WRONG_REPLICA;
          case ScrubMessage.Fingerprints(var values) -> {
            write(values, body::int64, body);
            yield FINGERPRINTS;
          }
          case ScrubMessage.Digest(long slot, var leaves) -> {
            write(
                leaves,
                leaf ->
                    body.bytes(leaf.last().array())
                        .int64(leaf.count())
                        .int64(leaf.high())
                        .int64(leaf.low()),
                body.int64(slot));
            yield DIGEST;
          }
          case ScrubMessage.Report(var outcome, var reason, boolean withArchive) -> {
            body.int8(outcome.number()).text(reason).bool(withArchive);
            yield REPORT;
          }
        };
    MessageFields.kind(kind, body.finish(), out);
  }

  private static void write(ScrubMessage.Task task, WireWriter out) {
    switch (task) {
      case ScrubMessage.CheckReplicas(boolean withArchive, int source) ->
          out.int8(CHECK_REPLICAS).bool(withArchive).int64(source);
      case ScrubMessage.CheckIndexes() -> out.int8(CHECK_INDEXES);
      case ScrubMessage.GetDigest(long entry, var from, var to) ->
          out.int8(GET_DIGEST).int64(entry).bytes(from.array()).bytes(to.array());
      case ScrubMessage.Discard(long slot, var from, var to) ->
          out.int8(DISCARD).int64(slot).bytes(from.array()).bytes(to.array());
      case ScrubMessage.GetFingerprints(var keys) ->
          write(keys, key -> out.bytes(key.array()), out.int8(GET_FINGERPRINTS));
      case ScrubMessage.CheckEntries(long index, var entries) ->
          write(
              entries,
              each ->
                  out.bytes(each.item().array())
                      .bytes(each.key().array())
                      .int64(each.fingerprint()),
              out.int8(CHECK_ENTRIES).int64(index));
      case ScrubMessage.CorrectEntry(var key, long fingerprint, var value) ->
          out.int8(CORRECT_ENTRY).bytes(key.array()).int64(fingerprint).optionalItem(value);
    }
  }

  private static <T> void write(List<T> elements, Consumer<T> element, WireWriter out) {
    out.varint(elements.size());
    elements.forEach(element);
  }

  static ScrubMessage decode(int kind, MessageInput message) throws IOException {
    WireReader in = new WireReader(MessageFields.of(message).body);
    return switch (kind) {
      case POLL -> new ScrubMessage.Poll(in.int64(), in.int64(), task(in));
      case PENDING -> new ScrubMessage.Pending();
      case WRONG_REPLICA -> new ScrubMessage.WrongReplica();
      case FINGERPRINTS -> new ScrubMessage.Fingerprints(list(in, in::int64));
      case DIGEST ->
          new ScrubMessage.Digest(
              in.int64(),
              list(in, () -> new ScrubMessage.Leaf(key(in), in.int64(), in.int64(), in.int64())));
      case REPORT -> new ScrubMessage.Report(outcome(in), in.text(), in.bool());
      default -> throw MessageFields.unknownKind(kind);
    };
  }

  private static ScrubMessage.Task task(WireReader in) throws IOException {
    int kind = in.int8();
    return switch (kind) {
      case CHECK_REPLICAS -> new ScrubMessage.CheckReplicas(in.bool(), (int) in.int64());
      case CHECK_INDEXES -> new ScrubMessage.CheckIndexes();
      case GET_DIGEST -> new ScrubMessage.GetDigest(in.int64(), key(in), key(in));
      case DISCARD -> new ScrubMessage.Discard(in.int64(), key(in), key(in));
      case GET_FINGERPRINTS -> new ScrubMessage.GetFingerprints(list(in, () -> key(in)));
      case CHECK_ENTRIES ->
          new ScrubMessage.CheckEntries(
              in.int64(), list(in, () -> new ScrubMessage.Entry(key(in), key(in), in.int64())));
      case CORRECT_ENTRY -> new ScrubMessage.CorrectEntry(key(in), in.int64(), in.optionalItem());
      default -> throw in.malformed("unknown scrub task " + kind);
    };
  }

  private static ScrubMessage.Outcome outcome(WireReader in) throws IOException {
    int number = in.int8();
    return Arrays.stream(ScrubMessage.Outcome.values())
        .filter(each -> each.number() == number)
        .findFirst()
        .orElseThrow(() -> in.malformed("unknown scrub outcome " + number));
  }

  private static Bytes key(WireReader in) throws IOException {
    return new Bytes(in.bytes());
  }

  private interface ElementReader<T> {
    T read() throws IOException;
  }

  private static <T> List<T> list(WireReader in, ElementReader<T> element) throws IOException {
    List<T> elements = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      elements.add(element.read());
    }
    return elements;
  }
}
