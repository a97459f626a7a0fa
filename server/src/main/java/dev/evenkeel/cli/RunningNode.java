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

/// The pages of a node that runs.
///
/// @param endpoint as the command line names it
/// @param trust whom to believe where that begins with https
record RunningNode(String endpoint, Trust trust) {
  static final String DEFAULT = "http://127.0.0.1:8000";

  private static final int OK = 200;

  /// @param variables of this process, which may name authorities
  static RunningNode at(String endpoint, Map<String, String> variables) throws Refusal {
    try {
      return new RunningNode(endpoint, Trust.of(variables));
    } catch (IOException e) {
      throw Refusal.because(String.valueOf(e.getMessage()));
    }
  }

  /// What a page shows.
  ///
  /// @param within how long the node may take
  String get(String path, Duration within) throws Refusal {
    return body("GET", path, within);
  }

  /// The same of a page that does something.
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
        throw Refusal.because(says ? body.strip() : page + " answers " + status);
      }
      return body;
    } catch (SSLException e) {
      throw Refusal.because("no node answers at " + endpoint + " (" + Trust.reason(e) + ")");
    } catch (IOException e) {
      throw Refusal.because("no node answers at " + endpoint);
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
      throw Refusal.misuse("--endpoint: '" + endpoint + "' is not like " + DEFAULT);
    }
  }
}
