package dev.evenkeel.tools.cli.admin;

import static dev.evenkeel.tools.client.Responses.number;
import static dev.evenkeel.tools.client.Responses.objects;
import static dev.evenkeel.tools.client.Responses.text;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel slow`: explains recent slow and failed requests.
@Command(
    name = "slow",
    description = "Show recent slow, failed and throttled requests, and their causes.",
    footer = {
      "",
      "  evenkeel slow",
      "  evenkeel slow --table orders --since 1h",
      "  evenkeel slow 6KQ0V1H3N8TA",
      "",
      "Exits with status 4 if no process has the request ID.",
    })
public final class SlowCommand extends ClientCommand {
  private static final int ID_CHARS = 12;
  private static final int CELL_CHARS_MAX = 400;
  private static final int BAR_CHARS = 30;
  private static final int LIMIT_MAX = 500;

  @Parameters(
      arity = "0..1",
      paramLabel = "REQUEST_ID",
      description =
          "Show the stages of the request with this request ID or trace ID. Its start is enough.")
  private String id = "";

  @Option(names = "--table", paramLabel = "TABLE", description = "Show only this table.")
  private String tableName = "";

  @Option(
      names = "--since",
      paramLabel = "DURATION",
      description = "How far to look back (default: 15m, or unlimited with an ID).")
  private String since = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "List the newest N requests, at most 500 (default: 20).")
  private int limit = 20;

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  public SlowCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Map<String, AttributeValue> found =
        client.call(DynamoClient.ADMIN + "DescribeSlowRequests", request());
    List<Map<String, AttributeValue>> requests = objects(found.get("requests"));
    String threshold = number(found.get("thresholdMillis")) + " ms";
    if (json) {
      print(JsonText.text(new AttributeValue.M(new LinkedHashMap<>(found))));
    } else if (!id.isEmpty()) {
      requests.forEach(this::printDetails);
    } else if (requests.isEmpty()) {
      print(
          "No request"
              + (tableName.isEmpty() ? "" : " to a table named " + tableName)
              + " failed, was throttled or took "
              + threshold
              + " in the last "
              + since
              + ".");
    } else {
      printCauses(objects(found.get("causes")));
      printList(requests);
    }
    for (AttributeValue node : Responses.elements(found.get("missing"))) {
      context()
          .err()
          .println(
              "evenkeel: the requests that node "
                  + number(node)
                  + " received are missing: it is unreachable");
    }
    if (requests.isEmpty() && !id.isEmpty()) {
      throw CommandException.withExitCode(
          ExitCodes.NOT_FOUND,
          "no reachable process has request "
              + id
              + ": it may have taken less than "
              + threshold
              + " on the server, have failed with a client error, or be too old; check the ID,"
              + " and search the logs for it");
    }
    return ExitCodes.OK;
  }

  private Map<String, AttributeValue> request() throws CommandException {
    if (limit < 1 || limit > LIMIT_MAX) {
      throw CommandException.usage("--limit: must be from 1 to " + LIMIT_MAX);
    }
    // X-Ray writes a trace ID with a version and hyphens.
    String plainId = id.strip().replaceFirst("^1-(\\p{XDigit}{8})-", "$1");
    Map<String, AttributeValue> request =
        new LinkedHashMap<>(
            JsonText.object("RequestId", plainId, "TableName", tableName, "Limit", (long) limit)
                .values());
    request.values().removeIf(new AttributeValue.S("")::equals);
    since = since.isEmpty() && id.isEmpty() ? "15m" : since;
    if (!since.isEmpty()) {
      long seconds = new SettingValue("--since", since).duration().toSeconds();
      request.putAll(JsonText.object("SinceSeconds", Math.max(1, seconds)).values());
    }
    return request;
  }

  private void printCauses(List<Map<String, AttributeValue>> causes) {
    TextTable rows = new TextTable(CELL_CHARS_MAX);
    rows.add(List.of("REQUESTS", "LONGEST", "CAUSE", "EXPLANATION"));
    causes.forEach(each ->
        rows.add(
            List.of(
                cell(each, "requests"),
                time(each.get("longestMicros")),
                cell(each, "cause"),
                cell(each, "message"))));
    rows.lines().forEach(this::print);
    print("");
  }

  private void printList(List<Map<String, AttributeValue>> requests) {
    TextTable rows = new TextTable();
    rows.add(
        List.of("FINISHED", "REQUEST", "OPERATION", "TABLE", "TOOK", "RESULT", "CAUSE", "NODE"));
    for (Map<String, AttributeValue> each : requests) {
      String whole = cell(each, "requestId");
      rows.add(
          List.of(
              cell(each, "finished").replaceFirst("\\.\\d+", ""),
              whole.substring(0, Math.min(ID_CHARS, whole.length())),
              cell(each, "operation"),
              cell(each, "table"),
              time(each.get("micros")),
              cell(each, "kind"),
              cell(each, "cause"),
              cell(each, "node")));
    }
    rows.lines().forEach(this::print);
  }

  private void printDetails(Map<String, AttributeValue> request) {
    print(
        cell(request, "operation")
            + " took "
            + time(request.get("micros"))
            + ": "
            + cell(request, "message"));
    TextTable facts = new TextTable(CELL_CHARS_MAX);
    Stream.of(
            "requestId",
            "traceId",
            "finished",
            "table",
            "partition",
            "status",
            "error",
            "reason",
            "cause",
            "router",
            "replica",
            "acceptor",
            "scanned",
            "skipped",
            "returned")
        .filter(request::containsKey)
        .forEach(name -> facts.add(List.of("", name.replace("Id", " ID"), cell(request, name))));
    TextTable stages = new TextTable();
    stages.add(List.of("", "STAGE", "TIME"));
    for (Map<String, AttributeValue> stage : objects(request.get("stages"))) {
      long bar =
          BAR_CHARS * number(stage.get("micros")) / Math.max(1, number(request.get("micros")));
      stages.add(
          List.of("", cell(stage, "stage"), time(stage.get("micros")), "#".repeat((int) bar)));
    }
    for (TextTable part : List.of(facts, stages)) {
      part.lines().forEach(this::print);
      print("");
    }
  }

  private static String cell(Map<String, AttributeValue> object, String name) {
    @Nullable AttributeValue value = object.get(name);
    return value instanceof AttributeValue.N ? Long.toString(number(value)) : text(value);
  }

  private static String time(@Nullable AttributeValue micros) {
    return String.format(Locale.ROOT, "%.1f ms", number(micros) / 1e3);
  }
}
