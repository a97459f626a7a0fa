package dev.evenkeel.platform.pem;

import dev.evenkeel.platform.pem.PemFile.Block;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;

/// Reads an unencrypted private key from a PEM file in PKCS #8, PKCS #1 or SEC 1 format.
final class PemKey {
  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

  private PemKey() {}

  /// @throws GeneralSecurityException if there is no usable key; the message names the file's
  ///   actual format and, if possible, a command that converts it
  static PrivateKey read(Path path) throws IOException, GeneralSecurityException {
    PemFile file = PemFile.read(path);
    Optional<Block> key = file.blocks().stream().filter(Block::isKey).findFirst();
    if (key.isEmpty()) {
      throw new InvalidKeySpecException(file.missingMessage("private key") + advice(file));
    }
    if (key.get().isEncrypted()) {
      throw new InvalidKeySpecException(
          "the key in " + path + " is password-protected: " + file.conversionAdvice("pkey"));
    }
    PKCS8EncodedKeySpec encoded = new PKCS8EncodedKeySpec(pkcs8(key.get()));
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
      } catch (InvalidKeySpecException _) {
        // Try the next algorithm.
      }
    }
    throw new InvalidKeySpecException(
        "the key in " + path + " is damaged, or its algorithm is not one of " + ALGORITHMS);
  }

  private static byte[] pkcs8(Block key) throws InvalidKeySpecException {
    return switch (key.label()) {
      case "EC PRIVATE KEY" -> Der.fromSec1(key.der());
      case "RSA PRIVATE KEY" -> Der.fromPkcs1(key.der());
      default -> key.der();
    };
  }

  private static String advice(PemFile file) {
    return switch (file.form()) {
      case DER -> ": " + file.conversionAdvice("pkey -inform DER");
      case PKCS12 -> ": " + file.conversionAdvice("pkcs12 -nocerts -nodes");
      case PEM, OTHER -> "";
    };
  }
}
