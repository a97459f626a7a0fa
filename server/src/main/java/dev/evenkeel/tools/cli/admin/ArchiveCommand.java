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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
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
  /// @return the archive's status
  private static Map<String, AttributeValue> await(
      DynamoClient client, CommandContext context, String operation, String progress)
      throws ClientException, InterruptedException {
    ClusterClient cluster = ClusterClient.of(client);
    Fields response = cluster.read(operation);
    long request = response.number("request");
    String cleared = Responses.text(response.members().get("clearedAlarm"));
    if (!cleared.isEmpty()) {
      context.err().println("evenkeel: cleared the earlier alarm: " + cleared);
      context.err().flush();
    }
    AtomicReference<String> reported = new AtomicReference<>("");
    return TIMING.await(() -> {
      Map<String, AttributeValue> status = cluster.admin("DescribeArchive");
      if (Responses.number(status.get(progress)) >= request) {
        return Optional.of(status);
      }
      String problem = Responses.text(status.get("problem"));
      // The nodes keep reporting a cleared alarm for a few seconds.
      boolean isCleared = !cleared.isEmpty() && problem.startsWith(cleared);
      if (!problem.equals(reported.getAndSet(problem)) && !problem.isEmpty() && !isCleared) {
        context.err().println("evenkeel: " + problem);
        context.err().flush();
      }
      return Optional.empty();
    });
  }

  @Command(
      name = "verify",
      description = "Read every object that a restore may need, and report any damage.",
      footer = {"", "The exit status is 1 if there is a finding. " + CONTINUES})
  private static final class Verify extends ClientCommand {
    Verify(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      Map<String, AttributeValue> status = await(client, context(), "VerifyArchive", "auditsUpTo");
      List<AttributeValue> findings = Responses.elements(status.get("findings"));
      findings.forEach(finding -> print(Responses.text(finding)));
      print(
          "checked "
              + Responses.number(status.get("objects"))
              + " objects of timeline "
              + Responses.text(status.get("timeline"))
              + (findings.isEmpty() ? ": no new damage" : ": the archive is damaged or has gaps"));
      return findings.isEmpty() ? ExitCodes.OK : ExitCodes.FAILURE;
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
      await(client, context(), "SnapshotArchive", "snapshotsUpTo");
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
        "Without --confirm, it only shows what would go and prints the code. Backups that this cluster lists stay. If the deletion is interrupted, repeat both steps."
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
            "\nTo delete this data, run 'evenkeel archive delete-timeline "
                + Responses.text(response.get("timeline"))
                + " --confirm "
                + Responses.text(response.get("code"))
                + "'. You cannot undo that.");
      }
      return ExitCodes.OK;
    }
  }
}
