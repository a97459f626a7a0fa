package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ConnectionFailure;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.pem.OwnCertificate;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.platform.runtime.NetworkOptions.TlsFiles;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// The mutual TLS configuration between nodes. Both sides present a certificate issued by the
/// cluster's CA.
///
/// Host names are not verified, because a certificate identifies a node and nodes can move.
///
/// @param own this node's certificate
/// @param all its chain and the trusted CAs
/// @param client the context for outgoing connections
/// @param server the context for incoming connections
record NodeCertificates(
    X509Certificate own, List<X509Certificate> all, SslContext client, SslContext server)
    implements CertificateFiles.Loaded {
  private static final String PROTOCOL = "TLSv1.3";
  private static final String ROUTER = "router";
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  /// @param node the node that the certificate must name, or 0 for any
  /// @throws IOException with a one-line message if peers would reject these certificates
  static NodeCertificates read(TlsFiles files, int node) throws IOException {
    try {
      OwnCertificate identity = OwnCertificate.read(files.certificate(), files.key());
      X509Certificate own = identity.certificate();
      List<X509Certificate> authorities = PemCertificates.read(files.authority());
      PeerTrust trust = PeerTrust.trusting(authorities);
      validate(own, node);
      trust.checkServerTrusted(identity.chainArray(), "UNKNOWN");
      return new NodeCertificates(
          own,
          Stream.concat(identity.chain().stream(), authorities.stream()).toList(),
          SslContextBuilder.forClient()
              .sslProvider(SslProvider.JDK)
              .protocols(PROTOCOL)
              .keyManager(identity.key(), identity.chainArray())
              .trustManager(trust)
              .endpointIdentificationAlgorithm(null)
              .build(),
          SslContextBuilder.forServer(identity.key(), identity.chainArray())
              .sslProvider(SslProvider.JDK)
              .protocols(PROTOCOL)
              .trustManager(trust)
              .clientAuth(ClientAuth.REQUIRE)
              .build());
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "cannot use certificate %s, key %s and CA %s: %s",
              files.certificate(),
              files.key(),
              files.authority(),
              e.getMessage()),
          e);
    }
  }

  private static void validate(X509Certificate own, int node) throws CertificateException {
    ConnectionFailure problem = problem(own);
    if (problem != null) {
      throw new CertificateException(problem.message());
    }
    if (node != 0 && !identifies(node, names(own))) {
      throw new CertificateException(
          PeerTrust.describe(own)
              + (node >= Network.FIRST_ROUTER
                  ? " is not for routers: pass --node with the number that it names, or issue one with subjectAltName=DNS:"
                      + ROUTER
                  : " does not name node "
                      + node
                      + ": issue one with subjectAltName=DNS:node-"
                      + node));
    }
  }

  @Override
  public @Nullable ConnectionFailure problem() {
    return problem(own);
  }

  private static @Nullable ConnectionFailure problem(X509Certificate own) {
    return PeerTrust.problem(own, PeerTrust.Usage.SERVER, PeerTrust.Usage.CLIENT);
  }

  /// Returns the DNS names in the peer's certificate.
  static List<String> names(SslHandler handler) throws SSLPeerUnverifiedException {
    Certificate[] chain = handler.engine().getSession().getPeerCertificates();
    return names((X509Certificate) chain[0]);
  }

  /// Returns the certificate's DNS subject alternative names.
  static List<String> names(X509Certificate certificate) {
    return names(certificate, DNS_NAME);
  }

  /// Returns the certificate's IP address subject alternative names, in Java's notation.
  static List<String> addresses(X509Certificate certificate) {
    return names(certificate, IP_ADDRESS);
  }

  private static List<String> names(X509Certificate certificate, int type) {
    List<String> names = new ArrayList<>();
    try {
      Collection<List<?>> all = certificate.getSubjectAlternativeNames();
      if (all != null) {
        all.stream()
            .filter(name -> name.get(0).equals(type))
            .forEach(name -> names.add(String.valueOf(name.get(1))));
      }
    } catch (CertificateParsingException _) {
      // Treat an unparsable extension as having no names.
      return List.of();
    }
    return names;
  }

  /// Whether any of the names identifies the given node.
  static boolean identifies(int node, List<String> names) {
    return hasName("node-" + node, names)
        || (node >= Network.FIRST_ROUTER && hasName(ROUTER, names));
  }

  private static boolean hasName(String wanted, List<String> names) {
    return names.stream().anyMatch(name -> name.equals(wanted) || name.startsWith(wanted + "."));
  }
}
