package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.admin.ScrubReport;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandClock;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel scrub`: verifies the stored data now, shows the findings, and resolves those that need
/// a decision.
@Command(
    name = "scrub",
    description = "Verify the stored data now, and repair what is wrong.",
    synopsisSubcommandLabel = "[repair]",
    footer = {
      "",
      "The exit status is 1 if there is a finding, or if something could not be compared. The work continues if you interrupt the command."
    })
public final class ScrubCommand extends ClientCommand {
  private static final Timing TIMING = CommandClock.pollingEvery(Duration.ofMillis(250));

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "TABLE",
      description = "Verify only this table and its indexes (default: all tables and all files).")
  private @Nullable String table;

  @Option(
      names = "--status",
      description = "Show the scheduled cycle and all findings, without starting anything.")
  private boolean showsStatus;

  private ScrubCommand(CommandContext context) {
    super(context);
  }

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new ScrubCommand(context)).addSubcommand(new Repair(context));
  }

  @Override
  protected @Nullable String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    if (showsStatus && table != null) {
      throw CommandException.usage("--status shows all tables; omit the table name");
    }
    ClusterClient cluster = ClusterClient.of(client);
    if (showsStatus) {
      return showStatus(cluster.describeScrub());
    }
    ScrubReport status = await(cluster, context(), cluster.startScrub(table));
    List<ScrubReport.Finding> findings =
        status.findings().stream().filter(ScrubReport.Finding::isInRequest).toList();
    findings.forEach(this::printFinding);
    ScrubReport.Run run = status.request();
    List<String> files = status.unverifiedFiles();
    files.forEach(reason -> print("files not verified: " + reason));
    print(summary(run) + (table == null && files.isEmpty() ? "; all files are intact" : ""));
    boolean isClean = findings.isEmpty() && status.isConclusive() && run.different() == 0;
    return isClean ? ExitCodes.OK : ExitCodes.FAILURE;
  }

  private int showStatus(ScrubReport status) {
    String verified = status.verified();
    print(
        verified.isEmpty()
            ? "not all data has been verified yet"
            : "all data has been verified since " + verified);
    ScrubReport.Run cycle = status.cycle();
    if (cycle.number() > 0) {
      print("cycle " + cycle.number() + ", started " + cycle.started() + ": " + summary(cycle));
    }
    List<ScrubReport.Finding> findings = status.findings();
    findings.forEach(this::printFinding);
    if (findings.isEmpty()) {
      print("no findings");
    }
    return findings.stream().allMatch(ScrubReport.Finding::isResolved)
        ? ExitCodes.OK
        : ExitCodes.FAILURE;
  }

  /// Shows the progress of a requested run until it has ended, and returns the final status.
  private static ScrubReport await(ClusterClient cluster, CommandContext context, long number)
      throws ClientException, CommandException, InterruptedException {
    try {
      return TIMING.await(() -> {
        ScrubReport status = cluster.describeScrub();
        ScrubReport.Run run = status.request();
        if (run.number() != number) {
          throw CommandException.failure("a later scrub request has replaced this one");
        }
        if (!run.running()) {
          return Optional.of(status);
        }
        ProgressLine.show(
            context,
            ProgressLine.bar(run.compared(), run.total())
                + run.compared()
                + " of "
                + run.total()
                + " checks");
        return Optional.empty();
      });
    } finally {
      ProgressLine.show(context, "");
    }
  }

  private static String summary(ScrubReport.Run run) {
    long single = run.singleCopy();
    long withArchive = run.withArchive();
    long notCompared = run.notCompared();
    long total = run.total();
    long waiting = total - run.compared() - notCompared;
    return total
        + (total == 1 ? " check: " : " checks: ")
        + run.equal()
        + " equal, "
        + (single == 0 ? "" : single + " with a single copy, ")
        + run.different()
        + " different, "
        + notCompared
        + " not compared"
        + (notCompared == 0 ? "" : " (" + run.reason() + ")")
        + (waiting == 0 ? "" : ", " + waiting + " to come")
        + (withArchive == 0 ? "" : "; " + withArchive + " included the archive");
  }

  private void printFinding(ScrubReport.Finding finding) {
    print(finding.found() + " " + finding.state() + ": " + finding.message());
    Objects.requireNonNullElse(finding.keys(), List.<String>of()).forEach(key -> print("  " + key));
  }

  @Command(
      name = "repair",
      description = "Resolve an open finding by choosing the copy that is right.",
      footer = {"", "All other copies of the partition are overwritten."})
  private static final class Repair extends ClientCommand {
    @Parameters(
        index = "0",
        paramLabel = "PARTITION",
        description = "The partition that the finding names.")
    private long partition;

    @Option(
        names = "--from",
        required = true,
        paramLabel = "SOURCE",
        description = "The number of the node with the right replica, or 'archive'.")
    private String from = "";

    Repair(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      ClusterClient cluster = ClusterClient.of(client);
      long number =
          cluster
              .read("RepairPartition", "Partition", Long.toString(partition), "From", from)
              .number("request");
      ScrubReport.Run run = await(cluster, context(), number).request();
      if (run.different() > 0) {
        throw CommandException.failure(
            "the copies have changed since the finding, so nothing was repaired; run"
                + " 'evenkeel scrub --status', and choose again");
      }
      if (run.equal() == 0) {
        throw CommandException.failure("the repair is not complete: " + run.reason());
      }
      print("partition " + partition + " is repaired, and all its copies are equal");
      return ExitCodes.OK;
    }
  }
}
