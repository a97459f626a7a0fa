package dev.evenkeel.conformance.clients;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.evenkeel.conformance.Endpoint;
import dev.evenkeel.conformance.NodePackages;
import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs a client program outside this JVM, from the application directory named after the client.
/// The language's package manager fetches its dependencies in the versions pinned in that
/// directory.
final class ExternalProgram {
  private static final Path SOURCES = Path.of("src", "test", "applications").toAbsolutePath();
  private static final Path BUILT = Path.of("target", "clients").toAbsolutePath();

  // These timeouts only catch hangs. They must be long enough for a busy machine.
  private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration RUN_TIMEOUT = Duration.ofMinutes(20);

  /// Where Debian installs the sources of Go packages.
  private static final String GO_PATH = "/usr/share/gocode";

  private static final String REAL_AWS_REGION = "us-east-1";

  private final String client;
  private final Tool tool;
  private final Path directory;

  /// @param scratch the directory for the programs' output
  ExternalProgram(String client, Path scratch) throws IOException {
    this.client = client;
    this.directory = BUILT.resolve(client);
    this.tool = Tool.in(scratch).withCredentials();
    Files.createDirectories(directory);
    copy(SOURCES, BUILT);
    copy(SOURCES.resolve(client), directory);
  }

  /// @param prefix the name prefix for the tables that the program creates
  Report node(String prefix) throws IOException, InterruptedException {
    NodePackages.install(tool, directory);
    return run(prefix, "node", "program.mjs");
  }

  Report python(String prefix) throws IOException, InterruptedException {
    tool.require("there is no boto3", CHECK_TIMEOUT, List.of("python3", "-c", "import boto3"));
    tool.with("PYTHONPATH", BUILT.toString());
    return run(prefix, "python3", "program.py");
  }

  Report cli(String prefix) throws IOException, InterruptedException {
    tool.require("there is no AWS CLI", CHECK_TIMEOUT, List.of("aws", "--version"));
    return run(prefix, "bash", "program.sh");
  }

  Report go(String prefix) throws IOException, InterruptedException {
    tool.require("there is no Go", CHECK_TIMEOUT, List.of("go", "version"));
    tool.with("GO111MODULE", "off").with("GOPATH", GO_PATH);
    tool.require(
        "there is no AWS SDK for Go in " + GO_PATH,
        CHECK_TIMEOUT,
        List.of("go", "list", "github.com/aws/aws-sdk-go-v2/service/dynamodb"));
    Path built = directory.resolve("program");
    tool.run(
            FETCH_TIMEOUT,
            List.of(
                "go", "build", "-o", built.toString(), directory.resolve("program.go").toString()))
        .orFail();
    return report(prefix, List.of(built.toString()));
  }

  /// Runs a Java program whose dependencies are separate from this project's. It is configured with
  /// a real AWS region, because its client accepts no other.
  Report java(String prefix) throws IOException, InterruptedException {
    Optional<URI> endpoint = Endpoint.of(REAL_AWS_REGION);
    assumeTrue(
        endpoint.isPresent(),
        "skipped, because the client wants a region of AWS's: -Dconformance.region="
            + REAL_AWS_REGION);
    tool.with("AWS_REGION", REAL_AWS_REGION).with("BUILT", directory.toString());
    List<String> run = List.of("bash", directory.resolve("run.sh").toString());
    tool.require("Maven cannot fetch it", FETCH_TIMEOUT, run);
    return report(endpoint.orElseThrow(), prefix, with(run, "Program"));
  }

  private Report run(String prefix, String interpreter, String program)
      throws IOException, InterruptedException {
    return report(prefix, List.of(interpreter, directory.resolve(program).toString()));
  }

  private Report report(String prefix, List<String> command)
      throws IOException, InterruptedException {
    return report(Endpoint.uri(), prefix, command);
  }

  private Report report(URI endpoint, String prefix, List<String> command)
      throws IOException, InterruptedException {
    Tool.Outcome outcome = tool.run(RUN_TIMEOUT, with(command, endpoint.toString(), prefix));
    Report report = new Report(client);
    report.read(outcome.output().lines().toList());
    report.complete("exit code " + outcome.exitCode() + " " + outcome.errors().strip());
    return report;
  }

  private static List<String> with(List<String> command, String... more) {
    List<String> whole = new ArrayList<>(command);
    whole.addAll(List.of(more));
    return whole;
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
