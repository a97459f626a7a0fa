package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.CommandClock;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ServerOptions;
import dev.evenkeel.tools.cli.shell.StatusClient;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel status`: shows the status of a running node and its cluster. On a terminal it prints a
/// one-screen summary. Otherwise it prints JSON, plus one line per problem on standard error.
@Command(
    name = "status",
    description = "Show the cluster's status, as a summary or as JSON.",
    footer = {
      "",
      "If the output is not a terminal, it is JSON unless you pass --text:",
      "  watch evenkeel status --text",
      "",
      "The exit status is 1 if the cluster is not healthy, or has any problem.",
      "With --wait, it is 0 once the replicas are healthy. In JSON, that state is 'sound'.",
    })
public final class StatusCommand implements Callable<Integer> {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Timing TIMING = CommandClock.pollingEvery(Duration.ofMillis(500));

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

  @Option(
      names = "--strict",
      description =
          "Also exit with status 1 if a disaster could lose whole tables, or a scheduled table has no good backup. With --wait, wait until neither these nor any other problem remains.")
  private boolean strict;

  public StatusCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws CommandException, InterruptedException {
    if (timeout != null && (!waits || timeout < 0)) {
      throw CommandException.usage("--timeout requires --wait and must not be negative");
    }
    StatusClient node = server.statusClient(context.variables());
    try {
      String status = waits ? awaitHealthy(node) : node.get("/status", TIMEOUT);
      show(status);
      StatusReport report = parse(status);
      Optional<String> objection = objection(report);
      if (objection.isPresent()) {
        throw CommandException.failure("--strict: " + objection.get());
      }
      return waits || firstProblem(report).isEmpty() ? ExitCodes.OK : ExitCodes.FAILURE;
    } catch (ClientException e) {
      throw CommandException.failure(e.reason());
    }
  }

  private void show(String status) throws CommandException {
    if (text || (context.isOutTerminal() && !json)) {
      StatusScreen.lines(parse(status)).forEach(context.out()::println);
      context.out().flush();
    } else {
      context.out().print(status);
      context.out().flush();
      StatusReport report = parse(status);
      report.problems().forEach(problem -> context.err().println("evenkeel: " + problem));
      StatusScreen.settingWarnings(report)
          .forEach(each -> context.err().println("evenkeel: " + each));
      if (report.archive().equals(StatusReport.Archive.NONE)) {
        context.err().println("evenkeel: " + StatusScreen.NO_ARCHIVE);
      }
    }
  }

  /// Returns the first reason for which `--strict` fails.
  private Optional<String> objection(StatusReport status) {
    return strict
        ? firstProblem(status).or(() -> new DisasterSummary(status).objection())
        : Optional.empty();
  }

  private static Optional<String> firstProblem(StatusReport status) {
    return status.problems().stream()
        .findFirst()
        .or(() ->
            status.isHealthy()
                ? Optional.empty()
                : Optional.of("the cluster is " + status.state()));
  }

  /// Polls until the cluster is healthy. A node that does not respond yet is retried, so that a
  /// script can call this right after starting it.
  private String awaitHealthy(StatusClient node)
      throws ClientException, CommandException, InterruptedException {
    BooleanSupplier isLate =
        timeout == null ? () -> false : TIMING.timer(Duration.ofSeconds(timeout));
    AtomicReference<String> reported = new AtomicReference<>("");
    return TIMING.await(() -> {
      String obstacle;
      try {
        String status = node.get("/status", TIMEOUT);
        StatusReport report = parse(status);
        Optional<String> objection = report.isHealthy() ? objection(report) : firstProblem(report);
        if (objection.isEmpty()) {
          return Optional.of(status);
        }
        obstacle = objection.get();
      } catch (CommandException error) {
        if (error.exitCode() == ExitCodes.USAGE) {
          throw error;
        }
        obstacle = String.valueOf(error.getMessage());
      }
      if (isLate.getAsBoolean()) {
        throw CommandException.failure(
            "the cluster is not healthy after " + timeout + " s: " + obstacle);
      }
      if (!obstacle.equals(reported.getAndSet(obstacle))) {
        context.err().println("evenkeel: waiting: " + obstacle);
      }
      return Optional.empty();
    });
  }

  private static StatusReport parse(String status) throws CommandException {
    try {
      return JsonRecords.read(StatusReport.class, status);
    } catch (SyntaxException error) {
      throw CommandException.failure(
          "unexpected response from the node: "
              + error.reason()
              + "; check that it runs this version of Evenkeel");
    }
  }
}
