package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.admin.ClockReport;
import dev.evenkeel.data.model.Durations;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.ClusterClient;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel clock`: shows the time by which data expires, and accepts the wall clock.
@Command(
    name = "clock",
    description = "Show the time by which data expires, or accept a clock that has jumped.")
public final class ClockCommand {
  private ClockCommand() {}

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new ClockCommand())
        .addSubcommand(new Status(context))
        .addSubcommand(new Accept(context));
  }

  static String lag(ClockReport clock) {
    return "TTL and other deletions are "
        + Durations.inWords(clock.lagSeconds())
        + " late, because "
        + (clock.jumped()
            ? "the clock jumped ahead"
            : "the clock advanced while the cluster was down")
        + ". That ends in "
        + Durations.inWords(clock.lagEndsInSeconds())
        + ", or with 'evenkeel clock accept' if "
        + clock.wallTime()
        + " is the right time";
  }

  private abstract static class Subcommand extends ClientCommand {
    @Option(names = "--json", description = "Print the result as a JSON object.")
    private boolean json;

    private final String operation;
    private final String trusted;

    /// @param trusted the text for a clock that is trusted, with `%s` for its time
    Subcommand(CommandContext context, String operation, String trusted) {
      super(context);
      this.operation = operation;
      this.trusted = trusted;
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      Fields response = ClusterClient.of(client).read(operation);
      ClockReport clock = response.as(ClockReport.class);
      if (json) {
        print(JsonText.text(response.json()));
      } else if (clock.lagSeconds() == 0) {
        print(trusted.replace("%s", clock.wallTime()));
      } else {
        print("Data expires by the trusted time, which is " + clock.trustedTime() + ".");
        print(lag(clock) + ".");
      }
      return ExitCodes.OK;
    }
  }

  @Command(name = "status", description = "Show whether deletions are late, and until when.")
  private static final class Status extends Subcommand {
    Status(CommandContext context) {
      super(context, "DescribeClock", "Data expires by the cluster's clock, which shows %s.");
    }
  }

  @Command(
      name = "accept",
      description = "Trust the cluster's clock now, instead of after a day.",
      footer = {
        "",
        "Everything that has expired by that clock is then deleted. Check it first with 'evenkeel clock status'."
      })
  private static final class Accept extends Subcommand {
    Accept(CommandContext context) {
      super(
          context,
          "AcceptClock",
          "Accepted the cluster's clock. Data that has expired by %s is now deleted.");
    }
  }
}
