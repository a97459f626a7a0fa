package dev.evenkeel.tools.cli.gameday;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.HttpTransport;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.gameday.Fault;
import dev.evenkeel.tools.gameday.GameDay;
import dev.evenkeel.tools.gameday.Result;
import dev.evenkeel.tools.gameday.Scenario;
import dev.evenkeel.tools.gameday.Site;
import dev.evenkeel.tools.workload.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel gameday`: injects faults into a cluster under checked traffic, and writes a report.
@Command(
    name = "gameday",
    description = "Inject faults into a cluster under load, verify its data, and write a report.",
    footer = {
      "",
      "Starts a disposable local cluster, unless you pass --fault-command.",
      "",
      "The exit status is 0 if the game day passed, 1 if it failed or could not begin, and 7 if it stopped early or could not verify everything."
    })
public final class GameDayCommand extends ClientCommand {
  /// Longer than the time after which a server gives up on a request.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(6);

  /// A request that waits in a frozen node must not outlive its idempotency token.
  private static final Duration HOLD_MAX = Duration.ofMinutes(8);

  /// Together these bound the memory for the stream's history.
  private static final int RATE_MAX = 2_000;

  private static final long REQUESTS_MAX = 5_000_000;

  @Parameters(
      paramLabel = "FAULT[:COUNT]",
      description =
          "power-off, crash, lose-zone, freeze, cut-link, fill-disk, overload, lose-archive or lose-quorum (default: each once, except crash and lose-quorum), or lose-region alone.")
  private List<String> faults = new ArrayList<>();

  @Option(
      names = "--hold",
      paramLabel = "DURATION",
      description = "Duration of each fault (default: 20s).")
  private String hold = "20s";

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "Time allowed for each recovery (default: 10m).")
  private String timeout = "10m";

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Approximate requests per second (default: 200).")
  private int rate = 200;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed that chooses the nodes and requests (default: random).")
  private long seed = ThreadLocalRandom.current().nextInt(1_000_000);

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "HTML file to write (default: gameday.html).")
  private Path report = Path.of("gameday.html");

  @Mixin private LocalSite local = new LocalSite();
  @Mixin private RealSite real = new RealSite();

  public GameDayCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    boolean losesRegion = faults.equals(List.of(FaultList.LOSE_REGION));
    List<Fault.Kind> kinds = losesRegion ? List.of() : FaultList.parse(faults);
    Scenario scenario = scenario(faults.isEmpty() ? FaultList.DEFAULT : kinds);
    Path folder = report.toAbsolutePath().getParent();
    if (folder == null
        || !Files.isDirectory(folder)
        || !Files.isWritable(folder)
        || Files.isDirectory(report)) {
      throw CommandException.usage("--report: cannot write the file " + report);
    }
    try (Interruption interruption = new Interruption()) {
      if (losesRegion) {
        return loseRegion(scenario);
      }
      if (real.isSelected()) {
        local.requireUnused();
        if (kinds.contains(Fault.Kind.LOSE_QUORUM)) {
          throw CommandException.usage("lose-quorum runs only on a disposable local cluster");
        }
        if (kinds.isEmpty()) {
          throw CommandException.usage(
              "name the faults that your --fault-command can inject, such as 'crash freeze'");
        }
        Transport transport = transport(client.target());
        return run(
            real.open(transport, client.target(), scenario), transport, scenario, interruption);
      }
      if (hasEndpointOption() || real.isPartlySelected()) {
        throw CommandException.usage(
            "a game day on an existing cluster needs --fault-command and --confirm");
      }
      return local.run(
          scenario,
          kinds.isEmpty(),
          this::log,
          (site, adapted) ->
              run(
                  site,
                  transport(new Target(client.target().endpoint(), "local", null)),
                  adapted,
                  interruption));
    } catch (IOException | Violation e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  private int loseRegion(Scenario scenario)
      throws ClientException, CommandException, IOException, InterruptedException {
    if (hasEndpointOption() || real.isSelected() || real.isPartlySelected()) {
      throw CommandException.usage(
          FaultList.LOSE_REGION + " runs only on disposable local regions");
    }
    Result result = local.loseRegion(scenario, this::log);
    return finish(result, result.reportOfChecks());
  }

  private static Transport transport(Target like) {
    return HttpTransport.like(like).withTimeout(REQUEST_TIMEOUT);
  }

  private Scenario scenario(List<Fault.Kind> kinds) throws CommandException {
    Duration holdTime = new SettingValue("--hold", hold).duration();
    Duration recoveryTime = new SettingValue("--timeout", timeout).duration();
    if (holdTime.isZero() || holdTime.compareTo(HOLD_MAX) > 0) {
      throw CommandException.usage("--hold: must be from 1s to " + HOLD_MAX.toMinutes() + "m");
    }
    if (recoveryTime.isZero()) {
      throw CommandException.usage("--timeout: must be at least 1s");
    }
    if (rate < 20 || rate > RATE_MAX) {
      throw CommandException.usage("--rate: must be from 20 to " + RATE_MAX);
    }
    // Each fault is followed by its recovery and a pause.
    if (Math.max(1, kinds.size()) * (holdTime.toSeconds() + 20) * rate > REQUESTS_MAX) {
      throw CommandException.usage(
          "the scenario would send more than 5 million requests; use fewer faults, or lower --hold or --rate");
    }
    return new Scenario(kinds, seed, holdTime, recoveryTime, rate);
  }

  private int run(Site site, Transport transport, Scenario scenario, Interruption interruption)
      throws ClientException, IOException, InterruptedException {
    GameDay day =
        new GameDay(
            site, transport, scenario, new Timing(RealEnvironment.CLOCK, Thread::sleep), this::log);
    interruption.onSignal(day::interrupt);
    log("game day on " + site.description() + ", with seed " + scenario.seed());
    Result result = day.run();
    return finish(result, day.report(result));
  }

  private int finish(Result result, String html) throws IOException {
    print("");
    TextTable checks = new TextTable(Integer.MAX_VALUE);
    checks.add(List.of("CHECK", "RESULT", "DETAILS"));
    result
        .checks()
        .forEach(check ->
            checks.add(List.of(check.name(), check.verdict().toString(), check.headline())));
    checks.lines().forEach(this::print);
    print("");
    print(
        "The game day "
            + (result.verdict() == Result.Verdict.INCOMPLETE ? "is " : "")
            + result.verdict()
            + ": "
            + result.summary()
            + ".");
    Files.writeString(report, html);
    print("The report is in " + report + ".");
    return switch (result.verdict()) {
      case PASSED -> ExitCodes.OK;
      case INCOMPLETE -> ExitCodes.INCOMPLETE;
      case FAILED -> ExitCodes.FAILURE;
    };
  }

  private void log(String message) {
    print(Alarm.time(System.currentTimeMillis()) + " " + message);
  }
}
