package dev.evenkeel.tools.stream;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.data.stream.StreamSource;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.RawJson;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A table's stream, read through the Streams API.
public record HttpStream(Sender sender, String arn)
    implements StreamSource<HttpStream.StreamRecord> {
  /// The prefix of the names of the Streams API's operations.
  public static final String SERVICE = "DynamoDBStreams_20120810.";

  private static final List<ApiException.Kind> CONSUMER_ERRORS =
      List.of(
          ApiException.Kind.EXPIRED_ITERATOR,
          ApiException.Kind.TRIMMED_DATA_ACCESS,
          ApiException.Kind.RESOURCE_NOT_FOUND);

  /// Sends requests to the Streams API, and retries transient failures.
  @FunctionalInterface
  public interface Sender {
    /// @throws IOException whose cause is a [ClientException] if the request has failed
    RawJson send(String operation, byte[] request) throws IOException, InterruptedException;
  }

  /// @param json the record as `GetRecords` returned it
  public record StreamRecord(String sequenceNumber, RawJson json) {}

  /// Returns the URL of the Streams API, which has its own host name in AWS.
  public static URI url(URI endpoint) {
    String region = Target.awsRegion(endpoint);
    if (region == null) {
      return endpoint;
    }
    String host = endpoint.getHost();
    String service = host.startsWith("dynamodb-fips.") ? "dynamodb-fips." : "dynamodb.";
    String domain = host.substring(host.indexOf(region + ".")).replace(".vpce.", ".");
    boolean isDualStack = domain.contains(".api.");
    return URI.create("https://streams" + (isDualStack ? "-" : ".") + service + domain);
  }

  /// Returns `ENABLING`, `ENABLED`, `DISABLING` or `DISABLED`.
  public String status() throws IOException, InterruptedException {
    return Responses.text(describe(object("StreamArn", arn)).get("StreamStatus"));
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
    RawJson response = sender.send(SERVICE + "DescribeStream", JsonText.bytes(request));
    return Responses.members(RawJson.optional(response.members(), "StreamDescription"));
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
      Map<String, RawJson> body = RawJson.require(record.members(), "dynamodb").members();
      records.add(
          new StreamRecord(
              Responses.text(RawJson.require(body, "SequenceNumber").parse()), record));
    }
    return new Page<>(records, text(RawJson.optional(page, "NextShardIterator")));
  }

  @Override
  public String sequenceNumber(StreamRecord record) {
    return record.sequenceNumber();
  }

  private Map<String, RawJson> call(String operation, AttributeValue request)
      throws IOException, InterruptedException {
    try {
      return sender.send(SERVICE + operation, JsonText.bytes(request)).members();
    } catch (IOException e) {
      for (ApiException.Kind kind : CONSUMER_ERRORS) {
        if (e.getCause() instanceof ClientException failure
            && failure.code().equals(kind.shape())) {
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
