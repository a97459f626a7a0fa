package dev.evenkeel.tools.client;

import dev.evenkeel.platform.pem.Authorities;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.platform.pem.PinnedCertificate;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// Determines which TLS server certificates the client trusts.
public final class Trust {
  /// Uses the JDK's default trust store.
  public static final Trust DEFAULT = new Trust(null, false);

  private static final String BUNDLE = "AWS_CA_BUNDLE";

  private final @Nullable SSLContext context;

  /// Kept, because connections are reused only with the same factory.
  private final @Nullable SSLSocketFactory sockets;

  private final boolean skipsHostnameCheck;

  private Trust(@Nullable SSLContext context, boolean skipsHostnameCheck) {
    this.context = context;
    this.sockets = context == null ? null : context.getSocketFactory();
    this.skipsHostnameCheck = skipsHostnameCheck;
  }

  /// Uses the CA bundle named by `AWS_CA_BUNDLE`, as the AWS CLI does, or else the default trust
  /// store.
  ///
  /// @throws IOException if the bundle is unusable
  public static Trust of(Map<String, String> variables) throws IOException {
    String bundle = variables.getOrDefault(BUNDLE, "");
    return bundle.isEmpty() ? DEFAULT : new Trust(context(Path.of(bundle), BUNDLE + ": "), false);
  }

  /// Trusts the public CAs, those in `AWS_CA_BUNDLE` and those in the given files. Use it for other
  /// services than the one that the bundle was set for, such as a webhook.
  ///
  /// @throws IOException if a file or the bundle is unusable
  public static Trust withPublic(Map<String, String> variables, Path... authorities)
      throws IOException {
    String bundle = variables.getOrDefault(BUNDLE, "");
    if (bundle.isEmpty() && authorities.length == 0) {
      return DEFAULT;
    }
    try {
      List<X509Certificate> all = new ArrayList<>(Authorities.ofJdk());
      if (!bundle.isEmpty()) {
        all.addAll(PemCertificates.read(Path.of(bundle)));
      }
      for (Path file : authorities) {
        all.addAll(PemCertificates.read(file));
      }
      return new Trust(context(all), false);
    } catch (GeneralSecurityException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Trusts only servers whose certificate is in the file or was issued by a certificate in it. The
  /// host name is not verified.
  ///
  /// @throws IOException if the file is unusable
  public static Trust only(Path certificate) throws IOException {
    return new Trust(context(certificate, ""), true);
  }

  /// Trusts only the server whose certificate has the given hash; see [PinnedCertificate].
  public static Trust pinned(String hash) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new PinnedCertificate(hash)}, null);
      return new Trust(context, true);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK supports TLS", e);
    }
  }

  private static SSLContext context(Path file, String errorPrefix) throws IOException {
    try {
      return context(PemCertificates.read(file));
    } catch (GeneralSecurityException | IOException e) {
      throw new IOException(errorPrefix + e.getMessage(), e);
    }
  }

  private static SSLContext context(List<X509Certificate> authorities)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, Authorities.trustManagers(authorities), null);
    return context;
  }

  /// Returns the context for a client that makes its own connections, and checks host names itself.
  public SSLContext context() {
    try {
      return context == null ? SSLContext.getDefault() : context;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK supports TLS", e);
    }
  }

  /// Configures a connection to trust only these certificates.
  void configure(HttpURLConnection connection) {
    if (sockets != null && connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(sockets);
      if (skipsHostnameCheck) {
        secure.setHostnameVerifier((_, _) -> true);
      }
    }
  }

  /// Returns a user-facing explanation of a TLS failure.
  public static String reason(SSLException failure) {
    String message = String.valueOf(failure.getMessage());
    return message.contains("certification path")
        ? "its certificate was issued by an unknown CA; set " + BUNDLE + " to the CA's PEM file"
        : "TLS connection failed: " + message;
  }
}
