package dev.evenkeel.tools.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Helpers shared by all HTTP requests to a server.
public final class Connections {
  private static final int CONNECT_MILLIS = 5_000;
  private static final int BAD_REQUEST = 400;

  static {
    // By default, the JDK keeps only five idle connections, however many threads use them.
    System.setProperty("http.maxConnections", "64");
    // It also closes them after five seconds, which is the canaries' interval. Every round would
    // then begin with a burst of TLS handshakes on the nodes' event loops.
    System.setProperty("http.keepAlive.time.server", "15");
  }

  private Connections() {}

  /// Creates and configures a connection without connecting it.
  ///
  /// @param trust the certificates to trust if the address uses HTTPS
  /// @param readTimeout the read timeout
  public static HttpURLConnection open(URI address, Trust trust, Duration readTimeout)
      throws IOException {
    HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
    trust.configure(connection);
    connection.setConnectTimeout((int) Math.min(CONNECT_MILLIS, readTimeout.toMillis()));
    connection.setReadTimeout((int) readTimeout.toMillis());
    connection.setInstanceFollowRedirects(false);
    return connection;
  }

  /// Reads the response body, regardless of the status.
  public static byte[] readBody(HttpURLConnection connection) throws IOException {
    boolean isSuccess = connection.getResponseCode() < BAD_REQUEST;
    try (InputStream in = isSuccess ? connection.getInputStream() : connection.getErrorStream()) {
      return in == null ? new byte[0] : in.readAllBytes();
    }
  }

  /// Returns the `Authorization` header for the user name and password in a URL.
  public static String basicAuthorization(URI url) {
    return "Basic " + Base64.getEncoder().encodeToString(url.getUserInfo().getBytes(UTF_8));
  }

  /// Sets the headers that a signature covers.
  ///
  /// @param token the session token, or null
  public static void sign(
      HttpURLConnection connection, String target, Signer.Signed signed, @Nullable String token) {
    connection.setRequestProperty("Content-Type", Signer.CONTENT_TYPE);
    connection.setRequestProperty("X-Amz-Target", target);
    connection.setRequestProperty("X-Amz-Date", signed.stamp());
    connection.setRequestProperty("Authorization", signed.authorization());
    if (token != null) {
      connection.setRequestProperty("X-Amz-Security-Token", token);
    }
  }
}
