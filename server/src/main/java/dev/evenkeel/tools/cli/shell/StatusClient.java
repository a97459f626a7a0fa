package dev.evenkeel.tools.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.tools.client.Connections;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLException;

/// An HTTP client for the status pages of a running node.
///
/// @param endpoint the endpoint as given on the command line
/// @param trust the certificates to trust if the endpoint uses HTTPS
public record StatusClient(String endpoint, Trust trust) {
  public static final String DEFAULT = "http://127.0.0.1:8000";

  /// Describes [#defaultEndpoint] in help text.
  public static final String DEFAULT_HELP = "EVENKEEL_ENDPOINT or " + DEFAULT;

  private static final int OK = 200;

  /// Returns the endpoint to use if the user names none.
  public static String defaultEndpoint(Map<String, String> variables) {
    String named = variables.getOrDefault("EVENKEEL_ENDPOINT", "");
    return named.isEmpty() ? DEFAULT : named;
  }

  /// @param variables the environment variables, which may name a CA bundle
  public static StatusClient at(String endpoint, Map<String, String> variables)
      throws CommandException {
    try {
      return new StatusClient(endpoint, Trust.of(variables));
    } catch (IOException e) {
      throw CommandException.failure(String.valueOf(e.getMessage()));
    }
  }

  /// Sends a GET request and returns the response body.
  ///
  /// @param timeout how long to wait for the node
  public String get(String path, Duration timeout) throws CommandException {
    return body("GET", path, timeout);
  }

  /// Sends a POST request and returns the response body.
  public String post(String path, Duration timeout) throws CommandException {
    return body("POST", path, timeout);
  }

  private String body(String method, String path, Duration timeout) throws CommandException {
    URI page = page(path);
    try {
      HttpURLConnection connection = Connections.open(page, trust, timeout);
      connection.setRequestMethod(method);
      if (method.equals("POST")) {
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(0);
        connection.getOutputStream().close();
      }
      int status = connection.getResponseCode();
      String body = new String(Connections.readBody(connection), UTF_8);
      if (status == HttpURLConnection.HTTP_UNAVAILABLE && path.equals("/status")) {
        throw CommandException.failure("the node is starting or waiting for a quorum; retry later");
      }
      if (status != OK) {
        boolean hasMessage =
            Objects.requireNonNullElse(connection.getContentType(), "").startsWith("text/plain")
                && !body.isBlank();
        throw CommandException.failure(
            hasMessage ? body.strip() : page + " returned HTTP " + status);
      }
      return body;
    } catch (SSLException e) {
      throw CommandException.failure(
          "cannot reach a node at " + endpoint + " (" + Trust.reason(e) + ")");
    } catch (IOException e) {
      throw CommandException.failure("cannot reach a node at " + endpoint);
    }
  }

  private URI page(String path) throws CommandException {
    try {
      URI uri = URI.create(endpoint);
      if (uri.getHost() == null || !String.valueOf(uri.getScheme()).matches("https?")) {
        throw new IllegalArgumentException("no host");
      }
      return uri.resolve(path);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(
          "--endpoint: '" + endpoint + "' is not a URL such as " + DEFAULT);
    }
  }
}
