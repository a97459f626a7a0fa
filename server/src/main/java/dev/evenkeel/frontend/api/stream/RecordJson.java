package dev.evenkeel.frontend.api.stream;

import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.service.stream.StreamReader;
import dev.evenkeel.service.stream.TableStream;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Writes stream records as JSON.
public record RecordJson(StreamReader streams, Arns arns) {
  private static final String EVENT_VERSION = "1.1";
  private static final String SERVICE_PRINCIPAL = "dynamodb.amazonaws.com";
  private static final long MICROS_PER_SECOND = 1_000_000L;

  /// Writes a record as an element of the `Records` that GetRecords returns.
  void write(StreamReader.Records read, ChangeRecord record, JsonOut out) {
    writeChange(read, record, out.object());
    if (record.byService()) {
      out.object("userIdentity").string("PrincipalId", SERVICE_PRINCIPAL);
      out.string("Type", "Service").end();
    }
    out.end();
  }

  /// Returns a record as Lambda passes it to a function, in UTF-8.
  public byte[] forFunction(StreamReader.Records read, ChangeRecord record) {
    JsonOut out = JsonOut.start();
    writeChange(read, record, out);
    if (record.byService()) {
      out.object("userIdentity").string("type", "Service");
      out.string("principalId", SERVICE_PRINCIPAL).end();
    }
    return out.string("eventSourceARN", read.stream().arn()).finish().body().copy();
  }

  /// Returns the data of a record in a Kinesis data stream, in UTF-8.
  public byte[] forKinesis(
      StreamReader.Records read, ChangeRecord record, KinesisDestination.Precision precision) {
    Table table = read.stream().table();
    JsonOut out =
        JsonOut.start()
            .string("awsRegion", arns.region())
            .string("eventID", streams.eventUuid(read, record).toString())
            .string("eventName", eventName(record));
    if (record.byService()) {
      out.object("userIdentity")
          .string("principalId", SERVICE_PRINCIPAL)
          .string("type", "Service")
          .end();
    } else {
      out.name("userIdentity").generator().writeNull();
    }
    out.string("recordFormat", "application/json")
        .string("tableName", table.name())
        .object("dynamodb");
    boolean isMicros = precision == KinesisDestination.Precision.MICROSECOND;
    out.number(
        "ApproximateCreationDateTime",
        isMicros ? record.commitMicros() : TimeUnit.MICROSECONDS.toMillis(record.commitMicros()));
    out.string("ApproximateCreationDateTimePrecision", isMicros ? precision.name() : null);
    BinaryItem keys = keys(table.schema().keys(), record);
    image("Keys", encodedAgain(keys), out);
    image("NewImage", encodedAgain(record.after()), out);
    image("OldImage", encodedAgain(record.before()), out);
    out.number(
            "SizeBytes",
            (long) keys.size()
                + BinaryItem.sizeOf(record.after())
                + BinaryItem.sizeOf(record.before()))
        .end();
    return out.string("eventSource", "aws:dynamodb").finish().body().copy();
  }

  /// Consumers that were written for AWS decode binary values from Base64 twice, because AWS
  /// encodes them twice for Kinesis.
  private static @Nullable BinaryItem encodedAgain(@Nullable BinaryItem item) {
    return item == null ? null : BinaryItem.of(encodedAgain(item.toMap()));
  }

  private static Map<String, AttributeValue> encodedAgain(Map<String, AttributeValue> members) {
    Map<String, AttributeValue> encoded = new LinkedHashMap<>();
    members.forEach((name, value) -> encoded.put(name, encodedAgain(value)));
    return encoded;
  }

  private static AttributeValue encodedAgain(AttributeValue value) {
    return switch (value) {
      case AttributeValue.B(var bytes) -> new AttributeValue.B(base64(bytes));
      case AttributeValue.BS(var set) ->
          new AttributeValue.BS(set.stream().map(RecordJson::base64).toList());
      case AttributeValue.L(var elements) ->
          new AttributeValue.L(elements.stream().map(RecordJson::encodedAgain).toList());
      case AttributeValue.M(var members) -> AttributeValue.M.of(encodedAgain(members));
      default -> value;
    };
  }

  private static AttributeValue.Bytes base64(AttributeValue.Bytes bytes) {
    return new AttributeValue.Bytes(Base64.getEncoder().encode(bytes.array()));
  }

  private void writeChange(StreamReader.Records read, ChangeRecord record, JsonOut out) {
    TableStream stream = read.stream();
    out.string("eventID", streams.eventId(read, record))
        .string("eventName", eventName(record))
        .string("eventVersion", EVENT_VERSION)
        .string("eventSource", "aws:dynamodb")
        .string("awsRegion", arns.region());
    StreamSettings.View view = stream.settings().view();
    boolean hasBoth = view == StreamSettings.View.NEW_AND_OLD_IMAGES;
    BinaryItem keys = keys(stream.table().schema().keys(), record);
    BinaryItem after = hasBoth || view == StreamSettings.View.NEW_IMAGE ? record.after() : null;
    BinaryItem before = hasBoth || view == StreamSettings.View.OLD_IMAGE ? record.before() : null;
    out.object("dynamodb")
        .number("ApproximateCreationDateTime", record.commitMicros() / MICROS_PER_SECOND);
    image("Keys", keys, out);
    image("NewImage", after, out);
    image("OldImage", before, out);
    out.string("SequenceNumber", read.sequenceNumber(record))
        .number(
            "SizeBytes", (long) keys.size() + BinaryItem.sizeOf(after) + BinaryItem.sizeOf(before))
        .string("StreamViewType", view.name())
        .end();
  }

  private static void image(String name, @Nullable BinaryItem item, JsonOut out) {
    if (item != null) {
      out.name(name).item(item);
    }
  }

  private static String eventName(ChangeRecord record) {
    if (record.before() == null) {
      return "INSERT";
    }
    return record.after() == null ? "REMOVE" : "MODIFY";
  }

  /// Returns the key attributes of the changed item.
  public static BinaryItem keys(KeySchema schema, ChangeRecord record) {
    BinaryItem item =
        Objects.requireNonNull(
            record.after() == null ? record.before() : record.after(),
            "change record has no image");
    Map<String, AttributeValue> keys = new LinkedHashMap<>();
    for (KeySchema.KeyAttribute key : schema.attributes()) {
      keys.put(key.name(), Objects.requireNonNull(item.get(key.name()), "missing key attribute"));
    }
    return BinaryItem.of(keys);
  }
}
