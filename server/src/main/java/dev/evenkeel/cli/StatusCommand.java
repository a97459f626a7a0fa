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

/// `evenkeel status`: what a node that runs says of itself and its region. People get one screen,
/// programs the JSON, and on standard error a line for each thing that is wrong.
@Command(
    name = "status",
    description = "Shows how the region is, as a running node says: on a screen, or as JSON.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "Where the output goes to a program or a file it is JSON, unless --text asks for the screen:",
      "  watch evenkeel status --text",
      "",
      "With --wait, the exit status is 0 only if the region is sound.",
    })
final class StatusCommand implements Callable<Integer> {
  static final String HEALTHY = "sound";

  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final Duration POLL = Duration.ofMillis(500);

  /// The sentences at the end of the JSON; none has a quotation mark before a comma.
  private static final Pattern PROBLEMS = Pattern.compile("\"problems\":\\[\"(.+)\"]}\\s*$");

  private final Surroundings surroundings;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "The node's endpoint (default: " + RunningNode.DEFAULT + ").")
  private String endpoint = RunningNode.DEFAULT;

  @Option(names = "--json", description = "All that the node says, also in a terminal.")
  private boolean json;

  @Option(names = "--text", description = "The screen for people, also for a program or a file.")
  private boolean text;

  @Option(names = "--wait", description = "Wait until the region is sound, then show its status.")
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
      throw Refusal.misuse("--timeout needs --wait and a number of seconds that is not negative");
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

  /// Polls until the region is healthy. A node that does not respond yet is retried, so that a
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
                  + " runs an earlier release that cannot check the whole region; pass the"
                  + " --endpoint of an upgraded process";
        } else if (state.equals(HEALTHY)) {
          return status;
        } else {
          obstacle =
              Answers.elements(members.get("problems")).stream()
                  .map(Answers::text)
                  .findFirst()
                  .orElse("the region is " + state);
        }
      } catch (Refusal refusal) {
        if (refusal.exitCode() == ExitCodes.MISUSE) {
          throw refusal;
        }
        obstacle = String.valueOf(refusal.getMessage());
      }
      if (timeout != null && Duration.ofNanos(System.nanoTime() - begun).toSeconds() >= timeout) {
        throw Refusal.because("the region is not sound after " + timeout + " s: " + obstacle);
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
      throw Refusal.because("the node answers with something else: " + fault.reason());
    }
  }
}
