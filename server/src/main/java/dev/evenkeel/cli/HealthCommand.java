package dev.evenkeel.cli;

import dev.evenkeel.client.Trust;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel health`: reports through its exit status whether a node is serving requests, for
/// command-based health checks. By default it checks the node that `start` would run with the same
/// environment variables and configuration file.
@Command(
    name = "health",
    description = "Check whether a node is serving requests (exit status 0 if so, otherwise 1).",
    mixinStandardHelpOptions = true,
    sortOptions = false)
final class HealthCommand implements Callable<Integer> {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final Surroundings surroundings;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "Node to check (default: the configured address and port).")
  private @Nullable String endpoint;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Configuration file (default: ./evenkeel.properties if it exists).")
  private @Nullable String config;

  HealthCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws Refusal {
    RunningNode node =
        endpoint == null ? configured() : RunningNode.at(endpoint, surroundings.variables());
    node.get("/health", PATIENCE);
    return ExitCodes.DONE;
  }

  private RunningNode configured() throws Refusal {
    Map<String, String> flags = config == null ? Map.of() : Map.of(SettingsReader.CONFIG, config);
    Settings settings = new SettingsReader(flags, surroundings.variables()).read();
    if (settings.port() == 0) {
      throw Refusal.misuse("cannot locate a node that is configured with port 0; pass --endpoint");
    }
    String address = "://" + reachable(settings.bind()) + ":" + settings.port();
    @Nullable ServerTls tls = settings.tls();
    if (tls == null) {
      return new RunningNode("http" + address, Trust.USUAL);
    }
    try {
      return new RunningNode("https" + address, Trust.only(tls.certificate()));
    } catch (IOException e) {
      throw Refusal.because(String.valueOf(e.getMessage()));
    }
  }

  /// Maps a wildcard bind address to the loopback address.
  private static String reachable(String bind) {
    return switch (bind) {
      case "0.0.0.0" -> "127.0.0.1";
      case "::" -> "[::1]";
      default -> bind.contains(":") ? "[" + bind + "]" : bind;
    };
  }
}
