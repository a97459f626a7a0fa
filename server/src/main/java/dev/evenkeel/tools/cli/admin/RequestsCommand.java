package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel requests`: prints the requests that a test server has recorded.
@Command(
    name = "requests",
    description = "List the requests that a test server has received since its last reset.",
    footer = {"", "The server must run with --in-memory or --test-controls."})
public final class RequestsCommand extends ClientCommand {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  @Option(
      names = {"--follow", "-f"},
      description = "Keep printing new requests, also across resets.")
  private boolean follows;

  @Option(names = "--json", description = "Print one JSON object for each request.")
  private boolean isJson;

  public RequestsCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    long last = printNew(client, Map.of());
    // This flushes, and detects a closed pipe.
    while (follows && !context().out().checkError()) {
      Thread.sleep(POLL_INTERVAL);
      last = printNew(client, Map.of("After", AttributeValue.N.of(last)));
    }
    return ExitCodes.OK;
  }

  /// Returns the number of the newest request.
  private long printNew(DynamoClient client, Map<String, AttributeValue> request)
      throws ClientException, InterruptedException {
    Map<String, AttributeValue> list = client.call(DynamoClient.ADMIN + "ListRequests", request);
    long dropped = Responses.number(list.get("dropped"));
    if (dropped > 0) {
      context().err().println("warning: older requests that the server no longer has: " + dropped);
    }
    for (AttributeValue each : Responses.elements(list.get("requests"))) {
      print(isJson ? JsonText.text(each) : Responses.text(Responses.members(each).get("text")));
    }
    return Responses.number(list.get("last"));
  }
}
