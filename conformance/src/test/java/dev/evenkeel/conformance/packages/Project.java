package dev.evenkeel.conformance.packages;

import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Runs the examples for Jest, Vitest and pytest as a user's project.
public final class Project {
  /// Only catches hangs. It must be long enough for npm on a busy machine.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private Project() {}

  /// Installs packages in an empty directory, and fails unless the example's tests pass there.
  ///
  /// @param runner `jest`, `vitest` or `pytest`
  public static void test(Tool tool, String runner, Path directory, Path... packages)
      throws IOException, InterruptedException {
    test(
        tool,
        runner,
        directory,
        Stream.of(packages).map(file -> file.toAbsolutePath().normalize().toString()).toList());
  }

  /// @param packages the arguments for `npm install` or `pip install`
  static void test(Tool tool, String runner, Path directory, List<String> packages)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Dist.script("project"), runner));
    tool.require("it needs Node.js 26, or pip, pytest-xdist and boto3", TIMEOUT, command);
    command.add(directory.toString());
    command.addAll(packages);
    tool.with("AWS_EC2_METADATA_DISABLED", "true").run(TIMEOUT, command).orFail();
  }
}
