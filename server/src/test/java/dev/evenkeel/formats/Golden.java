package dev.evenkeel.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// An entry of the file `version-N.txt`, which holds the formats that cluster version N introduced.
///
/// ```
/// entry = "ignorable"? ‖ format ‖ key? ‖ bytes ‖ newline ‖ two spaces ‖ the decoded value, as Values describes it
/// ```
///
/// The key and the bytes are hexadecimal or quoted text. Lines that start with `#` are comments.
///
/// @param isIgnorable whether all earlier versions read the sample and safely skip what is new in
///   it
public record Golden(int version, int line, boolean isIgnorable, Sample sample, String value) {
  private static final int FIRST_VERSION = 2;
  private static final String IGNORABLE = "ignorable ";

  private static final Pattern WORD = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\S+");

  /// Returns the entries of all versions, oldest first.
  public static List<Golden> all() {
    List<Golden> all = new ArrayList<>();
    for (int version = FIRST_VERSION; ; version++) {
      try (InputStream in = Golden.class.getResourceAsStream(file(version))) {
        if (in == null) {
          return all;
        }
        all.addAll(parse(version, new String(in.readAllBytes(), UTF_8).lines().toList()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static List<Golden> parse(int version, List<String> lines) {
    List<Golden> entries = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).matches("|[# ].*")) {
        boolean isIgnorable = lines.get(i).startsWith(IGNORABLE);
        String line = lines.get(i).substring(isIgnorable ? IGNORABLE.length() : 0);
        List<String> words = WORD.matcher(line).results().map(MatchResult::group).toList();
        byte[] key = words.size() > 2 ? bytes(words.get(1)) : new byte[0];
        Sample sample = new Sample(words.getFirst(), key, bytes(words.getLast()));
        String value = i + 1 < lines.size() ? lines.get(i + 1).strip() : "";
        entries.add(new Golden(version, i + 1, isIgnorable, sample, value));
      }
    }
    return entries;
  }

  private static byte[] bytes(String word) {
    return word.startsWith("\"")
        ? word.substring(1, word.length() - 1).translateEscapes().getBytes(UTF_8)
        : HexFormat.of().parseHex(word);
  }

  static String file(int version) {
    return "version-" + version + ".txt";
  }

  @Override
  public String toString() {
    return file(version) + ":" + line + " (" + sample.format() + ")";
  }
}
