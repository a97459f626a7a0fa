package dev.evenkeel.tools.cli.rollout;

import dev.evenkeel.config.CommandException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// The option that names a rollout's state file.
final class StateOption {
  @Option(
      names = "--state",
      paramLabel = "FILE",
      description = "File with the state of the rollout (default: evenkeel-rollout.json).")
  private Path path = Path.of("evenkeel-rollout.json");

  StateFile file() {
    return new StateFile(path);
  }

  CommandException failure(Exception cause) {
    return CommandException.failure("cannot use the state file " + file() + ": " + cause);
  }
}
