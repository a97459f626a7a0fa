package dev.evenkeel.config;

import dev.evenkeel.platform.text.DecodedText;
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
///
/// A path that starts with `${config-dir}` is relative to the file's directory.
final class SettingsFile {
  private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

  /// Invisible characters at either end of a line: any kind of space, and zero-width marks.
  private static final Pattern BLANKS =
      Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$");

  private static final Pattern COMMENT = Pattern.compile("[#!;].*|//.*");
  private static final Pattern NAME_AND_VALUE =
      Pattern.compile("([^\\s=:]*)\\s*[=:]?\\s*(.*)", Pattern.DOTALL);
  private static final Pattern TRAILING_COMMENT = Pattern.compile("(.*?)\\s+[#;](\\s.*|)");
  private static final Pattern QUOTED =
      Pattern.compile(
          "\"(.*)\"|'(.*)'|[\u201C\u201D\u201E](.*)[\u201C\u201D]|[\u2018\u2019](.*)\u2019");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u([0-9a-fA-F]{4})|(.?))");
  private static final String ESCAPED = "\\:=#! \"'";
  private static final Pattern NON_ASCII = Pattern.compile("[^\\x00-\\x7F]");

  private static final Pattern CONFIG_DIR = Pattern.compile("^(file:)?\\$\\{config-dir}(?=/|$)");

  private final Path path;

  /// The valid setting names, keyed by name without dashes.
  private final Map<String, String> names = new LinkedHashMap<>();

  private final Map<String, Entry> found = new LinkedHashMap<>();

  /// @param name the name as spelled in the file
  private record Entry(int line, String name, String value) {}

  private SettingsFile(Path path, Collection<String> names) {
    this.path = path;
    names.forEach(name -> this.names.put(normalize(name), name));
  }

  /// Returns the settings in a file, by canonical name.
  ///
  /// @param names the names of all valid settings
  /// @throws CommandException if a line is invalid; the message names the line
  static Map<String, SettingValue> read(Path path, Collection<String> names)
      throws CommandException {
    SettingsFile file = new SettingsFile(path, names);
    file.read();
    Map<String, SettingValue> settings = new LinkedHashMap<>();
    file.found.forEach((name, typed) ->
        settings.put(
            name, new SettingValue(name + " in " + file.location(typed.line()), typed.value())));
    return settings;
  }

  private void read() throws CommandException {
    DecodedText decoded = decode();
    String[] lines = LINE_END.split(decoded.text(), -1);
    for (int i = 0; i < lines.length; i++) {
      int number = i + 1;
      String line = withoutBlanks(lines[i]);
      if (line.isEmpty() || COMMENT.matcher(line).matches()) {
        continue;
      }
      while (isContinued(line) && i + 1 < lines.length) {
        i++;
        line = line.substring(0, line.length() - 1) + withoutBlanks(lines[i]);
      }
      parseLine(number, line, decoded.isGuess());
    }
  }

  private DecodedText decode() throws CommandException {
    try {
      return DecodedText.of(Files.readAllBytes(path));
    } catch (IOException e) {
      throw CommandException.usage("cannot read configuration file " + path + ": " + reason(e));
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
  private static boolean isContinued(String line) {
    int backslashes = 0;
    while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
      backslashes++;
    }
    Matcher parts = NAME_AND_VALUE.matcher(line);
    return backslashes % 2 == 1
        && parts.matches()
        && !SettingValue.WINDOWS_PATH.matcher(parts.group(2)).matches();
  }

  private void parseLine(int number, String line, boolean isEncodingGuessed)
      throws CommandException {
    Matcher parts = NAME_AND_VALUE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalStateException("line does not match the catch-all pattern: " + line);
    }
    String typed = parts.group(1);
    @Nullable String name = names.get(normalize(typed).replaceFirst("^evenkeel", ""));
    if (name == null) {
      throw CommandException.usage(
          location(number)
              + ": unknown setting '"
              + typed
              + "' (valid settings: "
              + String.join(", ", names.values())
              + ")");
    }
    if (isEncodingGuessed) {
      requireAscii(number, name, parts.group(2));
    }
    Entry entry = new Entry(number, typed, withDirectory(value(number, name, parts.group(2))));
    @Nullable Entry before = found.put(name, entry);
    if (before != null && !before.name().equals(typed) && !before.value().equals(entry.value())) {
      throw CommandException.usage(
          location(number)
              + ": "
              + typed
              + " conflicts with "
              + before.name()
              + " on line "
              + before.line()
              + "; remove one of them");
    }
  }

  private String withDirectory(String value) {
    String directory = String.valueOf(path.toAbsolutePath().getParent());
    return CONFIG_DIR.matcher(value).replaceFirst("$1" + Matcher.quoteReplacement(directory));
  }

  private void requireAscii(int number, String name, String value) throws CommandException {
    if (NON_ASCII.matcher(value).find()) {
      String escaped =
          NON_ASCII
              .matcher(value)
              .replaceAll(letter ->
                  String.format(Locale.ROOT, "\\\\u%04x", (int) letter.group().charAt(0)));
      throw CommandException.usage(
          location(number)
              + ": the file is not UTF-8, so non-ASCII characters are ambiguous; save it as UTF-8,"
              + " or write "
              + name
              + "="
              + escaped);
    }
  }

  private String value(int number, String name, String raw) throws CommandException {
    Matcher quoted = QUOTED.matcher(raw);
    String value = raw;
    if (quoted.matches()) {
      value = raw.substring(1, raw.length() - 1);
    } else {
      Matcher comment = TRAILING_COMMENT.matcher(raw);
      if (comment.matches()) {
        throw CommandException.usage(
            location(number)
                + ": a comment must be on its own line; write "
                + name
                + "="
                + comment.group(1));
      }
    }
    return SettingValue.WINDOWS_PATH.matcher(value).matches()
        ? value
        : unescaped(number, name, value);
  }

  private String unescaped(int number, String name, String value) throws CommandException {
    Matcher escape = ESCAPE.matcher(value);
    StringBuilder plain = new StringBuilder();
    while (escape.find()) {
      @Nullable String code = escape.group(1);
      if (code == null && !ESCAPED.contains(escape.group(2))) {
        throw CommandException.usage(
            location(number)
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

  private String location(int line) {
    return path + ", line " + line;
  }

  private static String withoutBlanks(String line) {
    return BLANKS.matcher(line).replaceAll("");
  }

  private static String normalize(String name) {
    return name.replaceAll("[^\\p{L}]", "").toLowerCase(Locale.ROOT);
  }
}
