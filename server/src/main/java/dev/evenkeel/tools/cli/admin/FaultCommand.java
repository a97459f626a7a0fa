package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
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

/// `evenkeel fault`: adds, lists and clears the faults of a test server.
@Command(
    name = "fault",
    description = "Make a test server fail on request, or list or clear its faults.",
    footer = {
      "",
      "Kinds:",
      "  error              Return InternalServerError, and change nothing.",
      "  error-after-write  Apply the write, then return InternalServerError.",
      "  latency            Delay the request by --millis.",
      "  throttle           Throttle the request.",
      "  unprocessed        Leave every second item of a batch unprocessed.",
      "  conflict           Report a conflict with a transaction.",
      "  stale-read         Eventually consistent reads see the data as it is now.",
      "  index-lag          Global indexes stay as they are now.",
      "  short-page         End each page after one item, with a key to continue.",
      "  slow-create         New tables stay CREATING.",
      "  no-expiry          Expired items stay visible.",
      "  failed-statement   Throttle every second statement of a batch.",
      "  reorder            Reverse the items of BatchGetItem.",
      "  empty-page         GetRecords returns no records, although there are some.",
      "  redelivery         Triggers deliver each batch twice.",
      "  crash              Return an error that SDKs do not retry.",
      "  crash-after-write  Apply the write, then return that error.",
      "",
      "  evenkeel fault error --table orders --operation PutItem --count 2",
      "  evenkeel fault latency --millis 300 --fraction 0.1",
      "  evenkeel fault clear",
      "",
      "The server must run with --in-memory or --test-controls."
    })
public final class FaultCommand extends ClientCommand {
  private static final List<String> COLUMNS =
      List.of("kind", "table", "operation", "count", "fraction", "millis", "struck");

  @Parameters(
      arity = "0..1",
      paramLabel = "KIND",
      description = "The fault to add, 'list' (the default) or 'clear'.")
  private String kind = "list";

  @Option(names = "--table", paramLabel = "NAME", description = "Only this table.")
  private @Nullable String table;

  @Option(
      names = "--operation",
      paramLabel = "NAME",
      description = "Only this operation (default: all that read or write items).")
  private @Nullable String operation;

  @Option(names = "--count", paramLabel = "N", description = "End after striking N requests.")
  private @Nullable Integer count;

  @Option(
      names = "--fraction",
      paramLabel = "X",
      description = "Strike an evenly spaced share of the requests, such as 0.25.")
  private @Nullable String fraction;

  @Option(
      names = "--millis",
      paramLabel = "N",
      description = "The delay of latency and slow-create. Other faults end after this time.")
  private @Nullable Integer millis;

  @Option(names = "--keep", description = "Outlast a reset.")
  private boolean isKept;

  @Option(names = "--ended", description = "List the latest faults that have ended.")
  private boolean listsEnded;

  public FaultCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Map<String, AttributeValue> response = call(client);
    ResetCommand.printWarnings(response, context());
    List<Map<String, AttributeValue>> faults =
        Responses.objects(response.get(listsEnded ? "ended" : "faults"));
    if (faults.isEmpty()) {
      print("no faults");
      return ExitCodes.OK;
    }
    TextTable rows = new TextTable();
    rows.add(COLUMNS.stream().map(each -> each.toUpperCase(Locale.ROOT)).toList());
    faults.forEach(fault -> rows.add(COLUMNS.stream().map(each -> text(fault.get(each))).toList()));
    rows.lines().forEach(this::print);
    return ExitCodes.OK;
  }

  private Map<String, AttributeValue> call(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    Map<String, AttributeValue> request = options();
    if (FaultKind.labels().contains(kind)) {
      request.put("Kind", new S(kind));
      return client.callOnce(DynamoClient.ADMIN + "AddFault", request);
    }
    if (!kind.equals("list") && !kind.equals("clear")) {
      throw CommandException.usage(
          "unknown fault '" + kind + "'; use one of " + String.join(", ", FaultKind.labels()));
    }
    if (!request.isEmpty()) {
      throw CommandException.usage(
          "these options apply only when you add a fault (see evenkeel fault --help)");
    }
    return client.call(
        DynamoClient.ADMIN + (kind.equals("list") ? "ListFaults" : "ClearFaults"), request);
  }

  private Map<String, AttributeValue> options() throws CommandException {
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    Stream.ofNullable(table).forEach(each -> request.put("TableName", new S(each)));
    Stream.ofNullable(operation).forEach(each -> request.put("Operation", new S(each)));
    Stream.ofNullable(count).forEach(each -> request.put("Count", N.of(each)));
    Stream.ofNullable(millis).forEach(each -> request.put("Millis", N.of(each)));
    if (isKept) {
      request.put("Keep", new AttributeValue.Bool(true));
    }
    if (fraction != null) {
      @Nullable N share = DynamoJson.number(fraction);
      if (share == null) {
        throw CommandException.usage("--fraction: '" + fraction + "' is not a number such as 0.25");
      }
      request.put("Fraction", share);
    }
    return request;
  }

  private static String text(@Nullable AttributeValue value) {
    return value == null ? "-" : value instanceof S(var text) ? text : JsonText.text(value);
  }
}
