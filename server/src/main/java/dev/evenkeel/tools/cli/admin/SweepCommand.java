package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel sweep`: a fault sweep whose test is a shell command.
@Command(
    name = "sweep",
    description = "Run a command once for each fault that AWS could give each of its requests.",
    footer = {
      "",
      "Every run starts from the server's current state, and passes if the commands exit with status 0. They get the server's URL in AWS_ENDPOINT_URL_DYNAMODB. The server must run with --in-memory or --test-controls.",
      "",
      "  evenkeel sweep './place-order' --check './check-stock'"
    })
public final class SweepCommand extends ClientCommand {
  private static final int OUTPUT_LINES_MAX = 15;

  @Parameters(paramLabel = "COMMAND", description = "The shell command whose requests get faults.")
  private String action = "";

  @Option(
      names = "--check",
      paramLabel = "COMMAND",
      description = "Verify the outcome of each run, without faults.")
  private @Nullable String check;

  @Option(
      names = "--before",
      paramLabel = "COMMAND",
      description = "Prepare each run, without faults.")
  private @Nullable String before;

  @Option(
      names = "--after-failure",
      paramLabel = "COMMAND",
      description = "Add runs with a crash, and verify what must hold after it.")
  private @Nullable String afterFailure;

  @Option(names = "--repeat", description = "Add runs that repeat the command after a crash.")
  private boolean repeats;

  @Option(
      names = "--accept",
      paramLabel = "RUN",
      split = ",",
      description = "Accept these runs of a report.")
  private List<String> accepted = new ArrayList<>();

  @Option(
      names = "--max-runs",
      paramLabel = "N",
      description = "The limit for runs with a fault (default: 500).")
  private @Nullable Integer runsMax;

  @Option(names = "--only", paramLabel = "RUN", description = "Repeat one run of a report.")
  private @Nullable String only;

  @Option(
      names = "--skip",
      paramLabel = "KIND",
      split = ",",
      description = "Leave out these faults.")
  private List<String> skipped = new ArrayList<>();

  public SweepCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Map<String, String> commands = new TreeMap<>();
    Stream.ofNullable(before).forEach(each -> commands.put("before", each));
    Stream.ofNullable(afterFailure).forEach(each -> commands.put("after-failure", each));
    if (repeats) {
      commands.put("repeat", action);
    }
    Map<String, AttributeValue> options =
        new HashMap<>(
            JsonText.object(
                    "Skip", skipped, "Accept", accepted, "Steps", List.copyOf(commands.keySet()))
                .values());
    commands.put("action", action);
    Stream.ofNullable(check).forEach(each -> commands.put("check", each));
    Stream.ofNullable(runsMax).forEach(each -> options.put("MaxRuns", AttributeValue.N.of(each)));
    Stream.ofNullable(only).forEach(each -> options.put("Only", new AttributeValue.S(each)));
    Map<String, AttributeValue> step = client.callOnce(DynamoClient.ADMIN + "StartSweep", options);
    Map<String, AttributeValue> id =
        Map.of("SweepId", AttributeValue.N.of(Responses.number(step.get("id"))));
    while (!Responses.isTrue(step.get("done"))) {
      ResetCommand.printWarnings(step, context());
      @Nullable String command = commands.get(Responses.text(step.get("step")));
      @Nullable String error = command == null ? null : execute(command, client.target());
      Map<String, AttributeValue> outcome = new HashMap<>(id);
      Stream.ofNullable(error).forEach(each -> outcome.put("Error", new AttributeValue.S(each)));
      step =
          client.callOnce(
              DynamoClient.ADMIN + (step.containsKey("step") ? "CheckSweep" : "ContinueSweep"),
              outcome);
    }
    print(Responses.text(step.get("report")));
    return Responses.isTrue(step.get("passed")) ? ExitCodes.OK : ExitCodes.FAILURE;
  }

  /// Returns the end of the command's output if it fails, and otherwise null.
  private static @Nullable String execute(String command, Target server)
      throws CommandException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
    builder.environment().put("AWS_ENDPOINT_URL_DYNAMODB", server.endpoint().toString());
    builder.environment().put("AWS_ENDPOINT_URL_DYNAMODB_STREAMS", server.endpoint().toString());
    builder.environment().put("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "false");
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      Deque<String> lines = new ArrayDeque<>();
      try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
          lines.add(line);
          if (lines.size() > OUTPUT_LINES_MAX) {
            lines.remove();
          }
        }
      }
      int status = process.waitFor();
      lines.addFirst("'" + command + "' exited with status " + status);
      return status == 0 ? null : String.join("\n", lines);
    } catch (IOException e) {
      throw CommandException.failure("cannot run '" + command + "': " + e.getMessage());
    }
  }
}
