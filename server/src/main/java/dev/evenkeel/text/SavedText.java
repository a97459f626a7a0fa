package dev.evenkeel.text;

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
public record SavedText(String text, boolean isGuess) {
  static final Charset WINDOWS = Charset.forName("windows-1252");

  /// UTF-16 is assumed if more than one in this many bytes is zero. Fewer zeros suggest a damaged
  /// file.
  private static final int ZEROS_MIN = 32;

  /// Longest first, because the UTF-32LE byte order mark starts with that of UTF-16LE.
  private static final List<Mark> MARKS =
      List.of(
          new Mark(StandardCharsets.UTF_32LE, "\u00FF\u00FE\0\0"),
          new Mark(StandardCharsets.UTF_32BE, "\0\0\u00FE\u00FF"),
          new Mark(StandardCharsets.UTF_8, "\u00EF\u00BB\u00BF"),
          new Mark(StandardCharsets.UTF_16LE, "\u00FF\u00FE"),
          new Mark(StandardCharsets.UTF_16BE, "\u00FE\u00FF"));

  /// @param bytes the byte order mark, with one character per byte
  record Mark(Charset encoding, String bytes) {}

  public static SavedText of(byte[] file) {
    Mark mark = mark(file);
    int length = mark.bytes().length();
    return read(ByteBuffer.wrap(file, length, file.length - length), mark.encoding(), file);
  }

  /// Detects the likely encoding from the first bytes of a file.
  static Mark mark(byte[] file) {
    String beginning =
        new String(file, 0, Math.min(file.length, Integer.BYTES), StandardCharsets.ISO_8859_1);
    return MARKS.stream()
        .filter(mark -> beginning.startsWith(mark.bytes()))
        .findFirst()
        .orElseGet(() -> new Mark(encoding(file), ""));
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

  private static SavedText read(ByteBuffer letters, Charset encoding, byte[] file) {
    @Nullable String text = decoded(letters, encoding);
    return text == null
        ? new SavedText(new String(file, WINDOWS), true)
        : new SavedText(text, false);
  }

  /// Decodes the bytes strictly. Returns null if they are invalid in this encoding.
  private static @Nullable String decoded(ByteBuffer letters, Charset encoding) {
    try {
      return encoding.newDecoder().decode(letters).toString();
    } catch (CharacterCodingException _) {
      return null;
    }
  }
}
