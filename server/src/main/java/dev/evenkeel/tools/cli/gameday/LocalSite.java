package dev.evenkeel.tools.cli.gameday;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.gameday.Fault;
import dev.evenkeel.tools.gameday.LocalCluster;
import dev.evenkeel.tools.gameday.RegionLoss;
import dev.evenkeel.tools.gameday.Result;
import dev.evenkeel.tools.gameday.Scenario;
import dev.evenkeel.tools.gameday.Site;
import dev.evenkeel.tools.gameday.disk.PreloadLibrary;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options for a game day on a disposable local cluster, and that cluster's life cycle.
final class LocalSite {
  private static final int NODES_DEFAULT = 3;
  private static final int NODES_MAX = 9;
  private static final Set<Fault.Kind> NEED_LIBRARY =
      EnumSet.of(Fault.Kind.POWER_OFF, Fault.Kind.FILL_DISK);

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Number of local nodes, from 3 to 9 (default: 3).")
  private int nodes = NODES_DEFAULT;

  @Option(
      names = "--executable",
      paramLabel = "FILE",
      description = "Evenkeel executable for the local nodes (default: this one).")
  private @Nullable Path executable;

  /// Runs the game day, and returns its exit status.
  interface Body {
    int run(Site site, Scenario scenario) throws ClientException, IOException, InterruptedException;
  }

  void requireUnused() throws CommandException {
    if (nodes != NODES_DEFAULT || executable != null) {
      throw CommandException.usage(
          "--nodes and --executable are only for a local cluster, and cannot be used with --fault-command");
    }
  }

  /// Starts a cluster for the body, and deletes it afterwards unless it is evidence of a failure.
  ///
  /// @param mayAdapt whether faults that this machine cannot inject may be left out
  int run(Scenario scenario, boolean mayAdapt, Consumer<String> log, Body body)
      throws ClientException, CommandException, IOException, InterruptedException {
    if (nodes < NODES_DEFAULT || nodes > NODES_MAX) {
      throw CommandException.usage("--nodes: must be from " + NODES_DEFAULT + " to " + NODES_MAX);
    }
    // The library cannot follow the renames with which a recovered node switches its files.
    boolean recovers = scenario.faults().contains(Fault.Kind.LOSE_QUORUM);
    if (recovers
        && (nodes != NODES_DEFAULT || !Collections.disjoint(scenario.faults(), NEED_LIBRARY))) {
      throw CommandException.usage(
          "lose-quorum cannot be combined with --nodes, power-off or fill-disk");
    }
    List<String> command = command();
    Path directory = Files.createTempDirectory("evenkeel-gameday-").toRealPath();
    boolean isEvidence = false;
    try (LocalCluster cluster = new LocalCluster(directory, scenario)) {
      @Nullable Path library = null;
      Scenario adapted = scenario;
      try {
        library = recovers ? null : PreloadLibrary.build(directory);
      } catch (IOException e) {
        adapted = withoutLibrary(scenario, mayAdapt, String.valueOf(e.getMessage()), log);
      }
      cluster.start(command, nodes, library);
      int status = body.run(cluster, adapted);
      isEvidence = status == ExitCodes.FAILURE;
      return status;
    } finally {
      if (isEvidence) {
        log.accept("the nodes' data and logs remain in " + directory);
      } else {
        DirectoryTrees.delete(directory);
      }
    }
  }

  /// Starts a process with several regions for the scenario, and deletes it afterwards.
  Result loseRegion(Scenario scenario, Consumer<String> log)
      throws ClientException, CommandException, IOException, InterruptedException {
    if (nodes != NODES_DEFAULT) {
      throw CommandException.usage("--nodes cannot be used with " + FaultList.LOSE_REGION);
    }
    Path directory = Files.createTempDirectory("evenkeel-gameday-");
    Path ready = directory.resolve("endpoint");
    Path output = directory.resolve("log.txt");
    List<String> start =
        List.of(
            "start",
            "--regions",
            String.join(",", RegionLoss.REGIONS),
            "--port",
            "0",
            "--exit-with-parent",
            "--ready-file",
            ready.toString());
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(command().stream(), start.stream()).toList())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    // The settings of the operator's real servers must not apply here.
    builder.environment().keySet().removeIf(name -> name.startsWith("EVENKEEL_"));
    Process server = builder.start();
    try {
      Timing timing = new Timing(RealEnvironment.CLOCK, Thread::sleep);
      timing.await(
          scenario.timeout(),
          () ->
              Files.exists(ready) || !server.isAlive()
                  ? Optional.empty()
                  : Optional.of("starting"));
      if (!Files.exists(ready)) {
        throw new IOException("the regions have not started: " + Files.readString(output).strip());
      }
      log.accept("game day on three local regions, with seed " + scenario.seed());
      return new RegionLoss(URI.create(Files.readString(ready).strip()), scenario, timing, log)
          .run();
    } finally {
      server.destroyForcibly().waitFor();
      DirectoryTrees.delete(directory);
    }
  }

  private static Scenario withoutLibrary(
      Scenario scenario, boolean mayAdapt, String reason, Consumer<String> log)
      throws CommandException {
    if (scenario.faults().stream().noneMatch(NEED_LIBRARY::contains)) {
      return scenario;
    }
    String problem = "power-off and fill-disk need Linux and a C compiler, but " + reason;
    if (!mayAdapt) {
      throw CommandException.failure(problem + "; the fault 'crash' needs neither");
    }
    log.accept("running crash instead: " + problem);
    List<Fault.Kind> possible =
        Stream.concat(Stream.of(Fault.Kind.CRASH), scenario.faults().stream())
            .filter(kind -> !NEED_LIBRARY.contains(kind))
            .toList();
    return new Scenario(
        possible, scenario.seed(), scenario.hold(), scenario.timeout(), scenario.rate());
  }

  /// Returns the command that starts Evenkeel: by default, with this JVM's options and class path.
  private List<String> command() throws CommandException {
    if (executable != null) {
      if (!Files.isRegularFile(executable) || !Files.isExecutable(executable)) {
        throw CommandException.usage("--executable: " + executable + " is not an executable file");
      }
      return List.of(executable.toAbsolutePath().toString());
    }
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.add("-cp");
    command.add(
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator)));
    command.add("dev.evenkeel.node.Main");
    return command;
  }
}
