package dev.evenkeel.platform.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The decoded content of a text file whose encoding was detected automatically.
///
/// @param text the content, without a byte order mark
/// @param isGuess whether the encoding was guessed, in which case non-ASCII characters may be wrong
public record DecodedText(String text, boolean isGuess) {
  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

  /// UTF-16 is assumed if more than one in this many bytes is zero. Fewer zeros suggest a damaged
  /// file.
  private static final int ZEROS_MIN = 32;

  /// Longest first, because the UTF-32LE byte order mark starts with that of UTF-16LE.
  private static final List<ByteOrderMark> MARKS =
      List.of(
          new ByteOrderMark(StandardCharsets.UTF_32LE, "\u00FF\u00FE\0\0"),
          new ByteOrderMark(StandardCharsets.UTF_32BE, "\0\0\u00FE\u00FF"),
          new ByteOrderMark(StandardCharsets.UTF_8, "\u00EF\u00BB\u00BF"),
          new ByteOrderMark(StandardCharsets.UTF_16LE, "\u00FF\u00FE"),
          new ByteOrderMark(StandardCharsets.UTF_16BE, "\u00FE\u00FF"));

  /// @param bytes the byte order mark, with one character per byte
  private record ByteOrderMark(Charset encoding, String bytes) {}

  public static DecodedText of(byte[] file) {
    ByteOrderMark mark = mark(file);
    int length = mark.bytes().length();
    return read(ByteBuffer.wrap(file, length, file.length - length), mark.encoding(), file);
  }

  /// Detects the likely encoding from the first bytes of a file.
  private static ByteOrderMark mark(byte[] file) {
    String beginning =
        new String(file, 0, Math.min(file.length, Integer.BYTES), StandardCharsets.ISO_8859_1);
    return MARKS.stream()
        .filter(mark -> beginning.startsWith(mark.bytes()))
        .findFirst()
        .orElseGet(() -> new ByteOrderMark(encoding(file), ""));
  }

  /// Detects the encoding of a file without a byte order mark. UTF-8 text has no zero bytes, while
  /// UTF-16 has one for every ASCII character.
  private static Charset encoding(byte[] file) {
    int[] zeros = new int[2];
    for (int i = 0; i < file.length; i++) {
      if (file[i] == 0) {
        zeros[i % 2]++;
      }
    }
    if (Math.max(zeros[0], zeros[1]) <= file.length / ZEROS_MIN) {
      return StandardCharsets.UTF_8;
    }
    return zeros[0] > zeros[1] ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
  }

  private static DecodedText read(ByteBuffer bytes, Charset encoding, byte[] file) {
    @Nullable String text = decoded(bytes, encoding);
    return text == null
        ? new DecodedText(new String(file, WINDOWS_1252), true)
        : new DecodedText(text, false);
  }

  /// Decodes the bytes strictly. Returns null if they are invalid in this encoding.
  private static @Nullable String decoded(ByteBuffer bytes, Charset encoding) {
    try {
      return encoding.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException _) {
      return null;
    }
  }
}
