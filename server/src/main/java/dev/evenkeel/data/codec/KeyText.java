package dev.evenkeel.data.codec;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;

/// Describes stored keys to operators.
public final class KeyText {
  private static final int PREFIX_BYTES = Long.BYTES + 1;

  private KeyText() {}

  /// Returns the kind of a key and its readable part. Strings appear as they are, and other bytes
  /// in hexadecimal.
  public static String of(byte[] key) {
    if (key.length < PREFIX_BYTES) {
      return escaped(key);
    }
    if (StoredKeys.isItem(key) && key.length > PREFIX_BYTES + StoredKeys.HASH_BYTES) {
      return "item "
          + escaped(Arrays.copyOfRange(key, PREFIX_BYTES + StoredKeys.HASH_BYTES, key.length));
    }
    String kind =
        Arrays.stream(StoredKeys.Kind.values())
            .filter(each -> StoredKeys.isOf(each, key))
            .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', ' '))
            .findFirst()
            .orElse("key");
    return kind + " " + HexFormat.of().formatHex(key, PREFIX_BYTES, key.length);
  }

  /// A zero byte and the byte after it end a string in a key. The parts of a key are separated by a
  /// slash.
  private static String escaped(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == 0 && i + 1 < bytes.length && bytes[i + 1] == 1) {
        text.append(++i + 1 < bytes.length ? " / " : "");
      } else if (bytes[i] >= ' ' && bytes[i] <= '~') {
        text.append((char) bytes[i]);
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits(bytes[i]));
      }
    }
    return text.toString();
  }
}
