package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.pem.OwnCertificate;
import dev.evenkeel.platform.pem.PinnedCertificate;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The TLS configuration for client connections. Clients do not need certificates of their own. The
/// files are reloaded when they change.
public final class EndpointTls implements Supplier<SslContext> {
  /// How often [#poll] should be called.
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /// Older AWS SDKs and tools support only TLS 1.2.
  private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  private final CertificateFiles<ServerCertificate> files;

  private EndpointTls(CertificateFiles<ServerCertificate> files) {
    this.files = files;
  }

  /// @param certificate a PEM file with the certificate and its chain
  /// @param key the unencrypted private key; may be the same file
  /// @throws IOException with a one-line message if the files are unusable; an expired certificate
  ///   is accepted, because failing to start would be worse
  public static EndpointTls open(Path certificate, Path key) throws IOException {
    EndpointTls tls =
        new EndpointTls(
            new CertificateFiles<>(
                "from clients",
                List.of(certificate, key),
                () -> ServerCertificate.read(certificate, key)));
    tls.poll();
    return tls;
  }

  /// Returns the TLS context for a new connection.
  @Override
  public SslContext get() {
    return files.current().context();
  }

  /// Reloads changed files and logs any problem that would make clients reject the certificate.
  public void poll() {
    files.poll();
  }

  /// Describes the certificates that expire soon or have expired.
  public List<String> expiring() {
    return files.expiring();
  }

  /// Returns the time at which the first certificate of the chain expires.
  public Instant expiry() {
    return files.expiry();
  }

  /// Returns the hash of the current certificate; see [PinnedCertificate].
  public String certificateHash() {
    return PinnedCertificate.hash(files.current().own());
  }

  /// Returns the host name or address that local clients must use to match the certificate, given
  /// the server's listen address.
  public String host(InetAddress address) {
    X509Certificate own = files.current().own();
    List<String> names =
        NodeCertificates.names(own).stream().filter(name -> !name.startsWith("*")).toList();
    String ipAddress = address.getHostAddress();
    if (names.isEmpty() || NodeCertificates.addresses(own).contains(ipAddress)) {
      return ipAddress;
    }
    boolean isLocal = address.isLoopbackAddress() && names.contains("localhost");
    return isLocal ? "localhost" : names.getFirst();
  }

  private record ServerCertificate(
      X509Certificate own, List<X509Certificate> all, SslContext context)
      implements CertificateFiles.Loaded {
    static ServerCertificate read(Path certificate, Path key) throws IOException {
      try {
        OwnCertificate own = OwnCertificate.read(certificate, key);
        return new ServerCertificate(
            own.certificate(),
            own.chain(),
            SslContextBuilder.forServer(own.key(), own.chainArray())
                .sslProvider(SslProvider.JDK)
                .protocols(PROTOCOLS)
                .build());
      } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
        throw new IOException(
            "cannot use certificate " + certificate + " and key " + key + ": " + e.getMessage(), e);
      }
    }

    @Override
    public @Nullable ConnectionFailure problem() {
      return PeerTrust.problem(own, PeerTrust.Usage.ENDPOINT);
    }
  }
}
