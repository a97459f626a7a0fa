package dev.evenkeel.frontend.api.stream;

import dev.evenkeel.data.model.Limits;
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
import java.util.List;

/// Lists streams with pagination, ordered by table and then newest first.
final class ListStreams implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("ListStreamsInput");
  private static final Member<String> TABLE_NAME =
      INPUT.optional(
          "TableName", Shape.name(Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX));
  private static final Member<Integer> LIMIT = INPUT.optional("Limit", StreamShapes.LIMIT);
  private static final Member<String> START =
      INPUT.optional("ExclusiveStartStreamArn", StreamShapes.STREAM_ARN);
  private static final Structure SHAPE = INPUT.build();

  private final StreamReader streams;

  ListStreams(StreamReader streams) {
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
    needs.listing(request.get(TABLE_NAME), "/stream/*");
  }

  @Override
  public Response run(Members request) {
    int limit =
        StreamShapes.limit(
            request,
            LIMIT,
            Limits.LIST_STREAMS_MAX,
            "cannot be greater than the maximum allowed size:");
    List<TableStream> after =
        streams.streams(request.get(TABLE_NAME), request.get(START)).stream()
            .limit(limit + 1L)
            .toList();
    boolean more = after.size() > limit;
    List<TableStream> page = more ? after.subList(0, limit) : after;
    JsonOut out = JsonOut.start().array("Streams");
    for (TableStream stream : page) {
      out.object()
          .string("StreamArn", stream.arn())
          .string("TableName", stream.table().name())
          .string("StreamLabel", stream.settings().label())
          .end();
    }
    out.endArray();
    if (more) {
      out.string("LastEvaluatedStreamArn", page.getLast().arn());
    }
    return Response.ok(out);
  }
}
