package dev.evenkeel.frontend.api.stream;

import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.data.model.Limits;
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
import dev.evenkeel.service.stream.ShardIterator;
import dev.evenkeel.service.stream.StreamReader;

/// Reads records from a shard.
final class GetRecords implements Operation.WithCaller {
  private static final Structure.Builder INPUT = Structure.of("GetRecordsInput");
  private static final Member<String> ITERATOR =
      INPUT.required("ShardIterator", Shape.string(1, Limits.SHARD_ITERATOR_CHARS_MAX));
  private static final Member<Integer> LIMIT = INPUT.optional("Limit", StreamShapes.LIMIT);
  private static final Structure SHAPE = INPUT.build();

  private static final int BYTES_TYPICAL = 4096;

  private final StreamReader streams;
  private final RecordJson json;

  GetRecords(StreamReader streams, Arns arns) {
    this.streams = streams;
    this.json = new RecordJson(streams, arns);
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
    needs.stream(ShardIterator.streamArn(request.need(ITERATOR)));
  }

  @Override
  public Response run(Members request, Caller caller) {
    ResponseBudget budget = caller.budget();
    int limit =
        StreamShapes.limit(
            request, LIMIT, Limits.GET_RECORDS_MAX, "should be less than or equal to");
    String iterator = request.need(ITERATOR);
    StreamReader.Records read =
        streams.records(iterator, limit, budget.reservePage(StreamReader.BYTES_MAX));
    JsonOut out = JsonOut.start(BYTES_TYPICAL, budget).array("Records");
    for (ChangeRecord record : read.records()) {
      json.write(read, record, out);
    }
    out.endArray();
    ShardIterator next = read.next();
    return Response.ok(out.string("NextShardIterator", next == null ? null : next.encode()));
  }
}
