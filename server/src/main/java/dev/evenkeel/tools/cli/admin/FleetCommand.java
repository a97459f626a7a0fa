package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Base class for commands that change replica placement or cluster membership. The server responds
/// with a message describing what it is doing or, for a dry run, what it would do.
public abstract class FleetCommand extends ClientCommand {
  @Option(names = "--dry-run", description = "Show what would be done without doing it.")
  private boolean dryRun;

  protected FleetCommand(CommandContext context) {
    super(context);
  }

  /// Returns the name of the admin operation to call.
  protected abstract String operation();

  protected abstract Map<String, AttributeValue> request() throws CommandException;

  /// Returns how long to wait for the response, or null for the client's default.
  protected @Nullable Duration readTimeout() {
    return null;
  }

  /// Whether the command waits for the change to complete.
  boolean waits() {
    return true;
  }

  @Override
  protected final int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Map<String, AttributeValue> request = new LinkedHashMap<>(request());
    if (dryRun) {
      request.put("DryRun", new AttributeValue.Bool(true));
    }
    @Nullable Duration timeout = readTimeout();
    Map<String, AttributeValue> response =
        (timeout == null ? client : new DynamoClient(client.target(), retryTimeout(), timeout))
            .call(DynamoClient.ADMIN + operation(), request);
    print((dryRun ? "dry run: " : "") + Responses.text(response.get("message")));
    context().out().flush();
    long job = Responses.number(response.get("job"));
    if (job > 0 && waits()) {
      new JobWatch(ClusterClient.of(client), context(), job).await();
    }
    List<AttributeValue> problems = Responses.elements(response.get("problems"));
    problems.forEach(each -> context().err().println("evenkeel: " + Responses.text(each)));
    return problems.isEmpty() ? ExitCodes.OK : ExitCodes.FAILURE;
  }
}
