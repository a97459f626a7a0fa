package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.data.stream.StreamSource;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.RawJson;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A table's stream, read through the Streams API.
record HttpStream(Endpoint endpoint, String arn) implements StreamSource<HttpStream.StreamRecord> {
  private static final List<ApiException.Kind> CONSUMER_ERRORS =
      List.of(
          ApiException.Kind.EXPIRED_ITERATOR,
          ApiException.Kind.TRIMMED_DATA_ACCESS,
          ApiException.Kind.RESOURCE_NOT_FOUND);

  record StreamRecord(String sequenceNumber, Change change) {}

  boolean isEnabled() throws IOException, InterruptedException {
    return !Responses.text(describe(object("StreamArn", arn)).get("StreamStatus"))
        .equals("ENABLING");
  }

  @Override
  public List<Shard> shards() throws IOException, InterruptedException {
    List<Shard> shards = new ArrayList<>();
    AttributeValue request = object("StreamArn", arn);
    while (true) {
      Map<String, AttributeValue> page = describe(request);
      for (Map<String, AttributeValue> shard : Responses.objects(page.get("Shards"))) {
        Map<String, AttributeValue> range = Responses.members(shard.get("SequenceNumberRange"));
        // Dynoxide gives open shards an EndingSequenceNumber, so only reading proves an end.
        shards.add(
            new Shard(
                Responses.text(shard.get("ShardId")),
                text(shard.get("ParentShardId")),
                Responses.text(range.get("StartingSequenceNumber")),
                false));
      }
      String last = text(page.get("LastEvaluatedShardId"));
      if (last == null) {
        return shards;
      }
      request = object("StreamArn", arn, "ExclusiveStartShardId", last);
    }
  }

  private Map<String, AttributeValue> describe(AttributeValue request)
      throws IOException, InterruptedException {
    return Responses.members(
        endpoint.call(Endpoint.STREAMS + "DescribeStream", request).get("StreamDescription"));
  }

  @Override
  public @Nullable String iterator(String shardId, @Nullable Position position)
      throws IOException, InterruptedException {
    AttributeValue.M start =
        switch (position) {
          case null -> object("ShardIteratorType", "LATEST");
          case Position.At(String number) when !number.isEmpty() ->
              object("ShardIteratorType", "AT_SEQUENCE_NUMBER", "SequenceNumber", number);
          case Position.After(String number) ->
              object("ShardIteratorType", "AFTER_SEQUENCE_NUMBER", "SequenceNumber", number);
          default -> object("ShardIteratorType", "TRIM_HORIZON");
        };
    Map<String, AttributeValue> request = new HashMap<>(start.values());
    request.putAll(object("StreamArn", arn, "ShardId", shardId).values());
    return text(
        RawJson.optional(call("GetShardIterator", AttributeValue.M.of(request)), "ShardIterator"));
  }

  @Override
  public Page<StreamRecord> records(String iterator, int limit)
      throws IOException, InterruptedException {
    Map<String, RawJson> page =
        call("GetRecords", object("ShardIterator", iterator, "Limit", limit));
    List<StreamRecord> records = new ArrayList<>();
    for (RawJson record : RawJson.require(page, "Records").elements()) {
      records.add(parse(record.members()));
    }
    return new Page<>(records, text(RawJson.optional(page, "NextShardIterator")));
  }

  private static StreamRecord parse(Map<String, RawJson> record) throws IOException {
    Map<String, RawJson> body = RawJson.require(record, "dynamodb").members();
    RawJson item = body.getOrDefault("NewImage", Change.NO_ITEM);
    Change.Kind kind;
    if (Responses.text(RawJson.require(record, "eventName").parse()).equals("REMOVE")) {
      kind = record.containsKey("userIdentity") ? Change.Kind.EXPIRE : Change.Kind.DELETE;
    } else {
      kind = item.length() > 0 ? Change.Kind.PUT : Change.Kind.FETCH;
    }
    long millis =
        RawJson.optional(body, "ApproximateCreationDateTime") instanceof AttributeValue.N(var time)
            ? time.movePointRight(3).longValue()
            : System.currentTimeMillis();
    return new StreamRecord(
        Responses.text(RawJson.require(body, "SequenceNumber").parse()),
        new Change(kind, millis, RawJson.require(body, "Keys"), item));
  }

  @Override
  public String sequenceNumber(StreamRecord record) {
    return record.sequenceNumber();
  }

  private Map<String, RawJson> call(String operation, AttributeValue request)
      throws IOException, InterruptedException {
    try {
      return endpoint.send(Endpoint.STREAMS + operation, JsonText.bytes(request)).members();
    } catch (MigrationException e) {
      for (ApiException.Kind kind : CONSUMER_ERRORS) {
        if (e.hasCode(kind.shape())) {
          throw ApiException.of(kind, e.getMessage());
        }
      }
      throw e;
    }
  }

  private static @Nullable String text(@Nullable AttributeValue value) {
    return value instanceof AttributeValue.S(var text) ? text : null;
  }
}
