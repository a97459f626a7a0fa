package dev.evenkeel.frontend.api.stream;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableJson;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.stream.StreamReader;
import dev.evenkeel.service.stream.TableStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Describes a stream and lists its shards, with pagination. A shard stays open until its stream
/// ends, it rolls over to one child, or its partition splits into two.
final class DescribeStream implements Operation.Blocking {
  private static final Structure.Builder FILTER_INPUT = Structure.of("ShardFilter");

  static {
    FILTER_INPUT.optional("Type", Shape.enumeration("CHILD_SHARDS"));
  }

  private static final Member<String> PARENT =
      FILTER_INPUT.optional("ShardId", StreamShapes.SHARD_ID);

  private static final Structure.Builder INPUT = Structure.of("DescribeStreamInput");
  private static final Member<String> STREAM_ARN =
      INPUT.required("StreamArn", StreamShapes.STREAM_ARN);
  private static final Member<Integer> LIMIT = INPUT.optional("Limit", StreamShapes.LIMIT);
  private static final Member<String> START =
      INPUT.optional("ExclusiveStartShardId", StreamShapes.SHARD_ID);
  private static final Member<Members> FILTER = INPUT.optional("ShardFilter", FILTER_INPUT.build());
  private static final Structure SHAPE = INPUT.build();

  private final StreamReader streams;

  DescribeStream(StreamReader streams) {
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
    int limit =
        StreamShapes.limit(
            request,
            LIMIT,
            Limits.DESCRIBE_STREAM_SHARDS_MAX,
            "cannot be greater than the maximum:");
    TableStream stream = streams.stream(request.need(STREAM_ARN));
    @Nullable String start = request.get(START);
    @Nullable Members filter = request.get(FILTER);
    @Nullable String parent = filter == null ? null : filter.get(PARENT, "");
    List<StreamReader.Shard> after = streams.shards(stream, start, parent, limit + 1);
    JsonOut out = JsonOut.start().object("StreamDescription");
    out.string("StreamArn", stream.arn())
        .string("StreamLabel", stream.settings().label())
        .string("StreamStatus", stream.status().name())
        .string("StreamViewType", stream.settings().view().name())
        .seconds("CreationRequestDateTime", TableStreams.createdMillis(stream.settings().label()))
        .string("TableName", stream.table().name());
    TableJson.keys(stream.table().schema().keys(), out);
    out.array("Shards");
    after.stream().limit(limit).forEach(shard -> write(shard, out));
    out.endArray();
    if (after.size() > limit) {
      out.string("LastEvaluatedShardId", after.get(limit - 1).id());
    }
    return Response.ok(out.end());
  }

  private static void write(StreamReader.Shard shard, JsonOut out) {
    out.object()
        .string("ShardId", shard.id())
        .string("ParentShardId", shard.parent())
        .object("SequenceNumberRange")
        .string("StartingSequenceNumber", shard.first())
        .string("EndingSequenceNumber", shard.last())
        .end()
        .end();
  }
}
