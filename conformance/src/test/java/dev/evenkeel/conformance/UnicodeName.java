package dev.evenkeel.conformance;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// A record in the sample application: a Unicode character, taken from the JDK's character data.
///
/// @param block the Unicode block, such as `GREEK`
/// @param code the code point
/// @param name the character name, such as `GREEK SMALL LETTER ALPHA`
record UnicodeName(String block, int code, String name) {
  /// Covers about 4,500 characters from the scripts of Europe, the Near East, India and Georgia.
  private static final int CODES_END = 0x1400;

  /// Returns all named characters below the limit, ordered by code point.
  static List<UnicodeName> all() {
    return IntStream.range(0, CODES_END)
        .filter(Character::isDefined)
        .mapToObj(code ->
            new UnicodeName(
                Character.UnicodeBlock.of(code).toString(), code, Character.getName(code)))
        .toList();
  }

  /// Returns the distinct words in the name.
  Set<String> words() {
    return new TreeSet<>(List.of(name.split(" ", -1)));
  }
}
