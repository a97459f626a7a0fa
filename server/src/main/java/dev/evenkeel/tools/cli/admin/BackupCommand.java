package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Durations;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel backup`: manages backup schedules.
@Command(name = "backup", description = "Schedule backups.")
public final class BackupCommand {
  private BackupCommand() {}

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new BackupCommand())
        .addSubcommand(new Put(context))
        .addSubcommand(new ListAll(context))
        .addSubcommand(new Pause(context))
        .addSubcommand(new Resume(context))
        .addSubcommand(new Remove(context));
  }

  private static int show(Fields response, ClientCommand command) throws ClientException {
    TextTable table = new TextTable(Integer.MAX_VALUE);
    table.add(
        List.of("SCHEDULE", "TABLES", "CRON (UTC)", "KEEP", "STATE", "ROUND", "NEXT", "PROBLEM"));
    response.list("schedules", BackupCommand::row).forEach(table::add);
    table.lines().forEach(command::print);
    return ExitCodes.OK;
  }

  /// Also prints what the schedule will do.
  private static int showChange(Fields response, ClientCommand command) throws ClientException {
    int status = show(response, command);
    long keep = response.list("schedules", each -> each.number("keepSeconds")).getFirst();
    command.print("\nEach backup expires after " + Durations.inWords(keep) + ".");
    command.print("Next runs: " + String.join(", ", response.texts("nextRuns")));
    List<List<String>> expired =
        response.list(
            "expired",
            each ->
                List.of(
                    each.text("name"), each.text("table"), each.text("created"), each.text("id")));
    if (!expired.isEmpty()) {
      TextTable table = new TextTable(Integer.MAX_VALUE);
      table.add(List.of("EXPIRED BACKUP", "TABLE", "CREATED", "ID"));
      expired.forEach(table::add);
      command.print("");
      table.lines().forEach(command::print);
      long more = response.number("expiredCount") - expired.size();
      command.print(
          (more > 0 ? "and " + more + " older ones\n" : "")
              + "These backups are deleted after a day, unless you lengthen --keep or they are kept with 'evenkeel archive keep ID'.");
    }

    return status;
  }

  private static List<String> row(Fields schedule) throws ClientException {
    List<String> tables = new ArrayList<>(schedule.texts("tables"));
    if (schedule.has("prefix")) {
      tables.add(schedule.text("prefix") + "*");
    }
    Duration keep = Duration.ofSeconds(schedule.number("keepSeconds"));
    return List.of(
        schedule.text("name"),
        String.join(",", tables),
        schedule.text("cron"),
        keep.equals(Duration.ofDays(keep.toDays()))
            ? keep.toDays() + "d"
            : keep.toString().substring("PT".length()).toLowerCase(Locale.ROOT),
        schedule.text("state"),
        Long.toString(schedule.number("round")),
        schedule.text("next"),
        schedule.text("problem"));
  }

  private abstract static class Named extends ClientCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the schedule.")
    String name = "";

    Named(CommandContext context) {
      super(context);
    }
  }

  @Command(
      name = "schedule",
      description = "Create a backup schedule, or replace its settings.",
      footer = {
        "",
        "A new schedule takes its first backups at once. Example:",
        "  evenkeel backup schedule nightly orders users --cron '0 3 * * ? *' --keep 30d"
      })
  private static final class Put extends Named {
    @Parameters(index = "1..*", paramLabel = "TABLE", description = "Tables to back up.")
    private List<String> tables = new ArrayList<>();

    @Option(
        names = "--prefix",
        paramLabel = "TEXT",
        description = "Also back up every table whose name starts with this; '' selects all.")
    private @Nullable String prefix;

    @Option(
        names = "--cron",
        required = true,
        paramLabel = "EXPRESSION",
        description =
            "When to back up, in UTC: the six fields of an AWS cron expression, or 'rate(6 hours)'.")
    private String cron = "";

    @Option(
        names = "--keep",
        required = true,
        paramLabel = "DURATION",
        description =
            "How long to keep each backup: a number with s, m (minutes), h, d, w, mo or y. A table's newest good backup never expires.")
    private String keep = "";

    @Option(names = "--yes", description = "Confirm a change that makes existing backups expire.")
    private boolean isConfirmed;

    Put(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      long seconds = new SettingValue("--keep", keep).retention().toSeconds();
      if (seconds == 0) {
        throw CommandException.usage("--keep must be more than 0, such as 30d");
      }
      List<Object> request =
          new ArrayList<>(
              List.of(
                  "Name",
                  name,
                  "Cron",
                  cron,
                  "KeepSeconds",
                  seconds,
                  "Tables",
                  new AttributeValue.L(
                      tables.stream().<AttributeValue>map(AttributeValue.S::new).toList())));
      if (prefix != null) {
        request.addAll(List.of("Prefix", prefix));
      }
      if (isConfirmed) {
        request.addAll(List.of("Confirmed", true));
      }
      return showChange(
          ClusterClient.of(client).read("PutBackupSchedule", request.toArray()), this);
    }
  }

  @Command(name = "schedules", description = "List the backup schedules and their problems.")
  private static final class ListAll extends ClientCommand {
    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    ListAll(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      Fields response = ClusterClient.of(client).read("DescribeBackupSchedules");
      if (!json) {
        return show(response, this);
      }
      print(JsonText.text(response.json()));
      return ExitCodes.OK;
    }
  }

  @Command(name = "pause", description = "Stop a schedule from creating and deleting backups.")
  private static final class Pause extends Named {
    Pause(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      return show(
          ClusterClient.of(client).read("PauseBackupSchedule", "Name", name, "Paused", true), this);
    }
  }

  @Command(name = "resume", description = "Resume a paused schedule.")
  private static final class Resume extends Named {
    Resume(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      return showChange(
          ClusterClient.of(client).read("PauseBackupSchedule", "Name", name, "Paused", false),
          this);
    }
  }

  @Command(name = "unschedule", description = "Delete a schedule, and keep its backups.")
  private static final class Remove extends Named {
    Remove(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      ClusterClient.of(client).admin("DeleteBackupSchedule", "Name", name);
      print("deleted schedule " + name + "; its backups stay until you delete them");
      return ExitCodes.OK;
    }
  }
}
