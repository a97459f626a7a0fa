package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.tools.canary.Canary;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Base class for commands that observe a cluster as its client until they are stopped.
abstract class ObserverCommand extends ClientCommand {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(4);

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description = "The zone of this machine, for reports and alarms.")
  private String zone = "";

  @Option(
      names = "--also",
      paramLabel = "URL",
      split = ",",
      description = "Further endpoints, besides --endpoint.")
  private List<String> also = new ArrayList<>();

  /// The problem that was printed last, so that it is printed once.
  private String problem = "";

  ObserverCommand(CommandContext context) {
    super(context);
  }

  /// One step of a loop.
  interface Step {
    void run() throws InterruptedException, CommandException;
  }

  final String zone() throws CommandException {
    return zone.isEmpty() ? "" : name("--zone", zone);
  }

  static String name(String option, String value) throws CommandException {
    if (!value.matches("[\\w.-]{1,64}")) {
      throw CommandException.usage(
          option + ": '" + value + "' is not a name of up to 64 letters, digits, '-', '_' or '.'");
    }
    return value;
  }

  final List<Transport.Endpoint> endpoints(DynamoClient client) throws CommandException {
    List<Transport.Endpoint> all = new ArrayList<>();
    all.add(new Transport.Endpoint(client.target().endpoint().toString(), ""));
    for (String url : also) {
      all.add(new Transport.Endpoint(new SettingValue("--also", url).endpoint().toString(), ""));
    }
    return all;
  }

  /// Prints whether reports reach the cluster, when that changes.
  final void onReport(@Nullable ClientException failure) {
    if (failure != null && problem.isEmpty()) {
      log("cannot report, so results are kept until an endpoint accepts them: " + failure.reason());
    } else if (failure == null && !problem.isEmpty()) {
      log("reports reach the cluster again");
    }
    problem = failure == null ? "" : failure.reason();
  }

  final void log(String message) {
    context().err().println(Alarm.time(System.currentTimeMillis()) + " " + message);
  }

  /// Repeats a step until the thread is interrupted or the process receives SIGINT or SIGTERM.
  static int repeat(Step step, Step last) throws InterruptedException, CommandException {
    Thread loop = Thread.currentThread();
    CountDownLatch ended = new CountDownLatch(1);
    Thread hook = new Thread(() -> exitWhenEnded(loop, ended), "shutdown");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      while (true) {
        long next = System.nanoTime() + Canary.INTERVAL.toNanos();
        step.run();
        Thread.sleep(Duration.ofNanos(Math.max(0, next - System.nanoTime())));
      }
    } catch (InterruptedException _) {
      last.run();
      return ExitCodes.OK;
    } finally {
      ended.countDown();
    }
  }

  private static void exitWhenEnded(Thread loop, CountDownLatch ended) {
    if (ended.getCount() > 0) {
      loop.interrupt();
      try {
        var _ = ended.await(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      // Otherwise the JVM exits with 128 + the signal number, which supervisors treat as a crash.
      Runtime.getRuntime().halt(ExitCodes.OK);
    }
  }
}
