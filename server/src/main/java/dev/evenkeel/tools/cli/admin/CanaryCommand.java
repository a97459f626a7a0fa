package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.admin.CanaryPlan;
import dev.evenkeel.data.admin.CanaryResults;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.PathCounts;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.tools.canary.Canary;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.HttpTransport;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.push.OutageAlarm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel canary`: probes a cluster as an ordinary client, or shows the results of all canaries.
@Command(
    name = "canary",
    description = "Probe every endpoint of a cluster as an ordinary client, until stopped.",
    synopsisSubcommandLabel = "[COMMAND]",
    footer = {
      "",
      "  evenkeel canary --zone a --endpoint https://db.example.com",
      "  evenkeel canary status",
      "",
      "The canary finds the endpoints of all nodes and routers, and reports to the cluster.",
      "If no endpoint is usable, it raises an alarm itself.",
    })
public final class CanaryCommand extends ObserverCommand {
  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "A name that stays the same across restarts (default: client, or client-ZONE).")
  private @Nullable String name;

  @Mixin private ReceiverOptions receivers = new ReceiverOptions();

  /// The last result of each endpoint.
  private final Map<String, String> errors = new HashMap<>();

  private CanaryCommand(CommandContext context) {
    super(context);
  }

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new CanaryCommand(context)).addSubcommand(new Status(context));
  }

  @Override
  protected int run(DynamoClient client) throws CommandException, InterruptedException {
    String own =
        name("--name", name != null ? name : zone().isEmpty() ? "client" : "client-" + zone());
    List<Transport.Endpoint> endpoints = endpoints(client);
    String region = client.target().region();
    receivers.takeSecretsFrom(context().variables());
    OutageAlarm alarm =
        new OutageAlarm(receivers.webhook(region), receivers.alertmanagers(region), this::log);
    Canary canary =
        new Canary(
            new Canary.Setup(
                own,
                zone(),
                UUID.randomUUID().toString(),
                () -> endpoints,
                HttpTransport.like(client.target()),
                new JvmClock(),
                Thread::startVirtualThread));
    log("canary " + own + " has started; it prints a line whenever a result changes");
    return repeat(
        () -> {
          Canary.Round round = canary.run();
          round.errors().forEach(this::onResult);
          @Nullable ClientException failure = round.reportFailure();
          onReport(failure);
          alarm.update(failure == null ? null : outage(own, failure), System.currentTimeMillis());
        },
        canary::stop);
  }

  private static Symptom outage(String canary, ClientException failure) {
    return new Symptom(
        AlarmKind.REGION_UNAVAILABLE,
        "canary " + canary,
        "canary " + canary + " cannot use any endpoint: " + failure.reason(),
        "the cluster is down, or this canary is cut off from it");
  }

  private void onResult(String endpoint, String error) {
    if (!error.equals(errors.put(endpoint, error))) {
      log(endpoint + ": " + (error.isEmpty() ? "ok" : error));
    }
  }

  private static final class JvmClock implements Clock {
    @Override
    public long monotonicNanos() {
      return System.nanoTime();
    }

    @Override
    public long wallMicros() {
      return TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
    }
  }

  @Command(
      name = "status",
      description =
          "Show the last 30 seconds of every canary and reporting application, by endpoint.",
      footer = {
        "",
        "Exits with status 1 if any probe or attempt has failed, or if a canary has no recent result."
      })
  private static final class Status extends ClientCommand {
    @Option(names = "--json", description = "Print the result as a JSON object.")
    private boolean json;

    Status(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      Fields response = ClusterClient.of(client).read("DescribeCanaries");
      CanaryPlan plan = response.as(CanaryPlan.class);
      CanaryResults results = response.as(CanaryResults.class);
      List<CanaryResults.Path> paths = results.paths();
      List<CanaryResults.Canary> silent =
          results.canaries().stream()
              .filter(
                  canary -> paths.stream().noneMatch(path -> path.canary().equals(canary.name())))
              .toList();

      if (json) {
        print(JsonText.text(response.json()));
      } else {
        if (!paths.isEmpty()) {
          matrix(paths, plan.endpoints()).lines().forEach(this::print);
        }
        silent.forEach(each ->
            print(
                "Canary "
                    + each.name()
                    + " has no recent result; it last reported at "
                    + each.reported()
                    + "."));
        if (results.canaries().isEmpty()) {
          print("No canary has reported. Start one with 'evenkeel canary'.");
        } else if (plan.problem() != null) {
          print("Nothing is probed yet: " + plan.problem() + ".");
        }
      }

      boolean isHealthy =
          !results.canaries().isEmpty()
              && silent.isEmpty()
              && paths.stream().allMatch(path -> path.failures() == 0);
      return isHealthy ? ExitCodes.OK : ExitCodes.FAILURE;
    }

    /// Returns a row for each endpoint, and a column for each sender.
    private static TextTable matrix(
        List<CanaryResults.Path> paths, List<CanaryPlan.Endpoint> endpoints) {
      SortedSet<String> senders = new TreeSet<>(paths.stream().map(Status::sender).toList());
      SortedMap<String, Map<String, String>> cells = new TreeMap<>();
      endpoints.forEach(each -> cells.put(each.url(), new HashMap<>()));
      for (CanaryResults.Path path : paths) {
        cells
            .computeIfAbsent(path.endpoint(), _ -> new HashMap<>())
            .put(
                sender(path),
                path.failures() == 0
                    ? "ok, " + path.meanMillis().toPlainString() + " ms"
                    : path.failures() + "/" + path.requests() + " " + path.cause());
      }

      TextTable table = new TextTable(200);
      table.add(Stream.concat(Stream.of("ENDPOINT"), senders.stream()).toList());
      cells.forEach((endpoint, row) ->
          table.add(
              Stream.concat(
                      Stream.of(endpoint),
                      senders.stream().map(each -> row.getOrDefault(each, "-")))
                  .toList()));
      return table;
    }

    private static String sender(CanaryResults.Path path) {
      return new PathCounts.Key(path.canary(), path.zone(), "", 0).sender();
    }
  }
}
