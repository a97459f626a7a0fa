package dev.evenkeel.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.ServiceTransport;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.Base64;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// A Kinesis data stream with the limits that AWS documents.
public final class SimulatedKinesis extends SimulatedService {
  public static final String ARN = "arn:aws:kinesis:us-east-1:000000000000:stream/" + NAME;

  /// Receives the data of each record that the stream accepts.
  public Consumer<Map<String, AttributeValue>> consumer = _ -> {};

  /// Decides for each record whether its shard throttles it.
  public BooleanSupplier throttles = () -> false;

  public int recordBytesMax = 1 << 20;

  @Override
  ServiceTransport.Reply handle(String operation, Map<String, AttributeValue> request) {
    if (!Responses.text(request.get("StreamName")).equals(NAME)) {
      return error("ResourceNotFoundException");
    }
    return switch (operation) {
      case "DescribeStreamSummary" -> ok("{'StreamDescriptionSummary':{'StreamStatus':'ACTIVE'}}");
      case "PutRecords" -> put(Responses.objects(request.get("Records")));
      default -> error("UnknownOperationException");
    };
  }

  private ServiceTransport.Reply put(List<Map<String, AttributeValue>> records) {
    IntSummaryStatistics sizes =
        records.stream()
            .mapToInt(each -> data(each).length + Responses.text(each.get("PartitionKey")).length())
            .summaryStatistics();
    if (records.isEmpty()
        || records.size() > 500
        || sizes.getMax() > recordBytesMax
        || sizes.getSum() > Math.max(5 << 20, recordBytesMax)) {
      return error("ValidationException");
    }
    List<String> results = new ArrayList<>();
    for (Map<String, AttributeValue> record : records) {
      if (throttles.getAsBoolean()) {
        results.add("{'ErrorCode':'ProvisionedThroughputExceededException'}");
      } else {
        consumer.accept(parse(new String(data(record), UTF_8)));
        results.add("{'SequenceNumber':'1','ShardId':'shardId-000000000000'}");
      }
    }
    return ok("{'Records':" + results + "}");
  }

  private static byte[] data(Map<String, AttributeValue> record) {
    return Base64.getDecoder().decode(Responses.text(record.get("Data")));
  }
}
