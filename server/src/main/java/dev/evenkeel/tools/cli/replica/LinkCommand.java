package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel link`: delays or cuts the connection between two regions of one process.
@Command(
    name = "link",
    description =
        "Delay or cut the connection between two regions of 'start --regions', or show all connections.",
    footer = {
      "",
      "  evenkeel link us-east-1 eu-west-1 --delay 80ms",
      "  evenkeel link us-east-1 eu-west-1 --cut",
      "  evenkeel link us-east-1 eu-west-1 --restore"
    })
public final class LinkCommand extends ReplicaCommand {
  private static final Pattern DELAY =
      Pattern.compile("(\\d{1,9}) ?(ms|s)?", Pattern.CASE_INSENSITIVE);
  private static final long DELAY_MILLIS_MAX = 5_000;

  @Parameters(arity = "0..2", paramLabel = "REGION", description = "The two regions.")
  private List<String> regions = new ArrayList<>();

  @Option(
      names = "--delay",
      paramLabel = "DURATION",
      description = "Add this time to each round trip, up to 5s.")
  private @Nullable String delay;

  @Option(
      names = "--cut",
      description = "Drop all traffic between the regions. Both continue to serve clients.")
  private boolean cuts;

  @Option(names = "--restore", description = "End the cut and the delay.")
  private boolean restores;

  public LinkCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    boolean changes = delay != null || cuts || restores;
    if (regions.size() != (changes ? 2 : 0) || (restores && (cuts || delay != null))) {
      throw CommandException.usage(
          "pass two regions with --delay, --cut or --restore, or nothing to show all connections");
    }
    List<Object> members = new ArrayList<>(changes ? List.of("Regions", regions) : List.of());
    if (delay != null || restores) {
      members.addAll(List.of("DelayMillis", delay == null ? 0 : millis(delay)));
    }
    if (cuts || restores) {
      members.addAll(List.of("Cut", cuts));
    }
    printLinks(this, call(client, "SetLink", members.toArray()));
    return ExitCodes.OK;
  }

  private static long millis(String delay) throws CommandException {
    Matcher parts = DELAY.matcher(delay.strip());
    long millis =
        !parts.matches()
            ? -1
            : Long.parseLong(parts.group(1)) * ("s".equalsIgnoreCase(parts.group(2)) ? 1_000 : 1);
    if (millis < 0 || millis > DELAY_MILLIS_MAX) {
      throw CommandException.usage(
          "--delay: '" + delay + "' is not a time from 0ms to 5s, such as 80ms");
    }
    return millis;
  }

  static void printLinks(ReplicaCommand command, Map<String, AttributeValue> response) {
    List<AttributeValue> isolated = Responses.elements(response.get("isolated"));
    List<List<String>> rows = new ArrayList<>();
    for (Map<String, AttributeValue> link : Responses.objects(response.get("links"))) {
      List<AttributeValue> ends = Responses.elements(link.get("regions"));
      String state =
          ends.stream()
              .filter(isolated::contains)
              .map(each -> Responses.text(each) + " is isolated")
              .findFirst()
              .orElse(Responses.isTrue(link.get("cut")) ? "cut" : "up");
      rows.add(
          List.of(
              Responses.text(ends.getFirst()),
              Responses.text(ends.getLast()),
              Responses.number(link.get("delayMillis")) + " ms",
              state));
    }
    command.printTable(List.of("REGION", "REGION", "DELAY", "STATE"), rows);
  }
}
