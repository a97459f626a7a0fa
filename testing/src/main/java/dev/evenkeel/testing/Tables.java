package dev.evenkeel.testing;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A minimal client that deletes all tables on a server.
final class Tables {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int OK = 200;

  private static final Pattern LIST = Pattern.compile("\"TableNames\"\\s*:\\s*\\[([^]]*)]");
  private static final Pattern NAME = Pattern.compile("\"([^\"]+)\"");

  private final URI endpoint;

  Tables(Evenkeel evenkeel) {
    this.endpoint = evenkeel.endpoint();
  }

  /// @return whether all tables were deleted
  boolean deleteAll() throws InterruptedException {
    try {
      long start = System.nanoTime();
      List<String> names = names();
      while (!names.isEmpty() && System.nanoTime() - start < TIMEOUT.toNanos()) {
        for (String name : names) {
          delete(name);
        }
        names = names();
      }
      return names.isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  private List<String> names() throws IOException, InterruptedException {
    Matcher list = LIST.matcher(call("ListTables", "{}").body());
    if (!list.find()) {
      throw new IOException(endpoint + " returned an invalid ListTables response");
    }
    return NAME.matcher(list.group(1)).results().map((MatchResult name) -> name.group(1)).toList();
  }

  /// Deletion is rejected if the table is protected or being updated. In that case, disables
  /// protection so that a later attempt can succeed.
  private void delete(String name) throws IOException, InterruptedException {
    String table = "\"TableName\":\"" + name + "\"";
    if (call("DeleteTable", "{" + table + "}").statusCode() != OK) {
      call("UpdateTable", "{" + table + ",\"DeletionProtectionEnabled\":false}");
    }
  }

  private HttpResponse<String> call(String operation, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(endpoint)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/x-amz-json-1.0")
            .header("X-Amz-Target", "DynamoDB_20120810." + operation)
            .header("X-Amz-Date", "20260101T000000Z")
            .header(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=any/20260101/local/dynamodb/aws4_request,"
                    + " SignedHeaders=host;x-amz-date, Signature=0")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
  }
}
