package dev.evenkeel.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Calls the admin API of a server without access keys.
final class AdminClient {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /// A reset loads the initial tables again.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final Pattern MESSAGE = Pattern.compile("\"[mM]essage\":\"(.*)\"}");
  private static final int OK = 200;

  private AdminClient() {}

  /// @throws IllegalStateException if the server rejects the request
  static void call(URI endpoint, String route, String json) {
    HttpRequest request =
        HttpRequest.newBuilder(endpoint.resolve("/admin/v1/" + route))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json))
            .build();
    try {
      HttpResponse<String> response = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != OK) {
        Matcher message = MESSAGE.matcher(response.body());
        throw new IllegalStateException(
            "Evenkeel rejected "
                + route
                + ": "
                + (message.find() ? message.group(1) : "status " + response.statusCode()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot call " + request.uri(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for Evenkeel", e);
    }
  }
}
