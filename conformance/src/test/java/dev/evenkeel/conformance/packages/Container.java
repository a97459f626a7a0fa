package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A server that runs, until closed, in a root file system that is read-only except for its data
/// directory.
final class Container implements AutoCloseable {
  private static final Pattern ENDPOINT = Pattern.compile("\\s*endpoint\\s+(http://\\S+)");

  private final Process process;
  private final URI endpoint;

  private Container(Process process, URI endpoint) {
    this.process = process;
    this.endpoint = endpoint;
  }

  /// The file system and user with which a container runs.
  ///
  /// @param root the root file system
  /// @param data the writable data directory
  /// @param mountPoint the data directory's mount point in the container
  /// @param user the user and group as `UID:GID`
  record Sandbox(Path root, Path data, String mountPoint, String user) {
    /// Builds a command that runs in this container with only the given environment variables.
    ProcessBuilder command(Map<String, String> variables, List<String> command) {
      List<String> all = new ArrayList<>();
      all.addAll(
          List.of(Dist.script("container"), root.toString(), data.toString(), mountPoint, user));
      all.addAll(command);
      ProcessBuilder builder = new ProcessBuilder(all);
      builder.environment().clear();
      builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
      builder.environment().putAll(variables);
      return builder;
    }
  }

  /// Starts the server and waits until it prints its endpoint.
  static Container start(ProcessBuilder command) throws IOException {
    Path errors = Files.createTempFile("container", ".txt");
    errors.toFile().deleteOnExit();
    Process process = command.redirectError(errors.toFile()).start();
    BufferedReader lines = process.inputReader();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Matcher named = ENDPOINT.matcher(line);
      if (named.matches()) {
        return new Container(process, URI.create(named.group(1)));
      }
    }
    throw new AssertionError("the server does not start: " + Files.readString(errors));
  }

  /// Returns the lines after the one with the endpoint.
  Stream<String> output() {
    return process.inputReader().lines();
  }

  URI endpoint() {
    return endpoint;
  }

  /// Stops the server and checks that it shuts down gracefully.
  @Override
  public void close() {
    process.children().forEach(ProcessHandle::destroy);
    process.onExit().orTimeout(Dist.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    assertThat(process.exitValue()).isZero();
  }
}
