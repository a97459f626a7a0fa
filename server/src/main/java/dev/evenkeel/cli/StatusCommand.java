package dev.evenkeel.cli;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.model.AttributeValue;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
      "With --wait, the exit status is 0 only if the cluster is healthy (state 'sound').",
    })
final class StatusCommand implements Callable<Integer> {
  static final String HEALTHY = "sound";

  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final Duration POLL = Duration.ofMillis(500);

  /// Matches the problem messages at the end of the JSON. None contains a quote followed by a
  /// comma.
  private static final Pattern PROBLEMS = Pattern.compile("\"problems\":\\[\"(.+)\"]}\\s*$");

  private final Surroundings surroundings;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "Node to query (default: " + RunningNode.DEFAULT + ").")
  private String endpoint = RunningNode.DEFAULT;

  @Option(names = "--json", description = "Print the full status as JSON, even on a terminal.")
  private boolean json;

  @Option(names = "--text", description = "Print the summary, even if the output is not a terminal.")
  private boolean text;

  @Option(names = "--wait", description = "Wait until the cluster is healthy, then show its status.")
  private boolean waits;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "With --wait: exit with status 1 after this time (default: no limit).")
  private @Nullable Integer timeout;

  StatusCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws Refusal, InterruptedException {
    if (timeout != null && (!waits || timeout < 0)) {
      throw Refusal.misuse("--timeout requires --wait and must not be negative");
    }
    RunningNode node = RunningNode.at(endpoint, surroundings.variables());
    String status = waits ? awaitHealthy(node) : node.get("/status", PATIENCE);
    if (text || (surroundings.isRead() && !json)) {
      StatusScreen.lines(parse(status)).forEach(surroundings.out()::println);
      surroundings.out().flush();
      return ExitCodes.DONE;
    }
    surroundings.out().print(status);
    surroundings.out().flush();
    Matcher problems = PROBLEMS.matcher(status);
    if (problems.find()) {
      for (String problem : problems.group(1).split("\",\"", -1)) {
        surroundings.err().println("evenkeel: " + problem);
      }
    }
    return ExitCodes.DONE;
  }

  /// Polls until the cluster is healthy. A node that does not respond yet is retried, so that a
  /// script can call this right after starting it.
  private String awaitHealthy(RunningNode node) throws Refusal, InterruptedException {
    long begun = System.nanoTime();
    String reported = "";
    while (true) {
      String obstacle;
      try {
        String status = node.get("/status", PATIENCE);
        Map<String, AttributeValue> members = Answers.members(parse(status));
        String state = Answers.text(members.get("state"));
        if (!members.containsKey("tolerates")) {
          // An earlier release reports "sound" even while replicas are being rebuilt.
          obstacle =
              endpoint
                  + " runs an earlier release that cannot check the whole cluster; pass the"
                  + " --endpoint of an upgraded process";
        } else if (state.equals(HEALTHY)) {
          return status;
        } else {
          obstacle =
              Answers.elements(members.get("problems")).stream()
                  .map(Answers::text)
                  .findFirst()
                  .orElse("the cluster is " + state);
        }
      } catch (Refusal refusal) {
        if (refusal.exitCode() == ExitCodes.MISUSE) {
          throw refusal;
        }
        obstacle = String.valueOf(refusal.getMessage());
      }
      if (timeout != null && Duration.ofNanos(System.nanoTime() - begun).toSeconds() >= timeout) {
        throw Refusal.because("the cluster is not healthy after " + timeout + " s: " + obstacle);
      }
      if (!obstacle.equals(reported)) {
        surroundings.err().println("evenkeel: waiting: " + obstacle);
        reported = obstacle;
      }
      Thread.sleep(POLL);
    }
  }

  private static AttributeValue parse(String status) throws Refusal {
    try {
      return JsonText.parse(status);
    } catch (TextFault fault) {
      throw Refusal.because("unexpected response from the node: " + fault.reason());
    }
  }
}
