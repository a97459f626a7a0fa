package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.RawJson;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.stream.HttpStream;
import dev.evenkeel.tools.stream.StreamTail;
import dev.evenkeel.tools.transfer.PlainJson;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel stream`: prints a table's changes as they happen.
@Command(
    name = "stream",
    description = "Follow a table's stream, and print each change as JSON.",
    footer = {
      "",
      "  evenkeel stream places",
      "  evenkeel stream places --from-start --limit 10",
      "",
      "The changes of each item are in order. The command ends if the stream is disabled.",
    })
public final class StreamCommand extends ClientCommand {
  /// Long enough to outlast a restart of the server.
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(names = "--from-start", description = "Begin with the oldest record, up to 24 hours ago.")
  private boolean isFromStart;

  @Option(names = "--limit", paramLabel = "N", description = "Stop after N records.")
  private long limit = Long.MAX_VALUE;

  @Option(names = "--dynamodb-json", description = "Print the records as GetRecords returns them.")
  private boolean isTyped;

  private long printed;

  public StreamCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    if (limit < 1) {
      throw CommandException.usage("--limit must be at least 1");
    }
    HttpStream stream = new HttpStream(sender(client.target()), arn(client));
    try {
      StreamTail tail = StreamTail.begin(stream, isFromStart);
      context().err().println("following the stream of " + table + "; press Ctrl+C to stop");
      // checkError flushes, and detects a closed pipe.
      while (printed < limit && !context().out().checkError()) {
        if (!tail.poll(this::printRecord)) {
          throw CommandException.failure("the stream of " + table + " was disabled");
        }
      }
      return ExitCodes.OK;
    } catch (IOException | ApiException e) {
      if (e.getCause() instanceof ClientException failure) {
        throw failure;
      }
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  private String arn(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Map<String, AttributeValue> description = TableShape.description(client, table);
    if (!Responses.isTrue(
        Responses.members(description.get("StreamSpecification")).get("StreamEnabled"))) {
      throw CommandException.failure(
          table
              + " has no stream; turn it on in the console's table settings, or with UpdateTable");
    }
    return Responses.text(description.get("LatestStreamArn"));
  }

  private static HttpStream.Sender sender(Target table) {
    URI url = HttpStream.url(table.endpoint());
    DynamoClient client =
        new DynamoClient(
            new Target(url, table.region(), table.credentials(), table.trust()), RETRY_TIMEOUT);
    return (operation, request) -> {
      try {
        return new RawJson(client.callRaw(operation, request));
      } catch (ClientException failure) {
        throw new IOException(failure.reason(), failure);
      }
    };
  }

  private void printRecord(RawJson record) throws IOException {
    if (printed < limit) {
      print(JsonText.text(isTyped ? record.parse() : plain(record.members())));
      printed++;
    }
  }

  private static AttributeValue plain(Map<String, RawJson> record) throws IOException {
    Map<String, RawJson> body = RawJson.require(record, "dynamodb").members();
    SequencedMap<String, AttributeValue> line = new LinkedHashMap<>();
    line.put("event", RawJson.require(record, "eventName").parse());
    long seconds = Responses.number(RawJson.optional(body, "ApproximateCreationDateTime"));
    line.put("time", new AttributeValue.S(Instant.ofEpochSecond(seconds).toString()));
    if (record.containsKey("userIdentity")) {
      line.put("expired", new AttributeValue.Bool(true));
    }
    for (var part :
        List.of(
            Map.entry("key", "Keys"), Map.entry("old", "OldImage"), Map.entry("new", "NewImage"))) {
      RawJson item = body.get(part.getValue());
      if (item != null) {
        line.put(part.getKey(), PlainJson.ofItem(item.item()));
      }
    }
    return new AttributeValue.M(line);
  }
}
