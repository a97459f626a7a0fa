package dev.evenkeel.frontend.api.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Checks that a JSON body is well-formed Unicode. The parser accepts overlong UTF-8 encodings and
/// escapes of unpaired surrogates. Either would be returned altered, or would make two different
/// keys collide.
///
/// Runs as a separate pass before parsing. Source: RFC 3629, section 4; RFC 8259, section 7.
public final class UnicodeText {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final long ONES = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;
  private static final long BACKSLASHES = ONES * '\\';

  /// The length of a Unicode escape: a backslash, `u` and four hex digits.
  private static final int UNIT_ESCAPE_BYTES = 6;

  private static final byte[] QUESTION_MARK = {'\\', 'u', '0', '0', '3', 'f'};
  private static final int MALFORMED = -1;

  private UnicodeText() {}

  /// Whether the bytes are valid UTF-8 and every escaped surrogate is paired.
  public static boolean isWellFormed(byte[] json) {
    int at = afterPlain(json, 0);
    while (at < json.length) {
      byte first = json[at];
      if (first == '\\') {
        at = afterEscape(json, at);
      } else if (first < 0) {
        at = afterPair(json, at);
        at = at < json.length && json[at] < 0 ? afterCharacter(json, at) : at;
      } else {
        at = afterPlain(json, at);
      }
      if (at == MALFORMED) {
        return false;
      }
    }
    return true;
  }

  /// Returns a copy in which each escape of an unpaired surrogate is an escape of `?`.
  static byte[] withoutUnpairedSurrogates(byte[] json) {
    byte[] copy = json.clone();
    int at = 0;
    while (at < copy.length) {
      int next = copy[at] == '\\' ? afterEscape(copy, at) : at + 1;
      if (next == MALFORMED) {
        System.arraycopy(QUESTION_MARK, 0, copy, at, UNIT_ESCAPE_BYTES);
      } else {
        at = next;
      }
    }
    return copy;
  }

  /// Skips ASCII without escapes, eight bytes at a time.
  private static int afterPlain(byte[] json, int from) {
    int at = from;
    while (at <= json.length - Long.BYTES && isPlain((long) LONGS.get(json, at))) {
      at += Long.BYTES;
    }
    while (at < json.length && json[at] >= 0 && json[at] != '\\') {
      at++;
    }
    return at;
  }

  /// Whether none of the eight bytes is a backslash or above 0x7f.
  private static boolean isPlain(long eight) {
    return ((eight | ((eight ^ BACKSLASHES) - ONES)) & HIGH_BITS) == 0;
  }

  private static int afterEscape(byte[] json, int at) {
    int unit = escapedUnit(json, at);
    if (unit < 0) {
      // A different kind of escape, or an invalid one that the parser will reject.
      return at + 1 < json.length && json[at + 1] >= 0 ? at + 2 : at + 1;
    }
    int next = at + UNIT_ESCAPE_BYTES;
    if (!Character.isSurrogate((char) unit)) {
      return next;
    }
    int other = escapedUnit(json, next);
    boolean pair =
        other >= 0
            && Character.isHighSurrogate((char) unit)
            && Character.isLowSurrogate((char) other);
    return pair ? next + UNIT_ESCAPE_BYTES : MALFORMED;
  }

  /// Returns the UTF-16 unit escaped at this position, or a negative number if there is none.
  private static int escapedUnit(byte[] json, int at) {
    if (at + UNIT_ESCAPE_BYTES > json.length || json[at] != '\\' || json[at + 1] != 'u') {
      return -1;
    }
    int unit = 0;
    for (int i = at + 2; i < at + UNIT_ESCAPE_BYTES; i++) {
      int digit = Character.digit(json[i], 16);
      if (digit < 0) {
        return -1;
      }
      unit = unit * 16 + digit;
    }
    return unit;
  }

  /// Skips two-byte characters, which are used by most scripts other than Latin and Asian ones.
  private static int afterPair(byte[] json, int from) {
    int at = from;
    while (at + 1 < json.length && isPair(json[at], json[at + 1])) {
      at += 2;
    }
    return at;
  }

  /// Whether the bytes form a valid two-byte character: a lead byte from 0xc2 to 0xdf and a
  /// continuation byte.
  private static boolean isPair(byte first, byte second) {
    return first >= (byte) 0xc2 && first < (byte) 0xe0 && second < (byte) 0xc0;
  }

  private static int afterCharacter(byte[] json, int at) {
    int first = json[at] & 0xff;
    int length = length(first);
    if (length == 0 || at + length > json.length) {
      return MALFORMED;
    }
    int second = json[at + 1] & 0xff;
    if (second < minSecond(first) || second > maxSecond(first)) {
      return MALFORMED;
    }
    for (int i = at + 2; i < at + length; i++) {
      if ((json[i] & 0xc0) != 0x80) {
        return MALFORMED;
      }
    }
    return at + length;
  }

  /// Returns the length of the character that starts with this non-ASCII byte, or 0 if the byte is
  /// not a valid lead byte.
  private static int length(int first) {
    if (first < 0xc2 || first > 0xf4) {
      return 0;
    }
    return first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  }

  private static int minSecond(int first) {
    return switch (first) {
      case 0xe0 -> 0xa0;
      case 0xf0 -> 0x90;
      default -> 0x80;
    };
  }

  private static int maxSecond(int first) {
    return switch (first) {
      case 0xed -> 0x9f;
      case 0xf4 -> 0x8f;
      default -> 0xbf;
    };
  }
}
