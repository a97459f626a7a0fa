package dev.evenkeel.tools.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.runtime.Proxies;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// An HTTP client that is created on first use, because it starts a thread. It follows no redirect.
/// Thread-safe.
final class SharedHttpClient implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final Trust trust;
  private final Proxies proxies;
  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by `lock`.
  private @Nullable HttpClient client;

  SharedHttpClient(Trust trust, Proxies proxies) {
    this.proxies = proxies;
    this.trust = trust;
  }

  /// @param bytesMax the limit of the response's body
  CompletableFuture<HttpResponse<String>> send(HttpRequest request, int bytesMax) {
    return client()
        .sendAsync(
            withProxyLogin(request),
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofString(UTF_8), bytesMax));
  }

  /// An `Authenticator` would also intercept a destination's own status 401.
  private HttpRequest withProxyLogin(HttpRequest request) {
    List<String> login = proxies.login(request.uri());
    if (login.isEmpty()) {
      return request;
    }
    String encoded = Base64.getEncoder().encodeToString(String.join(":", login).getBytes(UTF_8));
    return HttpRequest.newBuilder(request, (_, _) -> true)
        .header("Proxy-Authorization", "Basic " + encoded)
        .build();
  }

  /// Describes why a request has failed.
  static String reason(@Nullable Throwable failure) {
    return switch (failure) {
      case SSLException tls -> Trust.reason(tls);
      case ConnectException _ -> "the connection was refused, or the host is unknown";
      case null -> "unknown error";
      default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    };
  }

  private HttpClient client() {
    lock.lock();
    try {
      if (client == null) {
        client =
            HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .proxy(proxies)
                .sslContext(trust.context())
                .executor(Runnable::run)
                .build();
      }
      return client;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      if (client != null) {
        client.shutdownNow();
      }
    } finally {
      lock.unlock();
    }
  }
}
