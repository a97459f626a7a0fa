package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.config.SettingTopic;
import dev.evenkeel.config.Settings;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.SettingOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel start`: runs a node until it receives a termination signal.
@Command(
    name = "start",
    description = "Start a node and run it until Ctrl-C or SIGTERM.",
    footer = {
      "",
      "Options such as --data-dir can also be set with an environment variable (EVENKEEL_DATA_DIR) or in the configuration file (data-dir=...).",
      "Flags override environment variables, which override the file.",
      "The flags of DynamoDB Local also work: -inMemory, -port, -dbPath, -cors and -sharedDb.",
    })
public class StartCommand implements Callable<Integer> {
  private final Launcher launcher;
  private final CommandContext context;

  @Mixin private SettingOptions options = new SettingOptions(SettingTopic.allKeys());

  StartCommand(Launcher launcher, CommandContext context) {
    this.launcher = launcher;
    this.context = context;
  }

  public static StartCommand of(Launcher launcher, CommandContext context) {
    return new Checkable(launcher, context);
  }

  /// Adds the option that `restore region` must not inherit.
  private static final class Checkable extends StartCommand {
    @Option(
        names = "--check",
        description =
            "Only report what would prevent the start. It is safe while a node runs with these settings.")
    private boolean checks;

    Checkable(Launcher launcher, CommandContext context) {
      super(launcher, context);
    }

    @Override
    boolean onlyChecks() {
      return checks;
    }
  }

  boolean onlyChecks() {
    return false;
  }

  /// An action that runs on a started node before it is announced as ready.
  interface FirstStep {
    /// @return the text to print
    String run(Launcher.Running node) throws CommandException;
  }

  /// Returns the action to run after startup. Called before the node starts.
  FirstStep firstStep(Settings settings) throws CommandException {
    return _ -> "";
  }

  @Override
  public final Integer call() throws CommandException, InterruptedException {
    Settings settings = options.read(context);
    Duration stopWait = ServerSettings.stopWait(settings);
    if (onlyChecks()) {
      return check(settings);
    }
    ShutdownHook shutdown = ShutdownHook.onSignal(context.err());
    if (settings.get(ServerSettings.EXIT_WITH_PARENT)) {
      exitWhenParentExits();
    }
    @Nullable Path readyFile = settings.find(ServerSettings.READY_FILE);
    @Nullable ReadyFile ready = readyFile == null ? null : ReadyFile.prepare(readyFile);
    try {
      return run(settings, stopWait, shutdown, ready);
    } finally {
      if (ready != null) {
        ready.remove();
      }
    }
  }

  private int check(Settings settings) throws CommandException {
    List<String> obstacles = launcher.check(settings);
    if (!obstacles.isEmpty()) {
      throw CommandException.failure(
          "this release would not start:\n  " + String.join("\n  ", obstacles));
    }
    context.out().println("All checks passed. Nothing was changed.");
    return ExitCodes.OK;
  }

  private int run(
      Settings settings, Duration stopWait, ShutdownHook shutdown, @Nullable ReadyFile ready)
      throws CommandException, InterruptedException {
    Launcher.Running node = start(settings, shutdown, ready);
    if (!stopWait.isZero()) {
      shutdown.delayWhile(node::reserveStop, stopWait);
    }
    if (ready != null) {
      ready.write(Banner.endpoint(node));
    }
    context.out().print(Banner.of(settings, node));
    if (context.variables().containsKey("REPLACES_DYNAMODB_LOCAL")) {
      // The test image sets this variable, because container setups wait for the quoted text.
      context
          .out()
          .println(
              "Ready for scripts that wait for \"Initializing DynamoDB Local with the following configuration:\"");
    }
    context.out().flush();
    Optional<String> failure = node.await();
    if (failure.isPresent()) {
      shutdown.disarm();
      throw CommandException.failure("stopped: " + failure.get());
    }
    return ExitCodes.OK;
  }

  private void exitWhenParentExits() throws CommandException {
    ParentProcess parent =
        ParentProcess.find(context.variables())
            .orElseThrow(() ->
                CommandException.failure("not starting: the parent process has already exited"));
    parent.onExit(() -> {
      context.err().println("evenkeel: stopping because the parent process has exited");
      Runtime.getRuntime().exit(ExitCodes.OK);
    });
  }

  private Launcher.Running start(
      Settings settings, ShutdownHook shutdown, @Nullable ReadyFile ready) throws CommandException {
    boolean started = false;
    try {
      FirstStep first = firstStep(settings);
      Launcher.Running node =
          launcher.start(
              settings, stop -> shutdown.arm(ready == null ? stop : ready.removingBefore(stop)));
      runFirstStep(first, node);
      started = true;
      return node;
    } finally {
      if (!started) {
        shutdown.disarm();
      }
    }
  }

  private void runFirstStep(FirstStep first, Launcher.Running node) throws CommandException {
    try {
      context.out().print(first.run(node));
    } catch (CommandException e) {
      node.close();
      throw e;
    }
  }
}
