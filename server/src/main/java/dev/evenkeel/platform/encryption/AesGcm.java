package dev.evenkeel.platform.encryption;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;

/// Avoids JDK-8371864, a bug in the AES-GCM of JDK 25.0.2 and earlier.
///
/// The JDK passes a byte array to its native routine one megabyte at a time, and then passes the
/// rest. On x64, that routine overruns a short rest. If the rest has 113 to 127 bytes, encryption
/// silently writes a wrong tag, and decryption rejects an intact object. The JDK passes only
/// multiples of 512 bytes from a `ByteBuffer`, so never give a cipher's `doFinal` an array.
public final class AesGcm {
  private static final System.Logger LOGGER = System.getLogger(AesGcm.class.getName());
  private static final Runtime.Version FIXED = Runtime.Version.parse("25.0.3");

  private AesGcm() {}

  /// Encrypts or decrypts the remaining bytes of `input`.
  public static byte[] doFinal(Cipher cipher, ByteBuffer input) throws GeneralSecurityException {
    byte[] output = new byte[cipher.getOutputSize(input.remaining())];
    cipher.doFinal(input, ByteBuffer.wrap(output));
    return output;
  }

  /// Logs a warning if the running JDK has the bug.
  public static void warnIfAffected() {
    Runtime.Version running = Runtime.version();
    if (running.feature() == FIXED.feature() && running.update() < FIXED.update()) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "JDK {0} has an encryption bug (JDK-8371864) that Evenkeel works around; upgrade to JDK {1} or later",
          running,
          FIXED);
    }
  }
}
