package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel availability`: shows the measured availability of the region or a table.
@Command(
    name = "availability",
    description = "Show the measured availability of the region or a table against its target.",
    footer = {
      "",
      "  evenkeel availability",
      "  evenkeel availability orders --since 30d",
      "",
      "A failure is a server error, a timeout or a wrong result. Throttling is not a failure.",
    })
public final class AvailabilityCommand extends ClientCommand {
  private static final int RANGES_SHOWN = 5;
  private static final Duration SINCE_MAX = Duration.ofDays(400);

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "TABLE",
      description = "Table name (default: the whole region).")
  private @Nullable String table;

  @Option(
      names = "--since",
      paramLabel = "DURATION",
      description = "Period to report, such as 1h or 30d (default: 24h).")
  private String since = "24h";

  @Option(
      names = "--json",
      description = "Print the result as a JSON object, with every five-minute window.")
  private boolean json;

  public AvailabilityCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected @Nullable String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Duration period = new SettingValue("--since", since).duration();
    if (period.compareTo(SINCE_MAX) > 0) {
      throw CommandException.usage("--since: must be at most " + SINCE_MAX.toDays() + "d");
    }
    Map<String, AttributeValue> request =
        new LinkedHashMap<>(
            JsonText.object("SinceSeconds", period.toSeconds(), "Windows", json).values());
    if (table != null) {
      request.put("TableName", new AttributeValue.S(table));
    }
    Map<String, AttributeValue> report =
        client.call(DynamoClient.ADMIN + "DescribeAvailability", request);
    if (json) {
      print(JsonText.text(AttributeValue.M.of(report)));
    } else {
      printReport(report);
    }
    return ExitCodes.OK;
  }

  private void printHeading(Map<String, AttributeValue> report) {
    print(
        (table == null ? "The region" : "Table " + text(report, "table"))
            + " from "
            + text(report, "from")
            + " to "
            + text(report, "to")
            + "; target "
            + text(report, "target")
            + "%");
    print(
        "Five-minute windows: "
            + text(report, "measuredWindows")
            + " measured, "
            + text(report, "unknownWindows")
            + " unknown (no requests were recorded)");
    if (text(report, "history").equals("off")) {
      print("Only the last minutes are known, because --availability-days is 0.");
    }
  }

  private void printReport(Map<String, AttributeValue> report) {
    printHeading(report);
    List<Map<String, AttributeValue>> series = Responses.objects(report.get("series"));
    printTable(
        "",
        List.of(
            "SOURCE",
            "ACCESS",
            "REQUESTS",
            "FAILURES",
            "AVAILABILITY",
            "WINDOW MEAN",
            "BUDGET LEFT",
            "P50",
            "P99",
            "P99.9"),
        series,
        each ->
            List.of(
                text(each, "source"),
                text(each, "access"),
                text(each, "requests"),
                text(each, "failures"),
                text(each, "availability") + "%",
                text(each, "windowMean") + "%",
                text(each, "budgetRemaining") + "%",
                latency(each, "p50"),
                latency(each, "p99"),
                latency(each, "p999")));
    printTable(
        "Errors by cause",
        List.of("SOURCE", "ACCESS", "ERRORS"),
        series.stream().filter(each -> !errors(each).isEmpty()).toList(),
        each -> List.of(text(each, "source"), text(each, "access"), errors(each)));
    printTable(
        "Worst windows",
        List.of("START", "SOURCE", "ACCESS", "REQUESTS", "FAILURES", "AVAILABILITY"),
        Responses.objects(report.get("worst")),
        each ->
            List.of(
                text(each, "start"),
                text(each, "source"),
                text(each, "access"),
                text(each, "requests"),
                text(each, "failures"),
                text(each, "availability") + "%"));
    printLatest(
        "Incomplete windows",
        List.of("START", "MISSING COUNTS OF"),
        report.get("incomplete"),
        each ->
            List.of(
                text(each, "start"),
                Responses.elements(each.get("processes")).stream()
                    .map(Responses::text)
                    .collect(Collectors.joining(", "))));
    printLatest(
        "Unknown periods",
        List.of("FROM", "TO"),
        report.get("unknown"),
        each -> List.of(text(each, "from"), text(each, "to")));
  }

  private void printLatest(
      String title,
      List<String> headings,
      @Nullable AttributeValue rows,
      Function<Map<String, AttributeValue>, List<String>> cells) {
    List<Map<String, AttributeValue>> all = Responses.objects(rows);
    int omitted = Math.max(0, all.size() - RANGES_SHOWN);
    printTable(
        omitted == 0
            ? title
            : title + " (the last " + RANGES_SHOWN + " of " + all.size() + "; --json lists all)",
        headings,
        all.subList(omitted, all.size()),
        cells);
  }

  /// Prints nothing if there are no rows.
  private void printTable(
      String title,
      List<String> headings,
      List<Map<String, AttributeValue>> rows,
      Function<Map<String, AttributeValue>, List<String>> cells) {
    if (!rows.isEmpty()) {
      print(title.isEmpty() ? "" : "\n" + title);
      TextTable lines = new TextTable(Integer.MAX_VALUE);
      lines.add(headings);
      rows.stream().map(cells).forEach(lines::add);
      lines.lines().forEach(this::print);
    }
  }

  private static String errors(Map<String, AttributeValue> series) {
    return Responses.members(series.get("errors")).entrySet().stream()
        .map(each -> Responses.number(each.getValue()) + " " + each.getKey())
        .collect(Collectors.joining(", "));
  }

  private static String latency(Map<String, AttributeValue> series, String name) {
    String millis = text(Responses.members(series.get("latencyMillis")), name);
    return millis.isEmpty() ? ">10 s" : "≤" + millis + " ms";
  }

  /// Returns a string or number as text.
  static String text(Map<String, AttributeValue> members, String name) {
    return members.get(name) instanceof AttributeValue.N(var number)
        ? Numbers.text(number)
        : Responses.text(members.get(name));
  }
}
