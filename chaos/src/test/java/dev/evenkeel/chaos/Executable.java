package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.evenkeel.data.model.Feature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A build of Evenkeel.
///
/// @param version the newest cluster version that the build supports
/// @param classPath null for the result of `make package`, which runs through `packaging/run`
/// @param options additional JVM options
record Executable(String name, int version, @Nullable String classPath, List<String> options) {
  private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";
  private static final String SMALL_HEAP = "-Xmx512m";

  /// The optimizing JIT compiler costs a short-lived process more CPU time than it saves.
  private static final List<String> SHORT_LIVED =
      List.of(QUICK_COMPILER, "-XX:+UseSerialGC", SMALL_HEAP);

  /// The current build exactly as users run it.
  static final Executable SHIPPED =
      new Executable("the current build", Feature.NEWEST, null, List.of());

  static final Executable CURRENT =
      SHIPPED.with(Boolean.getBoolean("chaos.long") ? List.of(SMALL_HEAP) : SHORT_LIVED);

  /// The current build for tests that run without `make package`.
  static final Executable UNPACKAGED =
      new Executable(SHIPPED.name, Feature.NEWEST, ServerProcess.classPath(), SHORT_LIVED);

  /// The exit status of `scripts/build-release` if the Git history does not contain the commit.
  private static final int NO_HISTORY = 3;

  /// The exit status of a command, and its standard output and standard error combined.
  record Result(int status, String output) {}

  /// Returns the release from which a rolling upgrade leads to the current build.
  static Executable previous() throws IOException, InterruptedException {
    return release("0.6.0", 6);
  }

  /// Returns the last release whose data directories have no cluster ID.
  static Executable withoutClusterIds() throws IOException, InterruptedException {
    return release("0.2.0", 2);
  }

  /// Returns the last release whose cluster version must rise for `evenkeel recover`.
  static Executable withoutQuorumRecovery() throws IOException, InterruptedException {
    return release("0.3.0", 3);
  }

  /// Builds a release from the Git history. Skips the test if the history does not contain it.
  private static Executable release(String number, int version)
      throws IOException, InterruptedException {
    Result build = run(List.of("../scripts/build-release", number), Map.of());
    assumeFalse(build.status() == NO_HISTORY, build.output());
    assertThat(build.status()).as("cannot build the release: %s", build.output()).isZero();
    // Even a quiet Maven may print terminal codes before the path.
    String line = build.output().lines().toList().getLast();
    return new Executable(number, version, line.substring(line.indexOf('/')), SHORT_LIVED);
  }

  /// Returns this build with more JVM options.
  Executable with(List<String> more) {
    return new Executable(
        name, version, classPath, Stream.concat(options.stream(), more.stream()).toList());
  }

  /// Returns this build with [FastTls], unless it already has the optimizing compiler.
  Executable withFastTls(Path directory) throws IOException {
    List<String> others = new ArrayList<>(options);
    return others.remove(QUICK_COMPILER)
        ? new Executable(name, version, classPath, others).with(FastTls.options(directory))
        : this;
  }

  /// Returns the command line up to Evenkeel's own arguments.
  ///
  /// @param temporary the directory for temporary files
  List<String> command(Path temporary) {
    List<String> all = new ArrayList<>(options);
    all.add("-Djava.io.tmpdir=" + temporary);
    Integer cores = Integer.getInteger("chaos.cores");
    if (cores != null) {
      all.add("-XX:ActiveProcessorCount=" + cores);
    }
    if (classPath == null) {
      Path root = Path.of("..").toAbsolutePath().normalize();
      Path program = root.resolve("server/target/app");
      assertThat(program.resolve("evenkeel.aot")).as("the result of 'make package'").exists();
      return new ArrayList<>(
          List.of(
              "env",
              "EVENKEEL_JAVA_OPTIONS=" + String.join(" ", all),
              root.resolve("packaging/run").toString(),
              System.getProperty("java.home"),
              program.toString()));
    }
    all.addFirst(ServerProcess.java());
    all.addAll(
        List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-cp",
            classPath,
            ServerProcess.MAIN));
    return all;
  }

  /// Runs a CLI command and waits for it to exit.
  Result run(Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = command(Path.of(System.getProperty("java.io.tmpdir")));
    command.addAll(List.of(arguments));
    return run(command, environment);
  }

  /// Starts a CLI command in a directory, and appends what it prints to the file `output` there.
  Process start(Path directory, List<String> arguments) throws IOException {
    return start(directory, arguments, Map.of());
  }

  Process start(Path directory, List<String> arguments, Map<String, String> variables)
      throws IOException {
    List<String> command = command(directory);
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(variables);
    return builder
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("output").toFile()))
        .start();
  }

  static Result run(List<String> command, Map<String, String> environment)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeIf(variable -> variable.startsWith("EVENKEEL_"));
    builder.environment().putAll(environment);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output.strip());
  }

  @Override
  public String toString() {
    return name;
  }
}
