package dev.evenkeel.frontend.auth;

import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Thread-local SHA-256 and HMAC-SHA-256 instances, which avoid allocating them per request.
final class Digests {
  private static final String HMAC = "HmacSHA256";
  private static final ThreadLocal<Digests> PER_THREAD = ThreadLocal.withInitial(Digests::new);

  private final MessageDigest sha256;
  private final Mac hmac;

  /// The key that `hmac` is initialized with.
  private @Nullable SecretKeySpec hmacKey;

  private Digests() {
    try {
      sha256 = MessageDigest.getInstance("SHA-256");
      hmac = Mac.getInstance(HMAC);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }

  static Digests forCurrentThread() {
    return PER_THREAD.get();
  }

  /// Returns the SHA-256 hash in lowercase hexadecimal.
  String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(sha256.digest(bytes));
  }

  /// @param text the input; each character represents one byte
  @SuppressWarnings("ReferenceEquality")
  byte[] hmac(SecretKeySpec key, String text) {
    try {
      if (key != hmacKey) {
        hmac.init(key);
        hmacKey = key;
      }
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("HMAC rejected a raw key", e);
    }
    return hmac.doFinal(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  static SecretKeySpec key(byte[] bytes) {
    return new SecretKeySpec(bytes, HMAC);
  }
}
