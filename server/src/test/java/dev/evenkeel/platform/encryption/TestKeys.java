package dev.evenkeel.platform.encryption;

import java.nio.ByteBuffer;

/// Numbered keys that are the same in every run.
public final class TestKeys {
  private TestKeys() {}

  public static EncryptionKey key(int number) {
    return new EncryptionKey(ByteBuffer.allocate(EncryptionKey.BYTES).putInt(number).array());
  }

  /// Returns the keys from 1 to the given one, which is active.
  public static EncryptionKeys upTo(int number) {
    return number == 0
        ? EncryptionKeys.NONE
        : upTo(number - 1).plus(key(number)).activating(key(number));
  }
}
