package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ServerOptions;
import dev.evenkeel.tools.cli.shell.StatusClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel status`: shows the status of a running node and its cluster. On a terminal it prints a
/// one-screen summary. Otherwise it prints JSON, plus one line per problem on standard error.
@Command(
    name = "status",
    description = "Show the cluster's status, as a summary or as JSON.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "If the output is not a terminal, it is JSON unless you pass --text:",
      "  watch evenkeel status --text",
      "",
      "With --wait, the exit status is 0 only if the cluster is healthy.",
    })
public final class StatusCommand implements Callable<Integer> {
  static final String HEALTHY = "sound";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL = Duration.ofMillis(500);

  /// Matches the problem messages at the end of the JSON. None contains a quote followed by a
  /// comma.
  private static final Pattern PROBLEMS = Pattern.compile("\"problems\":\\[\"(.+)\"]}\\s*$");

  private final CommandContext context;

  @Mixin private ServerOptions server = new ServerOptions();

  @Option(names = "--json", description = "Print the full status as JSON, even on a terminal.")
  private boolean json;

  @Option(
      names = "--text",
      description = "Print the summary, even if the output is not a terminal.")
  private boolean text;

  @Option(
      names = "--wait",
      description = "Wait until the cluster is healthy, then show its status.")
  private boolean waits;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "With --wait: exit with status 1 after this time (default: no limit).")
  private @Nullable Integer timeout;

  public StatusCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws CommandException, InterruptedException {
    if (timeout != null && (!waits || timeout < 0)) {
      throw CommandException.usage("--timeout requires --wait and must not be negative");
    }
    StatusClient node = server.statusClient(context.variables());
    String status = waits ? awaitHealthy(node) : node.get("/status", TIMEOUT);
    if (text || (context.isOutTerminal() && !json)) {
      StatusScreen.lines(parse(status)).forEach(context.out()::println);
      context.out().flush();
      return ExitCodes.OK;
    }
    context.out().print(status);
    context.out().flush();
    Matcher problems = PROBLEMS.matcher(status);
    if (problems.find()) {
      for (String problem : problems.group(1).split("\",\"", -1)) {
        context.err().println("evenkeel: " + problem);
      }
    }
    return ExitCodes.OK;
  }

  /// Polls until the cluster is healthy. A node that does not respond yet is retried, so that a
  /// script can call this right after starting it.
  private String awaitHealthy(StatusClient node) throws CommandException, InterruptedException {
    long start = System.nanoTime();
    String reported = "";
    while (true) {
      String obstacle;
      try {
        String status = node.get("/status", TIMEOUT);
        Map<String, AttributeValue> members = Responses.members(parse(status));
        String state = Responses.text(members.get("state"));
        if (!members.containsKey("tolerates")) {
          // An earlier release reports "sound" even while replicas are being rebuilt.
          obstacle =
              node.endpoint()
                  + " runs an earlier release that cannot check the whole cluster; pass the"
                  + " --endpoint of an upgraded process";
        } else if (state.equals(HEALTHY)) {
          return status;
        } else {
          obstacle =
              Responses.elements(members.get("problems")).stream()
                  .map(Responses::text)
                  .findFirst()
                  .orElse("the cluster is " + state);
        }
      } catch (CommandException error) {
        if (error.exitCode() == ExitCodes.USAGE) {
          throw error;
        }
        obstacle = String.valueOf(error.getMessage());
      }
      if (timeout != null && Duration.ofNanos(System.nanoTime() - start).toSeconds() >= timeout) {
        throw CommandException.failure(
            "the cluster is not healthy after " + timeout + " s: " + obstacle);
      }
      if (!obstacle.equals(reported)) {
        context.err().println("evenkeel: waiting: " + obstacle);
        reported = obstacle;
      }
      Thread.sleep(POLL);
    }
  }

  private static AttributeValue parse(String status) throws CommandException {
    try {
      return JsonText.parse(status);
    } catch (SyntaxException error) {
      throw CommandException.failure("unexpected response from the node: " + error.reason());
    }
  }
}
