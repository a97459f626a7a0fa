package dev.evenkeel.tools.push;

import dev.evenkeel.tools.client.Connections;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.SSLException;

/// Posts JSON to a URL. A user name and password in the URL are sent by basic authentication.
record JsonPost(URI url) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// Returns the post for a path below a base URL, unless the URL already ends with that path.
  static JsonPost below(URI base, String path) {
    String text = base.toString().replaceFirst("/+$", "");
    return new JsonPost(URI.create(text.endsWith(path) ? text : text + path));
  }

  /// @throws IOException unless the status is 2xx. The message names only the host, because the
  ///   rest of a URL may be a secret.
  void send(byte[] body) throws IOException {
    String host = url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    int status;
    try {
      HttpURLConnection connection =
          Connections.open(url, Trust.withPublic(System.getenv()), TIMEOUT);
      connection.setDoOutput(true);
      connection.setRequestProperty("Content-Type", "application/json");
      if (url.getUserInfo() != null) {
        connection.setRequestProperty("Authorization", Connections.basicAuthorization(url));
      }
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body);
      }
      status = connection.getResponseCode();
      connection.disconnect();
    } catch (SSLException e) {
      throw new IOException("cannot reach " + host + " (" + Trust.reason(e) + ")", e);
    } catch (IOException e) {
      throw new IOException("cannot reach " + host + " (" + e + ")", e);
    }
    if (status / 100 != 2) {
      throw new IOException(host + " returned HTTP " + status);
    }
  }
}
