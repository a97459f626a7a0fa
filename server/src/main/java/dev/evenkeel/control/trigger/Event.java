package dev.evenkeel.control.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.frontend.api.stream.RecordJson;
import dev.evenkeel.service.stream.LocalStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

/// A stream record on its way to a function or to Kinesis.
final class Event {
  final String shardId;
  final String sequenceNumber;
  final long commitMillis;

  /// The record as the function receives it.
  final byte[] json;

  /// The same for all records with one partition key.
  final int keyHash;

  /// The same for all records of one item.
  final int itemHash;

  /// Whether the function has accepted the record, or the record has been discarded.
  volatile boolean isDone;

  Event(LocalStream.Change change, byte[] json) {
    KeySchema schema = change.page().stream().table().schema().keys();
    BinaryItem keys = RecordJson.keys(schema, change.record());
    AttributeValue key = Objects.requireNonNull(keys.get(schema.attributes().getFirst().name()));
    this.shardId = change.page().shardId(change.record());
    this.sequenceNumber = change.page().sequenceNumber(change.record());
    this.commitMillis = TimeUnit.MICROSECONDS.toMillis(change.record().commitMicros());
    this.json = json;
    this.keyHash = key.hashCode();
    CRC32C checksum = new CRC32C();
    checksum.update(keys.bytes());
    this.itemHash = (int) checksum.getValue();
  }

  /// Returns the body of a call.
  static byte[] payload(List<Event> batch) {
    byte[] start = "{\"Records\":".getBytes(UTF_8);
    ByteBuffer out =
        ByteBuffer.allocate(
            start.length + batch.stream().mapToInt(event -> 1 + event.json.length).sum() + 2);
    out.put(start);
    for (Event event : batch) {
      out.put((byte) (out.position() == start.length ? '[' : ',')).put(event.json);
    }
    return out.put((byte) ']').put((byte) '}').array();
  }
}
