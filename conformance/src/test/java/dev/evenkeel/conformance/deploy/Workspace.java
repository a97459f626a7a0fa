package dev.evenkeel.conformance.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A test's temporary directory, in which it runs programs. The programs cannot see the user's
/// Kubernetes or Helm configuration.
record Workspace(Path directory) {
  static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  static final Duration TIMEOUT = Duration.ofMinutes(5);
  static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  private static final ObjectMapper JSON = new ObjectMapper();

  Tool tool() {
    Tool tool = Tool.in(directory).with("KUBECONFIG", directory.resolve("kubeconfig").toString());
    for (String name :
        List.of("KUBECACHEDIR", "HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME")) {
      tool.with(name, directory.resolve("cache").toString());
    }
    return tool;
  }

  /// Runs a command whose arguments are separated by spaces.
  Tool.Outcome attempt(String command) throws IOException, InterruptedException {
    return tool().run(TIMEOUT, List.of(command.strip().split("\\s+")));
  }

  /// Like [#attempt], but fails unless the command succeeds, and returns its output.
  String run(String command) throws IOException, InterruptedException {
    return attempt(command).orFail().output();
  }

  /// Skips the test unless all programs are on the `PATH`.
  void require(String... programs) throws IOException, InterruptedException {
    for (String program : programs) {
      tool()
          .require(
              "it needs " + program + "; see docs/operate/kubernetes.md",
              TIMEOUT,
              List.of(
                  "sh", "-c", "command -v $0 || { echo not on the PATH >&2; exit 1; }", program));
    }
  }

  Path write(String name, String content) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, content);
  }

  /// Creates an empty directory that every user can write to.
  Path scratch() throws IOException {
    return Files.setAttribute(Files.createTempDirectory(directory, "scratch"), "unix:mode", 01777);
  }

  static JsonNode json(String text) throws IOException {
    return JSON.readTree(text);
  }
}
