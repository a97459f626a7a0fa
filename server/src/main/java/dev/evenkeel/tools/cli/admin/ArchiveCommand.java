package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandClock;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel archive`: checks, snapshots and adopts the archive, and manages its expired data.
@Command(
    name = "archive",
    description = "Verify, snapshot or adopt an archive, and manage its expired data.")
public final class ArchiveCommand {
  private static final Timing TIMING = CommandClock.pollingEvery(Duration.ofMillis(500));
  private static final String CONTINUES = "The work continues if you interrupt the command.";

  /// How long the nodes may take to notice that the alarm has been cleared.
  private static final Duration ALARM_CLEARING = Duration.ofSeconds(10);

  private ArchiveCommand() {}

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new ArchiveCommand())
        .addSubcommand(new Verify(context))
        .addSubcommand(new Snapshot(context))
        .addSubcommand(new Adopt(context))
        .addSubcommand(new ExpiredDataCommands.ListAll(context))
        .addSubcommand(new ExpiredDataCommands.Keep(context))
        .addSubcommand(new ExpiredDataCommands.Release(context))
        .addSubcommand(new ExpiredDataCommands.Prune(context))
        .addSubcommand(new DeleteTimeline(context));
  }

  /// Sends a request and waits until it is fulfilled. Prints the archive's problems in the
  /// meantime.
  ///
  /// @param progress the member of the status that holds the latest fulfilled request
  /// @param isStrict whether a warning ends the wait, which could otherwise last as long as an
  ///   outage
  private static Result await(
      DynamoClient client,
      CommandContext context,
      String operation,
      String progress,
      boolean isStrict)
      throws ClientException, InterruptedException {
    ClusterClient cluster = ClusterClient.of(client);
    Fields response = cluster.read(operation);
    long request = response.number("request");
    String cleared = Responses.text(response.members().get("clearedAlarm"));
    if (!cleared.isEmpty()) {
      context.err().println("evenkeel: cleared the earlier alarm: " + cleared);
      context.err().flush();
    }
    Set<String> reported = new HashSet<>();
    BooleanSupplier isClearingOver = TIMING.timer(ALARM_CLEARING);
    return TIMING.await(() -> {
      Fields status = cluster.read("DescribeArchive");
      List<String> warnings = new ArrayList<>(status.texts("warnings"));
      // The nodes keep reporting a cleared alarm for a few seconds, and it hides their other
      // problems meanwhile.
      boolean isClearing =
          !cleared.isEmpty()
              && !isClearingOver.getAsBoolean()
              && warnings.removeIf(each -> each.startsWith(cleared));
      warnings.stream()
          // A warning repeats with a growing duration.
          .filter(each -> reported.add(each.replaceAll("\\d+ (second|minute|hour)s? ?", "")))
          .forEach(each -> context.err().println("evenkeel: " + each));
      context.err().flush();
      boolean isDone = status.number(progress) >= request && !isClearing;
      return isDone || (isStrict && !warnings.isEmpty())
          ? Optional.of(new Result(status.members(), isDone, !warnings.isEmpty()))
          : Optional.empty();
    });
  }

  /// @param status the archive's status
  /// @param isDone whether the request has been fulfilled
  private record Result(Map<String, AttributeValue> status, boolean isDone, boolean hasWarnings) {}

  @Command(
      name = "verify",
      description = "Read every object that a restore may need, and report any damage.",
      footer = {
        "",
        "The exit status is 1 if there is a finding, or a node cannot archive. " + CONTINUES
      })
  private static final class Verify extends ClientCommand {
    @Option(
        names = "--strict",
        description = "Do not wait for the audit if the archive has a problem, such as an outage.")
    private boolean strict;

    Verify(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      Result result = await(client, context(), "VerifyArchive", "auditsUpTo", strict);
      if (!result.isDone) {
        print("the archive needs attention; the audit continues in the background");
        return ExitCodes.FAILURE;
      }
      Map<String, AttributeValue> status = result.status;
      List<AttributeValue> findings = Responses.elements(status.get("findings"));
      findings.forEach(finding -> print(Responses.text(finding)));
      print(
          "checked "
              + Responses.number(status.get("objects"))
              + " objects of timeline "
              + Responses.text(status.get("timeline"))
              + (findings.isEmpty() ? ": no new damage" : ": the archive is damaged or has gaps"));
      if (findings.isEmpty() && result.hasWarnings) {
        print(
            "the archive needs attention, and may be missing recent writes; see 'evenkeel status'");
      }
      return findings.isEmpty() && !result.hasWarnings ? ExitCodes.OK : ExitCodes.FAILURE;
    }
  }

  @Command(
      name = "snapshot",
      description = "Archive a new snapshot of every archived partition.",
      footer = {"", CONTINUES})
  private static final class Snapshot extends ClientCommand {
    Snapshot(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      await(client, context(), "SnapshotArchive", "snapshotsUpTo", false);
      print("every archived partition has a new snapshot");
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "adopt",
      description = "Move the cluster to the archive that all nodes now have as --archive.",
      footer = {
        "",
        "A copy of the previous archive keeps the backups and the recovery period. Any other archive starts a new timeline without them."
      })
  private static final class Adopt extends ClientCommand {
    Adopt(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      ClusterClient cluster = ClusterClient.of(client);
      String before = Responses.text(cluster.admin("DescribeArchive").get("timeline"));
      String timeline = Responses.text(cluster.admin("AdoptArchive").get("timeline"));
      print(
          (timeline.equals(before)
                  ? "the cluster continues timeline " + timeline + " in this archive"
                  : "the archive has no history of this cluster, so timeline "
                      + timeline
                      + " begins")
              + "; run 'evenkeel archive verify'");
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "delete-timeline",
      description = "Delete the history of a lost cluster, or another old timeline.",
      footer = {
        "",
        "Without --confirm, it only shows what would go and prints the code. The code works after ten minutes, unless a cluster has written to the timeline. Backups that this cluster lists stay. If the deletion is interrupted, repeat both steps."
      })
  private static final class DeleteTimeline extends ClientCommand {
    /// The server lists or deletes every object before it responds.
    private static final Duration TIMEOUT = Duration.ofHours(1);

    @Parameters(
        arity = "0..1",
        paramLabel = "ID",
        description = "The timeline, if the archive has several old ones. Omit it to list them.")
    private String id = "";

    @Option(
        names = "--confirm",
        paramLabel = "CODE",
        description = "Delete the objects that have this code.")
    private @Nullable String code;

    DeleteTimeline(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      Map<String, AttributeValue> request = new LinkedHashMap<>();
      request.put("Timeline", new AttributeValue.S(id));
      if (code != null) {
        request.put("Code", new AttributeValue.S(code));
      }
      Map<String, AttributeValue> response =
          new DynamoClient(client.target(), Duration.ZERO, TIMEOUT)
              .callOnce(DynamoClient.ADMIN + "DeleteTimeline", request);
      print(Responses.text(response.get("message")));
      if (code == null) {
        print(
            "\nTo delete this data, wait ten minutes, and run 'evenkeel archive delete-timeline "
                + Responses.text(response.get("timeline"))
                + " --confirm "
                + Responses.text(response.get("code"))
                + "'. You cannot undo that.");
      }
      return ExitCodes.OK;
    }
  }
}
