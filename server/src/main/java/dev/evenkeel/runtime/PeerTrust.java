package dev.evenkeel.runtime;

import dev.evenkeel.environment.ConnectionFailure;
import dev.evenkeel.environment.ConnectionFailure.Kind;
import dev.evenkeel.pem.Authorities;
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
  private static final String ANY_USE = "2.5.29.37.0";

  private final X509ExtendedTrustManager jdk;

  /// The role in which a certificate is presented.
  enum Use {
    SERVER("server", "1.3.6.1.5.5.7.3.1", Use.OF_NODES),
    CLIENT("client", "1.3.6.1.5.5.7.3.2", Use.OF_NODES),

    /// The server role toward API clients rather than other nodes.
    ENDPOINT("server", "1.3.6.1.5.5.7.3.1", "issue one with extendedKeyUsage=serverAuth");

    private static final String OF_NODES =
        "a node is both client and server, so issue one with extendedKeyUsage=serverAuth,clientAuth";

    private final String text;
    private final String oid;
    private final String advice;

    Use(String text, String oid, String advice) {
      this.text = text;
      this.oid = oid;
      this.advice = advice;
    }
  }

  /// Returns an exception that rejects a certificate, with the [ConnectionFailure] as its cause.
  private static CertificateException refused(ConnectionFailure why) {
    return new CertificateException(why.sentence(), why);
  }

  private PeerTrust(X509ExtendedTrustManager jdk) {
    this.jdk = jdk;
  }

  /// @param authorities the CAs that issue the nodes' certificates
  static PeerTrust in(Collection<X509Certificate> authorities) throws GeneralSecurityException {
    for (TrustManager each : Authorities.judges(authorities)) {
      if (each instanceof X509ExtendedTrustManager jdk) {
        return new PeerTrust(jdk);
      }
    }
    throw new GeneralSecurityException("the JDK provides no X.509 trust manager");
  }

  /// Checks a certificate's validity period and key usage, but not its issuer. Returns null if it
  /// passes.
  static @Nullable ConnectionFailure complaint(X509Certificate certificate, Use... uses) {
    Instant now = Instant.now();
    Instant until = certificate.getNotAfter().toInstant();
    Instant from = certificate.getNotBefore().toInstant();
    if (now.isAfter(until)) {
      return failure(
          Kind.CERTIFICATE_EXPIRED, certificate, "expired on " + until + ": issue a new one");
    }
    if (now.isBefore(from)) {
      return failure(
          Kind.CERTIFICATE_EXPIRED,
          certificate,
          "is valid only from " + from + "; check the system clocks");
    }
    for (Use use : uses) {
      if (!allows(certificate, use)) {
        return failure(
            Kind.CERTIFICATE_FOR_ANOTHER_USE,
            certificate,
            "is not valid for TLS " + use.text + "s: " + use.advice + " and keyUsage=digitalSignature");
      }
    }
    return null;
  }

  private static boolean allows(X509Certificate certificate, Use use) {
    boolean @Nullable [] keyUsage = certificate.getKeyUsage();
    if (keyUsage != null && !keyUsage[0]) {
      return false;
    }
    try {
      @Nullable List<String> uses = certificate.getExtendedKeyUsage();
      return uses == null || uses.contains(use.oid) || uses.contains(ANY_USE);
    } catch (CertificateException _) {
      return false;
    }
  }

  private static ConnectionFailure failure(Kind kind, X509Certificate certificate, String what) {
    return new ConnectionFailure(kind, text(certificate) + " " + what);
  }

  /// Describes a certificate for use in messages.
  static String text(X509Certificate certificate) {
    List<String> names = NodeCertificates.names(certificate);
    return String.format(
        Locale.ROOT,
        "the certificate of %s",
        names.isEmpty() ? certificate.getSubjectX500Principal().getName() : names.getFirst());
  }

  /// A trust check performed by the JDK.
  private interface Judgement {
    void run() throws CertificateException;
  }

  private static void judge(X509Certificate[] chain, Use use, Judgement jdk)
      throws CertificateException {
    ConnectionFailure complaint = complaint(chain[0], use);
    if (complaint != null) {
      throw refused(complaint);
    }
    try {
      jdk.run();
    } catch (CertificateException e) {
      throw refused(
          new ConnectionFailure(
              Kind.CERTIFICATE_NOT_TRUSTED,
              text(chain[0])
                  + " was not issued by a CA in --node-ca, or its chain is incomplete ("
                  + e.getMessage()
                  + ")",
              e));
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    judge(chain, Use.CLIENT, () -> jdk.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    judge(chain, Use.SERVER, () -> jdk.checkServerTrusted(chain, type, engine));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    judge(chain, Use.CLIENT, () -> jdk.checkClientTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    judge(chain, Use.SERVER, () -> jdk.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    judge(chain, Use.CLIENT, () -> jdk.checkClientTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    judge(chain, Use.SERVER, () -> jdk.checkServerTrusted(chain, type));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return jdk.getAcceptedIssuers();
  }
}
