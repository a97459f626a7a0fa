package dev.evenkeel.platform.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The result of a shell command.
///
/// @param output standard output and standard error
public record ExternalCommand(int status, String output) {
  /// @param arguments the values of `$1`, `$2` and so on
  public static ExternalCommand run(Path directory, String script, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-e", "-c", script, "sh");
    builder.command().addAll(List.of(arguments));
    builder.environment().keySet().removeIf(name -> name.matches("(?i)AWS_.*|.*_proxy"));
    builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    Process process = builder.directory(directory.toFile()).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new ExternalCommand(process.waitFor(), output);
  }

  /// Skips the test if a program is not installed.
  public static void assumeInstalled(String program) throws IOException, InterruptedException {
    assumeTrue(
        run(Path.of("."), "command -v \"$1\"", program).status == 0, program + " is not installed");
  }

  /// Returns the output, and fails the test unless the command succeeded.
  public String orFail() {
    assertThat(status).as(output).isZero();
    return output;
  }
}
