package dev.evenkeel.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.client.Connections;
import dev.evenkeel.client.Trust;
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
record RunningNode(String endpoint, Trust trust) {
  static final String DEFAULT = "http://127.0.0.1:8000";

  private static final int OK = 200;

  /// @param variables the environment variables, which may name a CA bundle
  static RunningNode at(String endpoint, Map<String, String> variables) throws Refusal {
    try {
      return new RunningNode(endpoint, Trust.of(variables));
    } catch (IOException e) {
      throw Refusal.because(String.valueOf(e.getMessage()));
    }
  }

  /// Sends a GET request and returns the response body.
  ///
  /// @param within how long to wait for the node
  String get(String path, Duration within) throws Refusal {
    return body("GET", path, within);
  }

  /// Sends a POST request and returns the response body.
  String post(String path, Duration within) throws Refusal {
    return body("POST", path, within);
  }

  private String body(String method, String path, Duration within) throws Refusal {
    URI page = page(path);
    try {
      HttpURLConnection connection = Connections.open(page, trust, within);
      connection.setRequestMethod(method);
      if (method.equals("POST")) {
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(0);
        connection.getOutputStream().close();
      }
      int status = connection.getResponseCode();
      String body = new String(Connections.answer(connection), UTF_8);
      if (status == HttpURLConnection.HTTP_UNAVAILABLE && path.equals("/status")) {
        throw Refusal.because("the node is starting or waiting for a quorum; retry later");
      }
      if (status != OK) {
        boolean says =
            Objects.requireNonNullElse(connection.getContentType(), "").startsWith("text/plain")
                && !body.isBlank();
        throw Refusal.because(says ? body.strip() : page + " returned HTTP " + status);
      }
      return body;
    } catch (SSLException e) {
      throw Refusal.because("cannot reach a node at " + endpoint + " (" + Trust.reason(e) + ")");
    } catch (IOException e) {
      throw Refusal.because("cannot reach a node at " + endpoint);
    }
  }

  private URI page(String path) throws Refusal {
    try {
      URI uri = URI.create(endpoint);
      if (uri.getHost() == null || !String.valueOf(uri.getScheme()).matches("https?")) {
        throw new IllegalArgumentException("no host");
      }
      return uri.resolve(path);
    } catch (IllegalArgumentException e) {
      throw Refusal.misuse("--endpoint: '" + endpoint + "' is not a URL such as " + DEFAULT);
    }
  }
}
