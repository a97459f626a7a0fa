package dev.evenkeel.runtime;

import dev.evenkeel.environment.ConnectionFailure;
import dev.evenkeel.pem.OwnCertificate;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// TLS for the clients of this node, who need no certificate of their own. Files that change are
/// read again.
public final class EndpointTls implements Supplier<SslContext> {
  /// How often [#look] is to be called.
  public static final Duration LOOK = Duration.ofSeconds(5);

  /// AWS's older SDKs and tools know only the second.
  private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  private final CertificateFiles<Shown> files;

  private EndpointTls(CertificateFiles<Shown> files) {
    this.files = files;
  }

  /// @param certificate in PEM form, with those that lead to the authority
  /// @param key of the certificate, without a password; may be the same file
  /// @throws IOException in one sentence, when they cannot be used. A certificate that is out of
  ///   date can: not to start would be worse
  public static EndpointTls open(Path certificate, Path key) throws IOException {
    EndpointTls tls =
        new EndpointTls(
            new CertificateFiles<>(
                "of clients", List.of(certificate, key), () -> Shown.read(certificate, key)));
    tls.look();
    return tls;
  }

  /// For the next connection.
  @Override
  public SslContext get() {
    return files.current().context();
  }

  /// Takes new files up, and says in the log what clients will find wrong.
  public void look() {
    files.look();
  }

  /// What clients on this machine have to call a server that listens there: what the certificate
  /// says.
  public String host(InetAddress address) {
    X509Certificate own = files.current().own();
    List<String> names =
        NodeCertificates.names(own).stream().filter(name -> !name.startsWith("*")).toList();
    String number = address.getHostAddress();
    if (names.isEmpty() || NodeCertificates.addresses(own).contains(number)) {
      return number;
    }
    boolean isLocal = address.isLoopbackAddress() && names.contains("localhost");
    return isLocal ? "localhost" : names.getFirst();
  }

  private record Shown(X509Certificate own, List<X509Certificate> all, SslContext context)
      implements CertificateFiles.Read {
    static Shown read(Path certificate, Path key) throws IOException {
      try {
        OwnCertificate own = OwnCertificate.read(certificate, key);
        return new Shown(
            own.certificate(),
            own.chain(),
            SslContextBuilder.forServer(own.key(), own.shown())
                .sslProvider(SslProvider.JDK)
                .protocols(PROTOCOLS)
                .build());
      } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
        throw new IOException(
            "cannot use certificate " + certificate + " and key " + key + ": " + e.getMessage(), e);
      }
    }

    @Override
    public @Nullable ConnectionFailure complaint() {
      return PeerTrust.complaint(own, PeerTrust.Use.ENDPOINT);
    }
  }
}
