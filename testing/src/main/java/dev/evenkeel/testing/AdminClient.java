package dev.evenkeel.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Calls the admin API of a server without access keys.
///
/// @param database the access key and region, for a server that isolates them; empty for none
record AdminClient(URI endpoint, String database) {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /// A reset loads the initial tables again.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final Pattern MESSAGE = Pattern.compile("\"[mM]essage\":\"(.*)\"}");
  private static final int OK = 200;

  /// Prints the warnings of the response.
  ///
  /// @throws IllegalStateException if the server rejects the request
  Json call(String route, String json) {
    Json response = send(route, json);
    response.list("warnings", String.class).forEach(AdminClient::warn);
    return response;
  }

  static void warn(String warning) {
    System.err.println("Evenkeel warning: " + warning);
  }

  /// Returns the new `warnings`, the test's `record`, and its `requests` if it has failed.
  Json reportTest(String name, boolean hasFailed) {
    try {
      return send(
          "test-report", "{\"Test\":" + Json.quoted(name) + ",\"Failed\":" + hasFailed + "}");
    } catch (IllegalStateException | UncheckedIOException e) {
      // A server without test controls has nothing to report, and a dead one has failed the test.
      return new Json(Map.of());
    }
  }

  private Json send(String route, String json) {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(endpoint.resolve("/admin/v1/" + route))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json));
    HttpRequest request =
        (database.isEmpty() ? builder : builder.header("X-Evenkeel-Database", database)).build();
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
      return Json.parse(response.body());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot call " + request.uri(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for Evenkeel", e);
    }
  }
}
