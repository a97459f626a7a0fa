package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.Profile;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that select the server and the credentials for a command. Every command that
/// contacts a cluster uses them, so all commands of a script reach the same cluster.
public final class ServerOptions {
  static final String DEFAULT = "http://127.0.0.1:8000";

  /// In order of precedence. An empty variable counts as unset.
  private static final List<String> ENDPOINT_VARIABLES =
      List.of("AWS_ENDPOINT_URL_DYNAMODB", "AWS_ENDPOINT_URL", "EVENKEEL_ENDPOINT");

  @Option(
      names = {"--endpoint", "--endpoint-url"},
      paramLabel = "URL",
      description =
          "Server URL (default: AWS_ENDPOINT_URL_DYNAMODB, AWS_ENDPOINT_URL, EVENKEEL_ENDPOINT or "
              + DEFAULT
              + ").")
  private @Nullable String endpoint;

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "Region used to sign requests (default: same as the AWS CLI, or local).")
  private @Nullable String region;

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "Profile in ~/.aws to take credentials from (default: same as the AWS CLI).")
  private @Nullable String profile;

  /// Whether `--endpoint` is on the command line.
  public boolean hasEndpoint() {
    return endpoint != null;
  }

  /// Returns the selected endpoint as the user wrote it.
  public String endpoint(Map<String, String> variables) {
    return endpoint != null
        ? endpoint
        : ENDPOINT_VARIABLES.stream()
            .map(name -> variables.getOrDefault(name, ""))
            .filter(value -> !value.isEmpty())
            .findFirst()
            .orElse(DEFAULT);
  }

  /// Returns the target of API requests.
  public Target target(Map<String, String> variables) throws CommandException {
    String named = endpoint(variables);
    URI uri = Target.endpoint(named);
    if (uri == null) {
      throw invalidEndpoint(named);
    }
    try {
      Profile found = Profile.find(variables, profile);
      return new Target(uri, region(uri, found.region()), found.credentials(), Trust.of(variables));
    } catch (IOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  /// Returns a client for the status pages of the same server.
  public StatusClient statusClient(Map<String, String> variables) throws CommandException {
    try {
      return new StatusClient(
          endpoint(variables), Trust.of(variables), optionalCredentials(variables));
    } catch (IOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  /// Status pages rarely need credentials, so unreadable ones are an error only with `--profile`.
  private @Nullable Credentials optionalCredentials(Map<String, String> variables)
      throws IOException {
    try {
      return Profile.find(variables, profile).credentials();
    } catch (IOException e) {
      if (profile != null) {
        throw e;
      }
      return null;
    }
  }

  static CommandException invalidEndpoint(String named) {
    return CommandException.usage("--endpoint: '" + named + "' is not a URL such as " + DEFAULT);
  }

  private String region(URI uri, @Nullable String configured) {
    if (region != null) {
      return region;
    }
    String inUrl = Target.awsRegion(uri);
    return inUrl != null ? inUrl : configured == null ? "local" : configured;
  }
}
