package dev.evenkeel.tools.client;

import java.net.URI;
import java.time.InstantSource;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The endpoint to call and the credentials to use.
///
/// @param endpoint the scheme, host and port only
/// @param region the region used in signatures
/// @param credentials the credentials, or null for a server that does not authenticate
/// @param trust the certificates to trust if the endpoint uses HTTPS
/// @param time the clock for signatures
public record Target(
    URI endpoint,
    String region,
    @Nullable Credentials credentials,
    Trust trust,
    InstantSource time) {
  private static final Pattern AWS_HOST =
      Pattern.compile(
          "(?:\\w+\\.ddb|(?:vpce-[\\w-]+\\.)?dynamodb(?:-fips)?)\\.([a-z0-9-]+)"
              + "\\.(?:vpce\\.)?(?:amazonaws|api\\.aws).*");

  /// Creates a target that uses the system clock.
  public Target(URI endpoint, String region, @Nullable Credentials credentials, Trust trust) {
    this(endpoint, region, credentials, trust, InstantSource.system());
  }

  /// Creates a target that uses the JDK's default trust store.
  public Target(URI endpoint, String region, @Nullable Credentials credentials) {
    this(endpoint, region, credentials, Trust.DEFAULT);
  }

  /// Parses an endpoint URL entered by the user. Returns null if it is invalid.
  public static @Nullable URI endpoint(String text) {
    try {
      URI uri = URI.create(text.replaceAll("/+$", ""));
      boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      return http && uri.getHost() != null && uri.getRawPath().isEmpty() ? uri : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /// Returns the region in the URL of DynamoDB in AWS, or null for any other URL.
  public static @Nullable String awsRegion(URI endpoint) {
    Matcher host = AWS_HOST.matcher(String.valueOf(endpoint.getHost()));
    return host.matches() ? host.group(1) : null;
  }

  /// Returns the value of the `Host` header, which includes the port unless it is the scheme's
  /// default.
  public String host() {
    int port = endpoint.getPort();
    int defaultPort = "https".equals(endpoint.getScheme()) ? 443 : 80;
    if (endpoint.getHost() == null) {
      // URI does not parse host names with an underscore, which containers may have.
      return endpoint.getRawAuthority();
    }
    return port < 0 || port == defaultPort ? endpoint.getHost() : endpoint.getHost() + ":" + port;
  }
}
