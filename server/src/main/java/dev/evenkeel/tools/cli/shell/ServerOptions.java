package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Profile;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that select the server and the credentials for a command.
final class ServerOptions {
  private static final Pattern AWS_HOST =
      Pattern.compile(
          "(?:\\w+\\.ddb|dynamodb(?:-fips)?)\\.([a-z0-9-]+)\\.(?:amazonaws|api\\.aws).*");

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description =
          "Server URL (default: AWS_ENDPOINT_URL_DYNAMODB, AWS_ENDPOINT_URL, "
              + StatusClient.DEFAULT_HELP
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

  boolean hasEndpoint() {
    return endpoint != null;
  }

  /// @param retryTimeout how long to retry transient failures
  DynamoClient client(Map<String, String> variables, Duration retryTimeout)
      throws CommandException {
    String named =
        endpoint != null
            ? endpoint
            : variables.getOrDefault(
                "AWS_ENDPOINT_URL_DYNAMODB",
                variables.getOrDefault(
                    "AWS_ENDPOINT_URL", StatusClient.defaultEndpoint(variables)));
    URI uri = Target.endpoint(named);
    if (uri == null) {
      throw CommandException.usage(
          "--endpoint: '" + named + "' is not a URL such as " + StatusClient.DEFAULT);
    }
    try {
      Profile found = Profile.find(variables, profile);
      return new DynamoClient(
          new Target(uri, region(uri, found.region()), found.credentials(), Trust.of(variables)),
          retryTimeout);
    } catch (IOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  private String region(URI uri, @Nullable String configured) {
    Matcher host = AWS_HOST.matcher(uri.getHost());
    if (region != null) {
      return region;
    }
    return host.matches() ? host.group(1) : configured == null ? "local" : configured;
  }
}
