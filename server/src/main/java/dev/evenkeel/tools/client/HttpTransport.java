package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.AttributeValue;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The [Transport] of real processes.
///
/// @param targets returns the credentials and the trusted certificates for an endpoint
/// @param timeout how long to wait for each response
public record HttpTransport(Function<Transport.Endpoint, Target> targets, Duration timeout)
    implements Transport {
  /// Longer than a leader election, and shorter than the interval between a canary's probes.
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  /// A canary that kept its connection would not notice an endpoint that accepts no new ones. It
  /// reconnects about once a minute, at random, so that the handshakes do not coincide.
  private static final int CALLS_PER_CONNECTION = 80;

  private static final Pattern IP_ADDRESS_URL =
      Pattern.compile("https://([0-9.]+|\\[.*])(:[0-9]+)?/?");

  public HttpTransport(Function<Transport.Endpoint, Target> targets) {
    this(targets, TIMEOUT);
  }

  /// Uses the same credentials and trusted certificates for every endpoint, with one exception.
  /// Certificates rarely name IP addresses, so a process that the cluster lists under its address
  /// must present the certificate that it has announced.
  public static HttpTransport like(Target target) {
    Map<String, Trust> pinned = new ConcurrentHashMap<>();
    return new HttpTransport(endpoint ->
        new Target(
            URI.create(endpoint.url()),
            target.region(),
            target.credentials(),
            endpoint.certificate().isEmpty() || !IP_ADDRESS_URL.matcher(endpoint.url()).matches()
                ? target.trust()
                : pinned.computeIfAbsent(endpoint.certificate(), Trust::pinned)));
  }

  public HttpTransport withTimeout(Duration other) {
    return new HttpTransport(targets, other);
  }

  @Override
  public Map<String, AttributeValue> call(
      Endpoint endpoint, String operation, AttributeValue.M request)
      throws ClientException, InterruptedException {
    try {
      DynamoClient client = new DynamoClient(targets.apply(endpoint), Duration.ZERO, timeout);
      if (ThreadLocalRandom.current().nextInt(CALLS_PER_CONNECTION) == 0) {
        client.closeConnections();
      }
      return client.callOnce(operation, request.values());
    } catch (IllegalArgumentException e) {
      // An endpoint that another process has announced must not stop this one.
      throw new ClientException(
          ClientException.UNREACHABLE, "invalid URL " + endpoint.url() + ": " + e.getMessage());
    }
  }
}
