package dev.evenkeel.chaos;

import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A client that retries as boto3 does for DynamoDB by default: up to ten attempts with exponential
/// backoff. Like a load balancer, it moves to the next process only if a connection fails or the
/// process is not ready.
final class RetryingClient implements AutoCloseable {
  private static final int ATTEMPTS = 10;
  private static final Duration FIRST_DELAY = Duration.ofMillis(50);

  private final RegionProcesses region;
  private final int first;
  private final List<Session> sessions = new ArrayList<>();
  private int attemptsMax;

  /// @param first selects the process that receives each first attempt, modulo their number
  RetryingClient(RegionProcesses region, int first) {
    this.region = region;
    this.first = first;
    for (int i = 0; i < region.processes(); i++) {
      int process = (first + i) % region.processes();
      sessions.add(new Session(() -> region.connect(process)));
    }
  }

  /// Returns the body of a successful response.
  ///
  /// @param ifRepeated errors that count as success in a retry, because they show that an earlier
  ///   attempt took effect
  /// @throws AssertionError if the request fails
  Map<?, ?> call(String operation, String body, String... ifRepeated) {
    Response response = send(operation, body, ifRepeated);
    if (!response.isSuccess()) {
      throw new AssertionError(operation + " failed: " + response + " for " + body);
    }
    return response.body().isEmpty() ? Map.of() : response.json();
  }

  /// Returns the first response that an SDK would not retry.
  ///
  /// @throws AssertionError if there is none after the last attempt
  Response send(String operation, String body, String... ifRepeated) {
    @Nullable Response response = null;
    int target = 0;
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      if (attempt > 1) {
        Await.sleep(FIRST_DELAY.multipliedBy(1L << (attempt - 2)));
      }
      attemptsMax = Math.max(attemptsMax, attempt);
      Session session = sessions.get(target % sessions.size());
      response = session.isOpen() ? session.call(operation, body) : null;
      if (response == null) {
        target++;
      } else if (attempt > 1 && Stream.of(ifRepeated).anyMatch(response::isError)) {
        return new Response(200, "{}");
      } else if (!response.isRetryable() && !response.isError("TransactionInProgressException")) {
        return response;
      } else if (!isReady(first + target)) {
        target++;
      }
      System.out.printf("%s attempt %d of %s: %s%n", Instant.now(), attempt, operation, response);
    }
    throw new AssertionError(
        "%s failed after %d attempts: %s for %s".formatted(operation, ATTEMPTS, response, body));
  }

  private boolean isReady(int process) {
    try (Connection connection = region.connect(process % region.processes())) {
      return connection.get("/health/ready").isSuccess();
    } catch (IOException unreachable) {
      return false;
    }
  }

  /// Returns the highest number of attempts that a request has needed.
  int attemptsMax() {
    return attemptsMax;
  }

  @Override
  public void close() {
    sessions.forEach(Session::close);
  }
}
