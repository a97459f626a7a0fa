package dev.evenkeel.conformance;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Runs a locally installed program in a working directory.
public final class Tool {
  private final Path directory;
  private final Map<String, String> variables = new TreeMap<>();

  /// The result of running a program. `output` may contain colour codes; standard error is captured
  /// separately in `errors`.
  public record Outcome(int exitCode, String output, String errors) {
    public Outcome orFail() {
      if (exitCode != 0) {
        throw new AssertionError("exit code " + exitCode + "\n" + output + errors);
      }
      return this;
    }
  }

  private Tool(Path directory) {
    this.directory = directory;
  }

  public static Tool in(Path directory) {
    return new Tool(directory);
  }

  public Tool with(String variable, String value) {
    variables.put(variable, value);
    return this;
  }

  /// Sets the endpoint's region and credentials, and overrides the user's own AWS configuration.
  public Tool withCredentials() {
    with("AWS_REGION", Endpoint.region()).with("AWS_DEFAULT_REGION", Endpoint.region());
    if (System.getenv("AWS_ACCESS_KEY_ID") == null) {
      with("AWS_ACCESS_KEY_ID", "any").with("AWS_SECRET_ACCESS_KEY", "any");
      with("AWS_CONFIG_FILE", directory.resolve("none").toString());
      with("AWS_SHARED_CREDENTIALS_FILE", directory.resolve("none").toString());
      with("AWS_EC2_METADATA_DISABLED", "true");
    }
    return this;
  }

  /// Runs a command and waits for it to exit.
  ///
  /// @throws IOException if the program does not exist
  public Outcome run(Duration limit, List<String> command)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile(directory, "output", ".txt");
    Path errors = Files.createTempFile(directory, "errors", ".txt");
    Process process = launch(command, output, errors);
    try {
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new AssertionError(command + " does not end within " + limit);
      }
      return new Outcome(process.exitValue(), text(output), text(errors));
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  /// Starts a command without waiting for it.
  Process launch(List<String> command, Path output, Path errors) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile());
    // Do not pass on variables that were meant for the build running this test.
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.startsWith("EVENKEEL_") || name.startsWith("MAVEN_"));
    builder.environment().putAll(variables);
    return builder.start();
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.UTF_8);
  }

  /// Skips the test with an explanation unless the command succeeds.
  public void require(String what, Duration limit, List<String> command)
      throws IOException, InterruptedException {
    String missing;
    try {
      Outcome outcome = run(limit, command);
      missing = outcome.exitCode() == 0 ? "" : outcome.errors().strip();
    } catch (IOException e) {
      missing = String.valueOf(e.getMessage());
    }
    assumeTrue(missing.isEmpty(), "skipped, because " + what + ": " + missing);
  }
}
