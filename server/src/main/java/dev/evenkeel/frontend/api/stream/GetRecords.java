package dev.evenkeel.frontend.api.stream;

import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.StreamSettings.View;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.stream.SequenceNumber;
import dev.evenkeel.service.stream.ShardIterator;
import dev.evenkeel.service.stream.StreamReader;
import dev.evenkeel.service.stream.TableStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads records from a shard.
final class GetRecords implements Operation.WithCaller {
  private static final Structure.Builder INPUT = Structure.of("GetRecordsInput");
  private static final Member<String> ITERATOR =
      INPUT.required("ShardIterator", Shape.string(1, Limits.SHARD_ITERATOR_CHARS_MAX));
  private static final Member<Integer> LIMIT = INPUT.optional("Limit", StreamShapes.LIMIT);
  private static final Structure SHAPE = INPUT.build();

  private static final String EVENT_VERSION = "1.1";
  private static final long MICROS_PER_SECOND = 1_000_000L;

  private static final int BYTES_TYPICAL = 4096;

  private final StreamReader streams;
  private final Arns arns;

  GetRecords(StreamReader streams, Arns arns) {
    this.streams = streams;
    this.arns = arns;
  }

  @Override
  public String service() {
    return StreamShapes.SERVICE;
  }

  @Override
  public String name() {
    return "GetRecords";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.stream(ShardIterator.streamArn(request.need(ITERATOR)));
  }

  @Override
  public Response run(Members request, Caller caller) {
    ResponseBudget budget = caller.budget();
    int limit = request.get(LIMIT, Limits.GET_RECORDS_MAX);
    if (limit > Limits.GET_RECORDS_MAX) {
      throw ApiException.validation(
          "One or more parameter values were invalid: Limit should be less than or equal to "
              + Limits.GET_RECORDS_MAX);
    }
    StreamReader.Records read =
        streams.records(request.need(ITERATOR), limit, budget.reservePage(StreamReader.BYTES_MAX));
    JsonOut out = JsonOut.start(BYTES_TYPICAL, budget).array("Records");
    for (ChangeRecord record : read.records()) {
      write(read, record, out);
    }
    out.endArray();
    ShardIterator next = read.next();
    return Response.ok(out.string("NextShardIterator", next == null ? null : next.encode()));
  }

  private void write(StreamReader.Records read, ChangeRecord record, JsonOut out) {
    TableStream stream = read.stream();
    out.object()
        .string("eventID", streams.eventId(read, record))
        .string("eventName", eventName(record))
        .string("eventVersion", EVENT_VERSION)
        .string("eventSource", "aws:dynamodb")
        .string("awsRegion", arns.region());
    View view = stream.settings().view();
    BinaryItem keys = keys(stream.table().schema().keys(), record);
    BinaryItem after =
        view == View.NEW_IMAGE || view == View.NEW_AND_OLD_IMAGES ? record.after() : null;
    BinaryItem before =
        view == View.OLD_IMAGE || view == View.NEW_AND_OLD_IMAGES ? record.before() : null;
    out.object("dynamodb")
        .number("ApproximateCreationDateTime", record.commitMicros() / MICROS_PER_SECOND);
    image("Keys", keys, out);
    image("NewImage", after, out);
    image("OldImage", before, out);
    out.string("SequenceNumber", SequenceNumber.of(record.position()))
        .number(
            "SizeBytes", (long) keys.size() + BinaryItem.sizeOf(after) + BinaryItem.sizeOf(before))
        .string("StreamViewType", view.name())
        .end();
    if (record.byService()) {
      out.object("userIdentity")
          .string("PrincipalId", "dynamodb.amazonaws.com")
          .string("Type", "Service")
          .end();
    }
    out.end();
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

  private static BinaryItem keys(KeySchema schema, ChangeRecord record) {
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
