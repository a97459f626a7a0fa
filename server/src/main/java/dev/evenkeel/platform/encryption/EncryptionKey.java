package dev.evenkeel.platform.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// One of the operator's keys. Immutable.
public final class EncryptionKey {
  static final int BYTES = 32;
  static final int HEADER_BYTES = 52;
  static final int TAG_BYTES = 16;

  private static final byte[] MAGIC = {(byte) 0x89, 'E', 'K', 'S', 'E', 'A', 'L'};
  private static final byte VERSION = 1;
  private static final int ID_AT = 8;
  private static final int SALT_AT = 16;
  private static final int CHECKSUM_AT = 48;
  private static final int NONCE_BYTES = 12;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final byte[] secret;
  private final String id;

  EncryptionKey(byte[] secret) {
    this.secret = secret;
    this.id = HexFormat.of().formatHex(derive(new byte[BYTES], "evenkeel key ID"), 0, Long.BYTES);
  }

  public static EncryptionKey generate() {
    return new EncryptionKey(randomBytes());
  }

  private static byte[] randomBytes() {
    byte[] bytes = new byte[BYTES];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  public String id() {
    return id;
  }

  /// Returns the key's line in the key file.
  String line() {
    return id + " " + Base64.getEncoder().encodeToString(secret);
  }

  /// A faulty JDK or CPU can write an object that nobody can decrypt, which would go unnoticed
  /// until a restore. The result is therefore decrypted once before it is returned.
  ///
  /// @param name binds the result to its place
  /// @throws IOException if the result does not decrypt to the content
  public byte[] encrypt(String name, byte[] content) throws IOException {
    byte[] object = encryptUnverified(name, content);
    try {
      if (Arrays.equals(decrypt(name, object), content)) {
        return object;
      }
    } catch (DamagedObjectException _) {
      // Callers would take this exception for damage to a stored object.
    }
    throw new IOException(
        "cannot encrypt " + name + ": the result does not decrypt; check the JDK and the hardware");
  }

  private byte[] encryptUnverified(String name, byte[] content) {
    byte[] object = new byte[HEADER_BYTES + content.length + TAG_BYTES];
    ByteBuffer output =
        ByteBuffer.wrap(object)
            .put(MAGIC)
            .put(VERSION)
            .put(HexFormat.of().parseHex(id))
            .put(randomBytes());
    output.putInt(checksum(object));
    try {
      // See AesGcm for why these must be buffers.
      cipher(Cipher.ENCRYPT_MODE, name, object).doFinal(ByteBuffer.wrap(content), output);
      return object;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK supports AES-GCM", e);
    }
  }

  byte[] decrypt(String name, byte[] object) throws DamagedObjectException {
    if (object.length < HEADER_BYTES + TAG_BYTES) {
      throw new DamagedObjectException(name + " is damaged: it is truncated");
    }
    try {
      return AesGcm.doFinal(
          cipher(Cipher.DECRYPT_MODE, name, object),
          ByteBuffer.wrap(object).position(HEADER_BYTES));
    } catch (AEADBadTagException e) {
      throw new DamagedObjectException(
          name + " is damaged: it was changed or renamed after its encryption", e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK supports AES-GCM", e);
    }
  }

  private static boolean isEncrypted(byte[] start) {
    return Arrays.equals(Arrays.copyOf(start, MAGIC.length), MAGIC);
  }

  /// Returns the ID of the key that the start of an object names, or null if the object is not
  /// encrypted.
  public static @Nullable String idIn(String name, byte[] start) throws IOException {
    if (!isEncrypted(start)) {
      return null;
    }
    if (start.length < HEADER_BYTES
        || ByteBuffer.wrap(start).getInt(CHECKSUM_AT) != checksum(start)) {
      throw new DamagedObjectException(name + " is damaged: its header has a wrong checksum");
    }
    if (start[MAGIC.length] != VERSION) {
      throw new IOException(name + " was encrypted by a later release");
    }
    return HexFormat.of().formatHex(start, ID_AT, SALT_AT);
  }

  private static int checksum(byte[] object) {
    CRC32C crc = new CRC32C();
    crc.update(object, 0, CHECKSUM_AT);
    return (int) crc.getValue();
  }

  private Cipher cipher(int mode, String name, byte[] object) throws GeneralSecurityException {
    byte[] key = derive(Arrays.copyOfRange(object, SALT_AT, CHECKSUM_AT), "evenkeel object");
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(key, "AES"),
        new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[NONCE_BYTES]));
    cipher.updateAAD(object, 0, HEADER_BYTES);
    cipher.updateAAD(name.getBytes(UTF_8));
    return cipher;
  }

  private byte[] derive(byte[] salt, String purpose) {
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveData(
              HKDFParameterSpec.ofExtract()
                  .addIKM(secret)
                  .addSalt(salt)
                  .thenExpand(purpose.getBytes(UTF_8), BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK supports HKDF", e);
    }
  }
}
