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

/// A build of Evenkeel.
///
/// @param version the newest cluster version that the build supports
/// @param options additional JVM options
record Executable(String name, int version, String classPath, List<String> options) {
  /// The current build with the JIT compilers of production.
  static final Executable OPTIMIZED =
      new Executable("the current build", Feature.NEWEST, ServerProcess.classPath(), List.of());

  static final Executable CURRENT =
      Boolean.getBoolean("chaos.long") ? OPTIMIZED : OPTIMIZED.shortLived();

  /// The exit status of `scripts/build-release` if the Git history does not contain the commit.
  private static final int NO_HISTORY = 3;

  /// The exit status of a command, and its standard output and standard error combined.
  record Result(int status, String output) {}

  /// Returns the release from which a rolling upgrade leads to the current build.
  static Executable previous() throws IOException, InterruptedException {
    return release("0.4.0", 4);
  }

  /// Returns the last release whose data directories have no cluster ID.
  static Executable withoutClusterIds() throws IOException, InterruptedException {
    return release("0.2.0", 2);
  }

  /// Builds a release from the Git history. Skips the test if the history does not contain it.
  private static Executable release(String number, int version)
      throws IOException, InterruptedException {
    Result build = run(List.of("../scripts/build-release", number), Map.of());
    assumeFalse(build.status() == NO_HISTORY, build.output());
    assertThat(build.status()).as("cannot build the release: %s", build.output()).isZero();
    // Even a quiet Maven may print terminal codes before the path.
    String line = build.output().lines().toList().getLast();
    return new Executable(number, version, line.substring(line.indexOf('/')), List.of());
  }

  /// Returns this build without the optimizing JIT compiler, which costs a short-lived process more
  /// CPU time than it saves.
  Executable shortLived() {
    return new Executable(
        name, version, classPath, List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
  }

  /// Like [#shortLived], but with [FastTls].
  Executable withFastTls(Path directory) throws IOException {
    List<String> all = new ArrayList<>(FastTls.options(directory));
    all.add("-XX:+UseSerialGC");
    return new Executable(name, version, classPath, all);
  }

  /// Returns the command line up to Evenkeel's own arguments.
  ///
  /// @param temporary the directory for temporary files
  List<String> command(Path temporary) {
    List<String> command = new ArrayList<>(List.of(ServerProcess.java()));
    command.addAll(options);
    Integer cores = Integer.getInteger("chaos.cores");
    if (cores != null) {
      command.add("-XX:ActiveProcessorCount=" + cores);
    }
    command.addAll(
        List.of(
            "-Xmx512m",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Djava.io.tmpdir=" + temporary,
            "-cp",
            classPath,
            ServerProcess.MAIN));
    return command;
  }

  /// Runs a CLI command and waits for it to exit.
  Result run(Map<String, String> environment, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = shortLived().command(Path.of(System.getProperty("java.io.tmpdir")));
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
