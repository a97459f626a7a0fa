package dev.evenkeel.platform.pem;

import dev.evenkeel.platform.pem.PemFile.Block;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads certificates from files, ignoring any other content.
public final class PemCertificates {
  private static final Set<String> LABELS = Set.of("CERTIFICATE", "X509 CERTIFICATE", "PKCS7");

  private PemCertificates() {}

  /// Returns all certificates in a file; never empty.
  ///
  /// @throws GeneralSecurityException if there are none; the message names the file's actual format
  ///   and, if possible, a command that converts it
  public static List<X509Certificate> read(Path path) throws IOException, GeneralSecurityException {
    PemFile file = PemFile.read(path);
    List<X509Certificate> all = new ArrayList<>();
    if (file.form() == PemFile.Form.DER) {
      add(all, Files.readAllBytes(path), path);
    }
    for (Block block : file.blocks()) {
      if (LABELS.contains(block.label())) {
        add(all, block.der(), path);
      }
    }
    if (all.isEmpty()) {
      throw new CertificateException(file.missingMessage("certificate") + advice(file));
    }
    return all;
  }

  private static void add(List<X509Certificate> all, byte[] der, Path path)
      throws CertificateException {
    try {
      for (Certificate each :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(der))) {
        all.add((X509Certificate) each);
      }
    } catch (CertificateException e) {
      throw new CertificateException("a certificate in " + path + " is damaged", e);
    }
  }

  private static String advice(PemFile file) {
    boolean isTrusted =
        file.blocks().stream().anyMatch(block -> block.label().equals("TRUSTED CERTIFICATE"));
    if (isTrusted) {
      return ": " + file.conversionAdvice("x509");
    }
    return file.form() == PemFile.Form.PKCS12 ? ": " + file.conversionAdvice("pkcs12 -nokeys") : "";
  }

  /// Builds the chain from the key's certificate up to the CA, in the order that TLS requires. The
  /// input may be in any order.
  ///
  /// @return the chain, or an empty list if no certificate matches the key
  static List<X509Certificate> chain(List<X509Certificate> certificates, PrivateKey key)
      throws GeneralSecurityException {
    List<X509Certificate> remaining = new ArrayList<>(certificates);
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next = Optional.empty();
    for (X509Certificate each : certificates) {
      if (next.isEmpty() && matches(each, key)) {
        next = Optional.of(each);
      }
    }
    while (next.isPresent()) {
      X509Certificate last = next.get();
      chain.add(last);
      remaining.remove(last);
      next =
          remaining.stream()
              .filter(each -> each.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
              .findFirst();
    }
    return chain;
  }

  /// Whether the certificate verifies a signature made with the key.
  private static boolean matches(X509Certificate certificate, PrivateKey key)
      throws GeneralSecurityException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "EC" -> "SHA256withECDSA";
          case "RSA" -> "SHA256withRSA";
          default -> key.getAlgorithm();
        };
    if (!certificate.getPublicKey().getAlgorithm().equals(key.getAlgorithm())) {
      return false;
    }
    byte[] challenge = certificate.getSignature();
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update(challenge);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    signature.update(challenge);
    return signature.verify(signed);
  }
}
