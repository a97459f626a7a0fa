package dev.evenkeel.platform.pem;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/// A server's certificate chain and private key.
///
/// @param chain the server's certificate, followed by the chain up to the CA
public record OwnCertificate(PrivateKey key, List<X509Certificate> chain) {
  public OwnCertificate {
    chain = List.copyOf(chain);
  }

  /// @param certificates a file with the chain in any order; it may contain unrelated certificates
  /// @param key the private key file; may be the same file
  /// @throws GeneralSecurityException if the files are unusable; the message explains why
  public static OwnCertificate read(Path certificates, Path key)
      throws IOException, GeneralSecurityException {
    PrivateKey privateKey = PemKey.read(key);
    List<X509Certificate> chain =
        PemCertificates.chain(PemCertificates.read(certificates), privateKey);
    if (chain.isEmpty()) {
      throw new CertificateException(
          "the key does not match the certificate; for a matching pair, these commands print the"
              + " same output: openssl x509 -noout -pubkey -in "
              + PemFile.quoted(certificates)
              + "; openssl pkey -pubout -in "
              + PemFile.quoted(key));
    }
    return new OwnCertificate(privateKey, chain);
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /// Returns the chain as an array, as TLS libraries expect.
  public X509Certificate[] chainArray() {
    return chain.toArray(X509Certificate[]::new);
  }
}
