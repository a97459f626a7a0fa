package dev.evenkeel.frontend.api.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Detects whether text needs JSON escaping, eight bytes at a time. This is a hot path, because a
/// page of items is mostly plain text.
final class Escapes {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final long ONES = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;
  private static final int FIRST_PLAIN = 0x20;

  private Escapes() {}

  /// Copies UTF-8 text that needs no JSON escaping, meaning it has no quotation marks, backslashes
  /// or control characters below U+0020.
  ///
  /// @return false if the text needs escaping; the copied bytes must then be discarded
  static boolean copyPlain(byte[] text, int from, int length, byte[] into, int at) {
    if (length < Long.BYTES) {
      return copyShort(text, from, length, into, at);
    }
    int last = length - Long.BYTES;
    long found = 0;
    for (int i = 0; i < last; i += Long.BYTES) {
      long word = (long) WORDS.get(text, from + i);
      WORDS.set(into, at + i, word);
      found |= escapeBits(word);
    }
    // The last word may overlap bytes that were already copied.
    long word = (long) WORDS.get(text, from + last);
    WORDS.set(into, at + last, word);
    return ((found | escapeBits(word)) & HIGH_BITS) == 0;
  }

  private static boolean copyShort(byte[] text, int from, int length, byte[] into, int at) {
    for (int i = 0; i < length; i++) {
      int each = text[from + i];
      if ((each >= 0 && each < FIRST_PLAIN) || each == '"' || each == '\\') {
        return false;
      }
      into[at + i] = (byte) each;
    }
    return true;
  }

  /// Returns a word in which some byte has its high bit set if and only if a byte of the input
  /// needs escaping.
  ///
  /// Flipping bit 1 maps the quotation mark to 0x20 and keeps control characters below it, so one
  /// subtraction detects both. A second one detects the backslash. A byte below the bound borrows
  /// into its high bit. Non-ASCII bytes, whose high bit was already set, are masked out.
  private static long escapeBits(long word) {
    long quotes = (word ^ ONES * ('"' ^ FIRST_PLAIN)) - ONES * (FIRST_PLAIN + 1);
    long backslashes = (word ^ ONES * '\\') - ONES;
    return (quotes | backslashes) & ~word;
  }
}
