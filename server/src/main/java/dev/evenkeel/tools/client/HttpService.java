package dev.evenkeel.tools.client;

import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.platform.environment.ServiceTransport;
import dev.evenkeel.platform.runtime.CredentialSource;
import dev.evenkeel.platform.runtime.Proxies;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Calls a service that is compatible with Kinesis or SQS, with signed requests.
public final class HttpService implements ServiceTransport, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /// An error may repeat a record of 10 MiB, in Base64.
  private static final int RESPONSE_BYTES_MAX = 16 << 20;

  /// Emulators reject a region that AWS does not have, such as Evenkeel's default.
  private static final String FALLBACK_REGION = "us-east-1";

  private static final Pattern AWS_REGION = Pattern.compile("[a-z]{2,4}-[a-z-]+-\\d+");

  private static final int OK = 200;
  private static final Pattern STALE_KEY =
      Pattern.compile(
          "ExpiredToken|InvalidClientTokenId|UnrecognizedClient|Signature|AccessDenied|InvalidSecurity");

  private final Signer.Service service;
  private final Set<String> names;
  private final Target target;
  private final CredentialSource keys;
  private final SharedHttpClient client;

  public HttpService(
      Signer.Service service,
      Set<String> names,
      URI endpoint,
      CredentialSource keys,
      Trust trust,
      Proxies proxies) {
    this.service = service;
    this.names = names;
    this.target = new Target(endpoint, FALLBACK_REGION, null, trust);
    this.keys = keys;
    this.client = new SharedHttpClient(trust, proxies);
  }

  @Override
  public Set<String> names() {
    return names;
  }

  @Override
  public Reply call(String region, String operation, byte[] body)
      throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<String>> pending =
        client.send(request(region, service.targetPrefix() + operation, body), RESPONSE_BYTES_MAX);
    try {
      HttpResponse<String> response = pending.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      if (response.statusCode() != OK && STALE_KEY.matcher(response.body()).find()) {
        // The caller's next attempt finds a session or key that was renewed in the meantime.
        keys.reload();
      }
      return new Reply(response.statusCode(), response.body());
    } catch (TimeoutException e) {
      throw new IOException(
          target.host() + " did not respond within " + TIMEOUT.toSeconds() + " s", e);
    } catch (ExecutionException e) {
      throw new IOException(
          "cannot reach " + target.host() + " (" + SharedHttpClient.reason(e.getCause()) + ")", e);
    } finally {
      pending.cancel(true);
    }
  }

  private HttpRequest request(String region, String operation, byte[] body) throws IOException {
    CredentialSource.@Nullable Key key = keys.resolve();
    Signer signer =
        new Signer(
            service,
            key == null ? null : new Credentials(key.id(), key.secret(), key.sessionToken()),
            AWS_REGION.matcher(region).matches() ? region : target.region(),
            target.host(),
            target.time());
    Signer.Signed signed = signer.sign(operation, body);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(target.endpoint())
            .header("Content-Type", service.contentType())
            .header("X-Amz-Target", operation)
            .header("X-Amz-Date", signed.stamp())
            .header("Authorization", signed.authorization())
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    @Nullable String token = signer.sessionToken();
    return (token == null ? request : request.header("X-Amz-Security-Token", token)).build();
  }

  @Override
  public void close() {
    client.close();
  }
}
