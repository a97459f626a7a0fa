package dev.evenkeel.tools.bench;

import dev.evenkeel.tools.client.Signer;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/// Ensures that the table exists before the run starts. Sends one blocking request at a time.
final class TableSetup {
  private static final Pattern STATUS = Pattern.compile("\"TableStatus\"\\s*:\\s*\"([A-Z_]+)\"");
  private static final Pattern MESSAGE =
      Pattern.compile("\"[mM]essage\"\\s*:\\s*\"((?:[^\"\\\\]|\\\\.)*)\"");
  private static final Duration WAIT_MAX = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofMillis(200);

  private final BenchOptions.Target target;
  private final Signer signer;
  private final boolean isSorted;

  TableSetup(BenchOptions options, Signer signer) {
    this.target = options.target();
    this.signer = signer;
    this.isSorted = options.data().collection() > 1;
  }

  /// Creates the table if it does not exist, and waits until it is active.
  ///
  /// @return whether the table was created
  boolean ensure(String table) throws BenchFailure {
    try (HttpClient client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(target.timeout())
            .sslContext(target.trust().context())
            .build()) {
      HttpResponse<String> described = call(client, "DescribeTable", named(table));
      boolean missing = described.body().contains("ResourceNotFoundException");
      if (missing) {
        require(call(client, "CreateTable", createTable(table)), "CreateTable");
        described = call(client, "DescribeTable", named(table));
      }
      awaitActive(client, table, described);
      return missing;
    }
  }

  private void awaitActive(HttpClient client, String table, HttpResponse<String> first)
      throws BenchFailure {
    HttpResponse<String> described = first;
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    while (true) {
      require(described, "DescribeTable");
      Matcher status = STATUS.matcher(described.body());
      if (status.find() && status.group(1).equals("ACTIVE")) {
        return;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new BenchFailure("timed out waiting for table %s to become ACTIVE", table);
      }
      pause();
      described = call(client, "DescribeTable", named(table));
    }
  }

  private static void pause() throws BenchFailure {
    try {
      boolean never = new CountDownLatch(1).await(POLL.toMillis(), TimeUnit.MILLISECONDS);
      if (never) {
        throw new IllegalStateException("the latch was unexpectedly released");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BenchFailure("interrupted");
    }
  }

  private static String named(String table) {
    return "{\"TableName\":\"" + table + "\"}";
  }

  private String createTable(String table) {
    String definition = ",{\"AttributeName\":\"sk\",\"AttributeType\":\"S\"}";
    String element = ",{\"AttributeName\":\"sk\",\"KeyType\":\"RANGE\"}";
    return "{\"TableName\":\""
        + table
        + "\",\"BillingMode\":\"PAY_PER_REQUEST\","
        + "\"AttributeDefinitions\":[{\"AttributeName\":\"pk\",\"AttributeType\":\"S\"}"
        + (isSorted ? definition : "")
        + "],\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}"
        + (isSorted ? element : "")
        + "]}";
  }

  private void require(HttpResponse<String> response, String operation) throws BenchFailure {
    if (response.statusCode() != 200) {
      Matcher message = MESSAGE.matcher(response.body());
      throw new BenchFailure(
          "%s returned HTTP %s for %s%s",
          target.endpoint(),
          response.statusCode(),
          operation,
          message.find() ? ": " + message.group(1) : "");
    }
  }

  private HttpResponse<String> call(HttpClient client, String operation, String body)
      throws BenchFailure {
    String name = "DynamoDB_20120810." + operation;
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    Signer.Signed signed = signer.sign(name, bytes);
    String token = signer.sessionToken();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(target.endpoint() + "/"))
            .timeout(target.timeout())
            .header("Content-Type", Signer.CONTENT_TYPE)
            .header("X-Amz-Target", name)
            .header("X-Amz-Date", signed.stamp())
            .header("Authorization", signed.authorization())
            .POST(HttpRequest.BodyPublishers.ofByteArray(bytes));
    if (token != null) {
      request.header("X-Amz-Security-Token", token);
    }
    try {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw unreachable(target.endpoint(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BenchFailure("interrupted");
    }
  }

  /// Returns a failure with a one-line explanation of why `endpoint` is unreachable.
  static BenchFailure unreachable(URI endpoint, Throwable cause) {
    String reason =
        cause instanceof SSLException failure ? Trust.reason(failure) : cause.getMessage();
    if (reason == null) {
      boolean refused = cause instanceof ConnectException;
      reason = refused ? "connection refused" : cause.getClass().getSimpleName();
    }
    return new BenchFailure("cannot reach %s (%s)", endpoint, reason);
  }
}
