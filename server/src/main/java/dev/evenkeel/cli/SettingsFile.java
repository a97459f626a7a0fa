package dev.evenkeel.cli;

import dev.evenkeel.text.SavedText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses a configuration file in Java properties format, tolerating common variations.
///
/// Names are accepted in any spelling (`data-dir`, `DATA_DIR`, `dataDir`, `EVENKEEL_DATA_DIR`), and
/// values with or without quotes. Syntax that the properties format would silently misinterpret,
/// such as a backslash in a path or a trailing comment, is rejected with the line number and a
/// suggested fix.
final class SettingsFile {
  private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

  /// Invisible characters at either end of a line: any kind of space, and zero-width marks.
  private static final Pattern BLANKS =
      Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$");

  private static final Pattern REMARK = Pattern.compile("[#!;].*|//.*");
  private static final Pattern NAME_AND_VALUE =
      Pattern.compile("([^\\s=:]*)\\s*[=:]?\\s*(.*)", Pattern.DOTALL);
  private static final Pattern REMARK_BEHIND = Pattern.compile("(.*?)\\s+[#;](\\s.*|)");
  private static final Pattern QUOTED =
      Pattern.compile(
          "\"(.*)\"|'(.*)'|[\u201C\u201D\u201E](.*)[\u201C\u201D]|[\u2018\u2019](.*)\u2019");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u([0-9a-fA-F]{4})|(.?))");
  private static final String ESCAPED = "\\:=#! \"'";
  private static final Pattern OTHER_THAN_ASCII = Pattern.compile("[^\\x00-\\x7F]");

  private final Path path;

  /// The valid setting names, keyed by name without dashes.
  private final Map<String, String> names = new LinkedHashMap<>();

  private final Map<String, Typed> found = new LinkedHashMap<>();

  /// @param name the name as spelled in the file
  private record Typed(int line, String name, String value) {}

  private SettingsFile(Path path, Collection<String> names) {
    this.path = path;
    names.forEach(name -> this.names.put(letters(name), name));
  }

  /// Returns the settings in a file, by canonical name.
  ///
  /// @param names the names of all valid settings
  /// @throws Refusal if a line is invalid; the message names the line
  static Map<String, Setting> read(Path path, Collection<String> names) throws Refusal {
    SettingsFile file = new SettingsFile(path, names);
    file.read();
    Map<String, Setting> settings = new LinkedHashMap<>();
    file.found.forEach((name, typed) ->
        settings.put(name, new Setting(name + " in " + file.place(typed.line()), typed.value())));
    return settings;
  }

  private void read() throws Refusal {
    SavedText saved = saved();
    String[] lines = LINE_END.split(saved.text(), -1);
    for (int i = 0; i < lines.length; i++) {
      int number = i + 1;
      String line = withoutBlanks(lines[i]);
      if (line.isEmpty() || REMARK.matcher(line).matches()) {
        continue;
      }
      while (goesOn(line) && i + 1 < lines.length) {
        i++;
        line = line.substring(0, line.length() - 1) + withoutBlanks(lines[i]);
      }
      take(number, line, saved.isGuess());
    }
  }

  private SavedText saved() throws Refusal {
    try {
      return SavedText.of(Files.readAllBytes(path));
    } catch (IOException e) {
      throw Refusal.misuse("cannot read configuration file " + path + ": " + reason(e));
    }
  }

  private static String reason(IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "no such file";
      case AccessDeniedException _ -> "permission denied";
      default -> String.valueOf(failure.getMessage());
    };
  }

  /// Whether the line continues on the next line. A trailing backslash in a Windows path does not
  /// count.
  private static boolean goesOn(String line) {
    int backslashes = 0;
    while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
      backslashes++;
    }
    Matcher parts = NAME_AND_VALUE.matcher(line);
    return backslashes % 2 == 1
        && parts.matches()
        && !Setting.OF_WINDOWS.matcher(parts.group(2)).matches();
  }

  private void take(int number, String line, boolean isGuess) throws Refusal {
    Matcher parts = NAME_AND_VALUE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalStateException("line does not match the catch-all pattern: " + line);
    }
    String typed = parts.group(1);
    @Nullable String name = names.get(letters(typed).replaceFirst("^evenkeel", ""));
    if (name == null) {
      throw Refusal.misuse(
          place(number)
              + ": unknown setting '"
              + typed
              + "' (valid settings: "
              + String.join(", ", names.values())
              + ")");
    }
    if (isGuess) {
      requireAscii(number, name, parts.group(2));
    }
    Typed taken = new Typed(number, typed, value(number, name, parts.group(2)));
    @Nullable Typed before = found.put(name, taken);
    if (before != null && !before.name().equals(typed) && !before.value().equals(taken.value())) {
      throw Refusal.misuse(
          place(number)
              + ": "
              + typed
              + " conflicts with " + before.name() + " on line " + before.line() + "; remove one of them");
    }
  }

  private void requireAscii(int number, String name, String value) throws Refusal {
    if (OTHER_THAN_ASCII.matcher(value).find()) {
      String escaped =
          OTHER_THAN_ASCII
              .matcher(value)
              .replaceAll(letter ->
                  String.format(Locale.ROOT, "\\\\u%04x", (int) letter.group().charAt(0)));
      throw Refusal.misuse(
          place(number)
              + ": the file is not UTF-8, so non-ASCII characters are ambiguous; save it as UTF-8,"
              + " or write "
              + name
              + "="
              + escaped);
    }
  }

  private String value(int number, String name, String raw) throws Refusal {
    Matcher quoted = QUOTED.matcher(raw);
    String value = raw;
    if (quoted.matches()) {
      value = raw.substring(1, raw.length() - 1);
    } else {
      Matcher remark = REMARK_BEHIND.matcher(raw);
      if (remark.matches()) {
        throw Refusal.misuse(
            place(number)
                + ": a comment must be on its own line; write "
                + name
                + "="
                + remark.group(1));
      }
    }
    return Setting.OF_WINDOWS.matcher(value).matches() ? value : unescaped(number, name, value);
  }

  private String unescaped(int number, String name, String value) throws Refusal {
    Matcher escape = ESCAPE.matcher(value);
    StringBuilder plain = new StringBuilder();
    while (escape.find()) {
      @Nullable String code = escape.group(1);
      if (code == null && !ESCAPED.contains(escape.group(2))) {
        throw Refusal.misuse(
            place(number)
                + ": a backslash starts an escape sequence; write "
                + name
                + "="
                + value.replaceAll("\\\\+", "/"));
      }
      String letter =
          code == null ? escape.group(2) : Character.toString(Integer.parseInt(code, 16));
      escape.appendReplacement(plain, Matcher.quoteReplacement(letter));
    }
    return escape.appendTail(plain).toString();
  }

  private String place(int line) {
    return path + ", line " + line;
  }

  private static String withoutBlanks(String line) {
    return BLANKS.matcher(line).replaceAll("");
  }

  private static String letters(String name) {
    return name.replaceAll("[^\\p{L}]", "").toLowerCase(Locale.ROOT);
  }
}
