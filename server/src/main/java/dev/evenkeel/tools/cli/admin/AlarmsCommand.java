package dev.evenkeel.tools.cli.admin;

import static dev.evenkeel.tools.cli.admin.AvailabilityCommand.text;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.Alarms;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel alarms`: lists and silences alarms.
@Command(
    name = "alarms",
    description = "List the firing alarms, silence them, or test their delivery.",
    synopsisSubcommandLabel = "[COMMAND]",
    footer = {
      "",
      "Exits with status 1 if an alarm is firing and not silenced, or if no node evaluates alarms."
    })
public final class AlarmsCommand extends ClientCommand {
  @Option(names = "--all", description = "Also list resolved alarms.")
  private boolean all;

  @Option(names = "--json", description = "Print all alarms and silences as a JSON object.")
  private boolean json;

  private AlarmsCommand(CommandContext context) {
    super(context);
  }

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new AlarmsCommand(context))
        .addSubcommand(new Silence(context))
        .addSubcommand(new TestAlarmsCommand(context));
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    Alarms alarms = ClusterClient.of(client).listAlarms();
    List<Alarms.Alarm> firing = alarms.firing();
    if (json) {
      print(JsonText.text(alarms.response().json()));
    } else {
      print(
          !alarms.isEvaluated()
              ? "No node is evaluating alarms, so this list may be outdated. One takes over within 30 seconds."
              : firing.isEmpty()
                  ? "No alarms are firing."
                  : firing.size()
                      + (firing.size() == 1 ? " alarm is firing." : " alarms are firing."));
      firing.stream()
          .sorted(Comparator.comparing(Alarms.Alarm::severity))
          .forEach(this::printAlarm);
      alarms.all().stream().filter(each -> all && !each.isFiring()).forEach(this::printAlarm);
      for (Alarms.Silence silence : alarms.silences()) {
        String reason = silence.reason();
        print(
            "\n"
                + silence.alarm()
                + " is silenced until "
                + silence.until()
                + (reason.isEmpty() ? "" : ": " + reason));
      }
    }
    return alarms.isEvaluated() && firing.stream().allMatch(Alarms.Alarm::isSilenced)
        ? ExitCodes.OK
        : ExitCodes.FAILURE;
  }

  private void printAlarm(Alarms.Alarm alarm) {
    print("\n" + alarm.id() + " (" + alarm.severity() + (alarm.isSilenced() ? ", silenced)" : ")"));
    for (String field :
        List.of("since", "resolved", "summary", "cause", "mitigation", "inhibitor", "runbook")) {
      if (!alarm.detail(field).isEmpty()) {
        print(String.format(Locale.ROOT, "  %-11s %s", field, alarm.detail(field)));
      }
    }
  }

  @Command(
      name = "silence",
      description = "Stop delivering an alarm for a while.",
      footer = {
        "",
        "  evenkeel alarms silence UnderReplicated --for 4h --reason 'replacing node 2'",
        "  evenkeel alarms silence ErrorBudgetBurn/table/orders --for 0",
      })
  private static final class Silence extends ClientCommand {
    private static final Duration DURATION_MAX = Duration.ofDays(30);

    @Parameters(
        index = "0",
        paramLabel = "ALARM",
        description = "An alarm's ID, or its name for all subjects.")
    private String alarm = "";

    @Option(
        names = "--for",
        paramLabel = "DURATION",
        required = true,
        description = "How long, such as 30m or 2d; 0 ends the silence.")
    private String duration = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "A note for other operators.")
    private String reason = "";

    Silence(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      Duration length = new SettingValue("--for", duration).duration();
      if (length.compareTo(DURATION_MAX) > 0) {
        throw CommandException.usage("--for: must be at most " + DURATION_MAX.toDays() + "d");
      }
      Map<String, AttributeValue> result =
          client.call(
              DynamoClient.ADMIN + "SilenceAlarm",
              JsonText.object("Alarm", alarm, "Seconds", length.toSeconds(), "Reason", reason)
                  .values());
      print(
          length.isZero()
              ? alarm + " is no longer silenced"
              : alarm + " is silenced until " + text(result, "until"));
      return ExitCodes.OK;
    }
  }
}
