package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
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
    mixinStandardHelpOptions = true,
    sortOptions = false,
    synopsisSubcommandLabel = "[repair]",
    footer = {
      "",
      "The exit status is 1 if there is a finding, or if something could not be compared. The work continues if you interrupt the command."
    })
public final class ScrubCommand extends ClientCommand {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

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
    if (showsStatus) {
      return showStatus(describe(client));
    }
    Map<String, AttributeValue> status =
        await(
            client,
            context(),
            "StartScrub",
            table == null ? Map.of() : Map.of("TableName", new AttributeValue.S(table)));
    List<AttributeValue> findings = findingsOfRequest(status);
    findings.forEach(finding -> lines(finding).forEach(this::print));
    AttributeValue run = Objects.requireNonNull(status.get("request"));
    List<AttributeValue> files = Responses.elements(Responses.members(run).get("unverifiedFiles"));
    files.forEach(reason -> print("files not verified: " + Responses.text(reason)));
    print(summary(run) + (table == null && files.isEmpty() ? "; all files are intact" : ""));
    boolean isClean =
        findings.isEmpty()
            && files.isEmpty()
            && JobLines.number(run, "different") + JobLines.number(run, "notCompared") == 0;
    return isClean ? ExitCodes.OK : ExitCodes.FAILURE;
  }

  private int showStatus(Map<String, AttributeValue> status) {
    String verified = Responses.text(status.get("verified"));
    print(
        verified.isEmpty()
            ? "not all data has been verified yet"
            : "all data has been verified since " + verified);
    AttributeValue cycle = Objects.requireNonNull(status.get("cycle"));
    if (JobLines.number(cycle, "number") > 0) {
      print(
          "cycle "
              + JobLines.number(cycle, "number")
              + ", started "
              + JobLines.text(cycle, "started")
              + ": "
              + summary(cycle));
    }
    List<AttributeValue> findings = Responses.elements(status.get("findings"));
    findings.forEach(finding -> lines(finding).forEach(this::print));
    if (findings.isEmpty()) {
      print("no findings");
    }
    return findings.stream().allMatch(ScrubCommand::isResolved) ? ExitCodes.OK : ExitCodes.FAILURE;
  }

  private static Map<String, AttributeValue> describe(DynamoClient client)
      throws ClientException, InterruptedException {
    return client.call(AdminCommand.SERVICE + "DescribeScrub", Map.of());
  }

  /// Requests a run and shows its progress until it has ended.
  ///
  /// @return the final status
  private static Map<String, AttributeValue> await(
      DynamoClient client,
      CommandContext context,
      String operation,
      Map<String, AttributeValue> request)
      throws ClientException, CommandException, InterruptedException {
    long number =
        Responses.number(client.call(AdminCommand.SERVICE + operation, request).get("request"));
    try {
      while (true) {
        Map<String, AttributeValue> status = describe(client);
        AttributeValue run = Objects.requireNonNull(status.get("request"));
        if (JobLines.number(run, "number") != number) {
          throw CommandException.failure("a later scrub request has replaced this one");
        }
        if (!isTrue(run, "running")) {
          return status;
        }
        ProgressLine.show(
            context,
            ProgressLine.bar(compared(run), JobLines.number(run, "total"))
                + compared(run)
                + " of "
                + JobLines.number(run, "total")
                + " checks");
        Thread.sleep(POLL_INTERVAL);
      }
    } finally {
      ProgressLine.show(context, "");
    }
  }

  private static long compared(AttributeValue run) {
    return JobLines.number(run, "equal")
        + JobLines.number(run, "singleCopy")
        + JobLines.number(run, "different");
  }

  private static String summary(AttributeValue run) {
    long single = JobLines.number(run, "singleCopy");
    long withArchive = JobLines.number(run, "withArchive");
    long notCompared = JobLines.number(run, "notCompared");
    long total = JobLines.number(run, "total");
    long waiting = total - compared(run) - notCompared;
    return total
        + (total == 1 ? " check: " : " checks: ")
        + JobLines.number(run, "equal")
        + " equal, "
        + (single == 0 ? "" : single + " with a single copy, ")
        + JobLines.number(run, "different")
        + " different, "
        + notCompared
        + " not compared"
        + (notCompared == 0 ? "" : " (" + JobLines.text(run, "reason") + ")")
        + (waiting == 0 ? "" : ", " + waiting + " to come")
        + (withArchive == 0 ? "" : "; " + withArchive + " included the archive");
  }

  private static List<AttributeValue> findingsOfRequest(Map<String, AttributeValue> status) {
    return Responses.elements(status.get("findings")).stream()
        .filter(finding -> isTrue(finding, "inRequest"))
        .toList();
  }

  private static boolean isTrue(AttributeValue object, String member) {
    return Responses.isTrue(Responses.members(object).get(member));
  }

  private static boolean isResolved(AttributeValue finding) {
    return JobLines.text(finding, "state").equals("resolved");
  }

  private static List<String> lines(AttributeValue finding) {
    String title =
        JobLines.text(finding, "found")
            + " "
            + JobLines.text(finding, "state")
            + ": "
            + JobLines.text(finding, "message");
    return Stream.concat(
            Stream.of(title),
            Responses.elements(Responses.members(finding).get("keys")).stream()
                .map(key -> "  " + Responses.text(key)))
        .toList();
  }

  @Command(
      name = "repair",
      description = "Resolve an open finding by choosing the copy that is right.",
      mixinStandardHelpOptions = true,
      sortOptions = false,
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
      Map<String, AttributeValue> status =
          await(
              client,
              context(),
              "RepairPartition",
              Map.of(
                  "Partition",
                  new AttributeValue.S(Long.toString(partition)),
                  "From",
                  new AttributeValue.S(from)));
      AttributeValue run = Objects.requireNonNull(status.get("request"));
      if (JobLines.number(run, "equal") == 0) {
        throw CommandException.failure(
            "the repair is not complete: " + JobLines.text(run, "reason"));
      }
      print("partition " + partition + " is repaired, and all its copies are equal");
      return ExitCodes.OK;
    }
  }
}
