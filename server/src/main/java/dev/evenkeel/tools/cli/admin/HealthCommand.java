package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.ServerTls;
import dev.evenkeel.config.Settings;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ServerOptions;
import dev.evenkeel.tools.cli.shell.SettingOptions;
import dev.evenkeel.tools.cli.shell.StatusClient;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `evenkeel health`: reports through its exit status whether a node is serving requests, for
/// command-based health checks. A server configuration overrides the endpoint variables, because a
/// server's environment may set `AWS_ENDPOINT_URL` for another service.
@Command(
    name = "health",
    description = "Check whether a node is serving requests (exit status 0 if so, otherwise 1).",
    footer = {
      "",
      "If there is a configuration file or a server setting such as EVENKEEL_PORT, the default endpoint is that server's address."
    })
public final class HealthCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final CommandContext context;

  @Mixin private ServerOptions server = new ServerOptions();

  @Mixin private SettingOptions options = new SettingOptions(List.of());

  public HealthCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws CommandException {
    StatusClient node =
        !server.hasEndpoint() && options.hasConfiguration(context)
            ? configured()
            : server.statusClient(context.variables());
    node.get("/health", TIMEOUT);
    return ExitCodes.OK;
  }

  private StatusClient configured() throws CommandException {
    Settings settings = options.read(context);
    if (settings.port() == 0) {
      throw CommandException.usage(
          "cannot locate a node that is configured with port 0; pass --endpoint");
    }
    String address = "://" + reachable(settings.bind()) + ":" + settings.port();
    @Nullable ServerTls tls = settings.tls();
    if (tls == null) {
      return new StatusClient("http" + address, Trust.DEFAULT);
    }
    try {
      return new StatusClient("https" + address, Trust.only(tls.certificate()));
    } catch (IOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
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
