package dev.evenkeel.tools.migrate;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.runtime.CredentialSource;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.RawJson;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.stream.HttpStream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// One server, with its credentials. Thread-safe.
///
/// Once the server has responded, transient failures are retried indefinitely, because an outage
/// must not end a migration that runs unattended for days.
public final class Endpoint {
  static final String STREAMS = HttpStream.SERVICE;
  static final String WRITE = "BatchWriteItem";

  private static final Backoff BACKOFF = Backoff.ofMillis(25, 5_000);
  private static final String NO_CREDENTIALS = "NoCredentials";
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;
  private static final int RETRIES_BEFORE_WARNING = 7;
  private static final long WARNING_INTERVAL_MILLIS = 30_000;

  /// AWS allows ten calls of DescribeStream per second, and other consumers need some of them.
  private static final long LISTING_NANOS = Duration.ofMillis(150).toNanos();

  private final AtomicLong listedNanos = new AtomicLong(System.nanoTime() - LISTING_NANOS);
  private final URI streams;
  private final Target target;
  private final CredentialSource credentials;
  private final Reporter reporter;
  private volatile boolean hasResponded;
  private volatile long warnedMillis;
  private volatile long unknownWriteMillis;

  /// @param target its credentials are ignored
  /// @param streams the URL of the Streams API, or null to derive it
  public Endpoint(
      Target target, @Nullable URI streams, CredentialSource credentials, Reporter reporter) {
    this.streams = streams == null ? HttpStream.url(target.endpoint()) : streams;
    this.target = target;
    this.credentials = credentials;
    this.reporter = reporter;
  }

  Target target() {
    return target;
  }

  /// Returns when the last write with an unknown outcome ended, in epoch milliseconds, or 0.
  long unknownWriteMillis() {
    return unknownWriteMillis;
  }

  Map<String, AttributeValue> call(String operation, AttributeValue request)
      throws IOException, InterruptedException {
    return Responses.members(send(operation, JsonText.bytes(request)).parse());
  }

  /// Sends a request that the migration can do without, so that a failure must not hold it up.
  Map<String, AttributeValue> callBriefly(String operation, AttributeValue request)
      throws ClientException, InterruptedException {
    return new DynamoClient(signed(target.endpoint()), Duration.ofSeconds(1))
        .call(operation, JsonText.bytes(request));
  }

  private Target signed(URI url) throws ClientException {
    return new Target(url, target.region(), currentCredentials(), target.trust());
  }

  /// Sends a request that changes nothing.
  RawJson send(String operation, byte[] request) throws IOException, InterruptedException {
    return send(operation, request, () -> {});
  }

  /// @param guard runs before each attempt, and fails if the change is no longer allowed. Days can
  ///   pass between two attempts.
  RawJson send(String operation, byte[] request, Workers.Task guard)
      throws IOException, InterruptedException {
    URI url = operation.startsWith(STREAMS) ? streams : target.endpoint();
    for (int retries = 0; ; retries++) {
      if (operation.equals(STREAMS + "DescribeStream")) {
        long now = System.nanoTime();
        Thread.sleep(
            Duration.ofNanos(
                listedNanos.updateAndGet(last -> now + Math.max(0, last + LISTING_NANOS - now))
                    - now));
      }
      guard.run();
      try {
        byte[] response = new DynamoClient(signed(url), Duration.ZERO).callRaw(operation, request);
        hasResponded = true;
        return new RawJson(response);
      } catch (ClientException e) {
        if (operation.equals(WRITE) && e.wasSent() && e.isServerFailure()) {
          unknownWriteMillis = System.currentTimeMillis();
        }
        String context = operation.replace(STREAMS, "") + " failed at " + url;
        if (!prepareRetry(e)) {
          throw new MigrationException(context, e);
        }
        pause(retries, context + ": " + e.reason());
      }
    }
  }

  private @Nullable Credentials currentCredentials() throws ClientException {
    try {
      CredentialSource.Key key = credentials.resolve();
      return key == null ? null : new Credentials(key.id(), key.secret(), key.sessionToken());
    } catch (IOException e) {
      throw new ClientException(NO_CREDENTIALS, String.valueOf(e.getMessage()));
    }
  }

  /// Returns whether the failure may be transient.
  private boolean prepareRetry(ClientException failure) {
    if (failure.code().equals("ExpiredTokenException") || failure.code().equals(NO_CREDENTIALS)) {
      return hasResponded && credentials.reload();
    }
    if (failure.reason().startsWith("Signature expired")
        || failure.code().equals("RequestExpired")) {
      // The network or a suspended machine has delayed the request, and the retry is signed again.
      return hasResponded;
    }
    boolean isRejected = failure.status() > 0 && failure.status() < SERVER_ERROR;
    return failure.isThrottled()
        || failure.status() == TOO_MANY_REQUESTS
        || (hasResponded && !isRejected);
  }

  /// Waits before a retry, and reports a problem that persists.
  void pause(int retries, String problem) throws InterruptedException {
    long now = System.currentTimeMillis();
    if (retries >= RETRIES_BEFORE_WARNING && now - warnedMillis > WARNING_INTERVAL_MILLIS) {
      warnedMillis = now;
      reporter.print("warning: " + problem + "; retrying");
    }
    long millis = BACKOFF.delay(retries).toMillis();
    Thread.sleep(ThreadLocalRandom.current().nextLong(millis / 2, millis + 1));
  }

  @Override
  public String toString() {
    return target.endpoint().toString();
  }
}
