package dev.evenkeel.tools.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.environment.PeerTransport;
import dev.evenkeel.platform.pem.Authorities;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Sends signed requests to other regions over HTTP or HTTPS.
///
/// It uses [HttpClient], because `HttpURLConnection` has no timeout for writing. A large request to
/// a region that has vanished would block until TCP gives up.
public final class HttpPeerTransport implements PeerTransport, AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  /// The slowest connection that a large request must succeed on.
  private static final long BYTES_PER_SECOND_MIN = 50_000;

  private static final int RESPONSE_BYTES_MAX = 16 << 20;
  private static final int ERROR_CHARS_MAX = 200;

  /// One client for each set of trusted certificates. Each is created on first use, because it
  /// starts a thread.
  private final Map<String, HttpClient> clients = new ConcurrentHashMap<>();

  private final InstantSource time;

  /// @param time the clock for signatures
  public HttpPeerTransport(InstantSource time) {
    this.time = time;
  }

  @Override
  public byte[] call(Address to, String operation, byte[] body)
      throws IOException, InterruptedException {
    Duration timeout = TIMEOUT.plusSeconds(body.length / BYTES_PER_SECOND_MIN);
    CompletableFuture<HttpResponse<byte[]>> pending;
    try {
      pending =
          clients
              .computeIfAbsent(to.authority(), HttpPeerTransport::client)
              .sendAsync(
                  request(to, operation, body),
                  HttpResponse.BodyHandlers.limiting(
                      HttpResponse.BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX));
    } catch (IllegalArgumentException e) {
      throw new IOException("cannot call " + to + ": " + e.getMessage(), e);
    }
    try {
      HttpResponse<byte[]> response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      if (response.statusCode() != HttpURLConnection.HTTP_OK) {
        throw new IOException(
            to + " returned HTTP " + response.statusCode() + ": " + reason(response.body()));
      }
      return response.body();
    } catch (TimeoutException e) {
      throw new IOException(to + " has not responded within " + timeout.toSeconds() + " s", e);
    } catch (ExecutionException e) {
      throw new IOException("cannot reach " + to + ": " + reason(e.getCause()), e);
    } finally {
      pending.cancel(true);
    }
  }

  private HttpRequest request(Address to, String operation, byte[] body) {
    Target target =
        new Target(
            URI.create(to.url()).resolve("/"),
            to.region(),
            new Credentials(to.keyId(), to.secret(), null));
    int port = target.endpoint().getPort();
    // The client omits a default port from the Host header, which the signature covers.
    boolean isDefault = port < 0 || port == (to.url().startsWith("https") ? 443 : 80);
    String host = target.endpoint().getHost() + (isDefault ? "" : ":" + port);
    Signer.Signed signed =
        new Signer(target.credentials(), to.region(), host, time).sign(SERVICE + operation, body);
    return HttpRequest.newBuilder(target.endpoint())
        .header("Content-Type", Signer.CONTENT_TYPE)
        .header("X-Amz-Target", SERVICE + operation)
        .header("X-Amz-Date", signed.stamp())
        .header("Authorization", signed.authorization())
        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
        .build();
  }

  /// @throws IllegalArgumentException if the certificates are malformed
  private static HttpClient client(String authority) {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .proxy(HttpClient.Builder.NO_PROXY)
            .executor(Runnable::run);
    if (authority.isEmpty()) {
      return builder.build();
    }
    try {
      List<X509Certificate> trusted =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(authority.getBytes(UTF_8)))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, Authorities.trustManagers(trusted), null);
      return builder.sslContext(context).build();
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("its CA certificate is malformed", e);
    }
  }

  private static String reason(@Nullable Throwable failure) {
    return switch (failure) {
      case SSLException tls when String.valueOf(tls.getMessage()).contains("certification path") ->
          "its certificate was issued by an unknown CA; pair the regions again with --ca";
      case ConnectException _ -> "the connection was refused, or the host is unknown";
      case null -> "unknown error";
      default -> Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    };
  }

  private static String reason(byte[] body) {
    String text = new String(body, 0, Math.min(body.length, ERROR_CHARS_MAX), UTF_8).strip();
    if (text.contains("UnknownOperationException")) {
      return "its release does not support global tables";
    }
    return text.contains("UnrecognizedClientException")
        ? "it does not accept this region's key; pair the regions again"
        : text;
  }

  @Override
  public void close() {
    clients.values().forEach(HttpClient::shutdownNow);
  }
}
