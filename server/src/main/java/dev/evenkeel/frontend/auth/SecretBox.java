package dev.evenkeel.frontend.auth;

import dev.evenkeel.platform.encryption.AesGcm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// Encrypts secrets for storage with AES-256-GCM.
final class SecretBox {
  static final int KEY_BYTES = 32;
  private static final String CIPHER = "AES/GCM/NoPadding";
  static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  static final int SEALED_BYTES_MIN = NONCE_BYTES + TAG_BITS / Byte.SIZE;

  private final SecretKey key;
  private final SecureRandom random;

  /// An encrypted secret.
  @SuppressWarnings("ArrayRecordComponent")
  record Sealed(byte[] nonce, byte[] text) {}

  SecretBox(byte[] key, SecureRandom random) {
    this.key = new SecretKeySpec(key, "AES");
    this.random = random;
  }

  /// @param owner authenticated as associated data, so that secrets cannot be swapped between
  ///   owners
  Sealed seal(String secret, String owner) {
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    try {
      Cipher cipher = cipher(Cipher.ENCRYPT_MODE, nonce, owner);
      return new Sealed(
          nonce, AesGcm.doFinal(cipher, ByteBuffer.wrap(secret.getBytes(StandardCharsets.UTF_8))));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available", e);
    }
  }

  /// @throws IOException if the secret was encrypted with another key or for another owner, or has
  ///   been modified
  String open(Sealed sealed, String owner) throws IOException {
    try {
      Cipher cipher = cipher(Cipher.DECRYPT_MODE, sealed.nonce(), owner);
      return new String(
          AesGcm.doFinal(cipher, ByteBuffer.wrap(sealed.text())), StandardCharsets.UTF_8);
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot decrypt the secret of " + owner + " with the master key", e);
    }
  }

  private Cipher cipher(int mode, byte[] nonce, String owner) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance(CIPHER);
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(owner.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }
}
