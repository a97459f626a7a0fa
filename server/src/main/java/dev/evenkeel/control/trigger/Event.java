package dev.evenkeel.control.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.frontend.api.stream.RecordJson;
import dev.evenkeel.service.stream.LocalStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A stream record on its way to a function or to Kinesis.
final class Event {
  /// The heap for an event whose record is not in memory.
  static final int BYTES = 256;

  private static final int COPIES = 3;

  final String shardId;
  final String sequenceNumber;
  final long commitMillis;

  /// A position from which the record can be read again.
  final Position before;

  /// The size of [#json].
  final int bytes;

  /// Null while the record is not in memory; see [Lane].
  private byte @Nullable [] json;

  /// The same for all records with one partition key.
  final int keyHash;

  /// The same for all records of one item.
  final int itemHash;

  /// Whether the function has accepted the record, or the record has been discarded.
  volatile boolean isDone;

  Event(LocalStream.Change change, byte[] json, Position before) {
    KeySchema schema = change.page().stream().table().schema().keys();
    BinaryItem keys = RecordJson.keys(schema, change.record());
    AttributeValue key = Objects.requireNonNull(keys.get(schema.attributes().getFirst().name()));
    this.shardId = change.page().shardId(change.record());
    this.sequenceNumber = change.page().sequenceNumber(change.record());
    this.commitMillis = TimeUnit.MICROSECONDS.toMillis(change.record().commitMicros());
    this.before = before;
    this.bytes = json.length;
    this.json = json;
    this.keyHash = key.hashCode();
    CRC32C checksum = new CRC32C();
    checksum.update(keys.bytes());
    this.itemHash = (int) checksum.getValue();
  }

  /// Returns the record as the function receives it.
  byte[] json() {
    return Objects.requireNonNull(json);
  }

  boolean isLoaded() {
    return json != null;
  }

  void setJson(byte @Nullable [] text) {
    json = text;
  }

  /// Returns the heap for the record and for its part in the body of a call.
  long loadedBytes() {
    return (long) COPIES * bytes;
  }

  /// Returns the body of a call.
  static byte[] payload(List<Event> batch) {
    byte[] start = "{\"Records\":".getBytes(UTF_8);
    ByteBuffer out =
        ByteBuffer.allocate(
            start.length + batch.stream().mapToInt(event -> 1 + event.json().length).sum() + 2);
    out.put(start);
    for (Event event : batch) {
      out.put((byte) (out.position() == start.length ? '[' : ',')).put(event.json());
    }
    return out.put((byte) ']').put((byte) '}').array();
  }
}
