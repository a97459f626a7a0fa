package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.ConnectionFailure.Kind;
import dev.evenkeel.platform.pem.Authorities;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Validates node certificates with the JDK's trust manager, and explains failures in terms that an
/// operator can act on.
final class PeerTrust extends X509ExtendedTrustManager {
  private static final String ANY_USAGE = "2.5.29.37.0";

  private final X509ExtendedTrustManager jdk;

  /// The role in which a certificate is presented.
  enum Usage {
    SERVER("server", "1.3.6.1.5.5.7.3.1", Usage.NODE_ADVICE),
    CLIENT("client", "1.3.6.1.5.5.7.3.2", Usage.NODE_ADVICE),

    /// The server role toward API clients rather than other nodes.
    ENDPOINT("server", "1.3.6.1.5.5.7.3.1", "issue one with extendedKeyUsage=serverAuth");

    private static final String NODE_ADVICE =
        "a node is both client and server, so issue one with extendedKeyUsage=serverAuth,clientAuth";

    private final String text;
    private final String oid;
    private final String advice;

    Usage(String text, String oid, String advice) {
      this.text = text;
      this.oid = oid;
      this.advice = advice;
    }
  }

  /// Returns an exception that rejects a certificate, with the [ConnectionFailure] as its cause.
  private static CertificateException rejected(ConnectionFailure reason) {
    return new CertificateException(reason.message(), reason);
  }

  private PeerTrust(X509ExtendedTrustManager jdk) {
    this.jdk = jdk;
  }

  /// @param authorities the CAs that issue the nodes' certificates
  static PeerTrust trusting(Collection<X509Certificate> authorities)
      throws GeneralSecurityException {
    for (TrustManager each : Authorities.trustManagers(authorities)) {
      if (each instanceof X509ExtendedTrustManager jdk) {
        return new PeerTrust(jdk);
      }
    }
    throw new GeneralSecurityException("the JDK provides no X.509 trust manager");
  }

  /// Checks a certificate's validity period and key usage, but not its issuer. Returns null if it
  /// passes.
  static @Nullable ConnectionFailure problem(X509Certificate certificate, Usage... usages) {
    Instant now = Instant.now();
    Instant notAfter = certificate.getNotAfter().toInstant();
    Instant notBefore = certificate.getNotBefore().toInstant();
    if (now.isAfter(notAfter)) {
      return failure(
          Kind.CERTIFICATE_EXPIRED, certificate, "expired on " + notAfter + ": issue a new one");
    }
    if (now.isBefore(notBefore)) {
      return failure(
          Kind.CERTIFICATE_EXPIRED,
          certificate,
          "is valid only from " + notBefore + "; check the system clocks");
    }
    for (Usage usage : usages) {
      if (!allows(certificate, usage)) {
        return failure(
            Kind.WRONG_CERTIFICATE_USAGE,
            certificate,
            "is not valid for TLS "
                + usage.text
                + "s: "
                + usage.advice
                + " and keyUsage=digitalSignature");
      }
    }
    return null;
  }

  private static boolean allows(X509Certificate certificate, Usage usage) {
    boolean @Nullable [] keyUsage = certificate.getKeyUsage();
    if (keyUsage != null && !keyUsage[0]) {
      return false;
    }
    try {
      @Nullable List<String> usages = certificate.getExtendedKeyUsage();
      return usages == null || usages.contains(usage.oid) || usages.contains(ANY_USAGE);
    } catch (CertificateException _) {
      return false;
    }
  }

  private static ConnectionFailure failure(Kind kind, X509Certificate certificate, String detail) {
    return new ConnectionFailure(kind, describe(certificate) + " " + detail);
  }

  /// Describes a certificate for use in messages.
  static String describe(X509Certificate certificate) {
    List<String> names = NodeCertificates.names(certificate);
    return String.format(
        Locale.ROOT,
        "the certificate of %s",
        names.isEmpty() ? certificate.getSubjectX500Principal().getName() : names.getFirst());
  }

  /// A trust check performed by the JDK.
  private interface TrustCheck {
    void run() throws CertificateException;
  }

  private static void check(X509Certificate[] chain, Usage usage, TrustCheck jdk)
      throws CertificateException {
    ConnectionFailure problem = problem(chain[0], usage);
    if (problem != null) {
      throw rejected(problem);
    }
    try {
      jdk.run();
    } catch (CertificateException e) {
      throw rejected(
          new ConnectionFailure(
              Kind.CERTIFICATE_NOT_TRUSTED,
              describe(chain[0])
                  + " was not issued by a CA in --node-ca, or its chain is incomplete ("
                  + e.getMessage()
                  + ")",
              e));
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, Usage.CLIENT, () -> jdk.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, Usage.SERVER, () -> jdk.checkServerTrusted(chain, type, engine));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, Usage.CLIENT, () -> jdk.checkClientTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, Usage.SERVER, () -> jdk.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, Usage.CLIENT, () -> jdk.checkClientTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, Usage.SERVER, () -> jdk.checkServerTrusted(chain, type));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return jdk.getAcceptedIssuers();
  }
}
