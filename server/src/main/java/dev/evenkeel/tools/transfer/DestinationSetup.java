package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.transfer.InitialTables.Server;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Gives a table the Kinesis destination of a template or of a saved state.
///
/// @param specification the stream's ARN and perhaps a precision, under the API's names
record DestinationSetup(String table, Map<String, AttributeValue> specification) {
  private static final String STATUS = "DestinationStatus";
  private static final String PRECISION = "ApproximateCreationDateTimePrecision";
  private static final Duration PAUSE = Duration.ofMillis(50);

  /// A service that starts after this server must not delay it for long. The table keeps its
  /// changes meanwhile.
  private static final int POLLS_MAX = 60;

  /// Returns the setup that would repeat a table's destination, or null if it has none that takes
  /// changes.
  static @Nullable DestinationSetup of(String table, Server server)
      throws ClientException, InterruptedException {
    Map<String, AttributeValue> latest = latest(table, server);
    return text(latest.get(STATUS)).matches("ENABLING|ACTIVE|UPDATING")
        ? new DestinationSetup(table, latest)
        : null;
  }

  /// Whether a client or an earlier start has decided on the table's destination.
  boolean exists(Server server) throws ClientException, InterruptedException {
    return !text(latest(table, server).get(STATUS)).matches("|ENABLE_FAILED");
  }

  /// Returns why the destination is not ACTIVE, or an empty string. Blocks.
  String enable(Server server) throws ClientException, InterruptedException {
    Map<String, AttributeValue> configuration = new HashMap<>(specification);
    configuration.keySet().retainAll(Set.of(PRECISION));
    server.call(
        "EnableKinesisStreamingDestination",
        object(
            "TableName",
            table,
            "StreamArn",
            text(specification.get("StreamArn")),
            "EnableKinesisStreamingConfiguration",
            AttributeValue.M.of(configuration)));
    Map<String, AttributeValue> latest = latest(table, server);
    for (int polls = 0; polls < POLLS_MAX && text(latest.get(STATUS)).equals("ENABLING"); polls++) {
      Thread.sleep(PAUSE);
      latest = latest(table, server);
    }
    String status = text(latest.get(STATUS));
    String why = text(latest.get("DestinationStatusDescription"));
    return status.equals("ACTIVE") ? "" : status + (why.isEmpty() ? "" : ": " + why);
  }

  /// Returns an empty map if the table has never had a destination.
  private static Map<String, AttributeValue> latest(String table, Server server)
      throws ClientException, InterruptedException {
    List<Map<String, AttributeValue>> all =
        Responses.objects(
            server
                .call("DescribeKinesisStreamingDestination", object("TableName", table))
                .get("KinesisDataStreamDestinations"));
    return all.isEmpty() ? Map.of() : all.getLast();
  }
}
