package dev.evenkeel.frontend.api.stream;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.stream.StreamReader;
import dev.evenkeel.service.stream.TableStream;
import org.jspecify.annotations.Nullable;

/// Returns an iterator for the position in a shard at which to start reading.
final class GetShardIterator implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("GetShardIteratorInput");
  private static final Member<String> STREAM_ARN =
      INPUT.required("StreamArn", StreamShapes.STREAM_ARN);
  private static final Member<String> SHARD_ID = INPUT.required("ShardId", StreamShapes.SHARD_ID);
  private static final Member<String> TYPE =
      INPUT.required(
          "ShardIteratorType",
          Shape.enumeration(
              "TRIM_HORIZON",
              "LATEST",
              "AT_SEQUENCE_NUMBER",
              "AFTER_SEQUENCE_NUMBER",
              "AT_TIMESTAMP"));
  private static final Member<String> SEQUENCE_NUMBER =
      INPUT.optional("SequenceNumber", Shape.string(21, 40));
  private static final Member<Long> TIMESTAMP = INPUT.optional("Timestamp", Shape.timestamp());
  private static final Structure SHAPE = INPUT.build();

  private final StreamReader streams;

  GetShardIterator(StreamReader streams) {
    this.streams = streams;
  }

  @Override
  public String service() {
    return StreamShapes.SERVICE;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.stream(request.need(STREAM_ARN));
  }

  @Override
  public Response run(Members request) {
    StreamReader.Start start = StreamReader.Start.valueOf(request.need(TYPE));
    checkPresence(
        request,
        SEQUENCE_NUMBER,
        start == StreamReader.Start.AT_SEQUENCE_NUMBER
            || start == StreamReader.Start.AFTER_SEQUENCE_NUMBER);
    if (start == StreamReader.Start.AT_TIMESTAMP && request.get(TIMESTAMP, 0L) == 0) {
      throw StreamShapes.invalid(
          "Valid timestamp must be provided when the iterator type is AT_TIMESTAMP");
    }
    checkPresence(request, TIMESTAMP, start == StreamReader.Start.AT_TIMESTAMP);
    @Nullable TableStream stream = streams.find(request.need(STREAM_ARN));
    if (stream == null) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_NOT_FOUND,
          "Requested resource not found: Stream does not exist");
    }
    return Response.ok(
        JsonOut.start()
            .string(
                "ShardIterator",
                streams
                    .iterator(
                        stream,
                        request.need(SHARD_ID),
                        start,
                        request.get(SEQUENCE_NUMBER),
                        request.get(TIMESTAMP, 0L))
                    .encode()));
  }

  private static void checkPresence(Members request, Member<?> member, boolean isNeeded) {
    if (isNeeded != request.has(member)) {
      throw StreamShapes.invalid(
          member.name()
              + (isNeeded ? " cannot be null" : " should not be passed for this iterator type"));
    }
  }
}
