package dev.evenkeel.config;

import dev.evenkeel.platform.text.StrictText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a configuration file: Java properties in UTF-8.
///
/// Names ignore case and separators (`data-dir`, `dataDir`, `EVENKEEL_DATA_DIR`), and values can be
/// quoted. A path that starts with `${config-dir}` is relative to the file's directory.
///
/// [Properties] reports no line numbers, and silently misreads some lines: it drops the backslashes
/// of a Windows path, and takes a trailing comment as part of the value. Each entry is therefore
/// checked and loaded separately.
public final class SettingsFile {
  /// The escape sequences that are accepted. A backslash before a letter, or after a drive letter,
  /// is more likely part of a Windows path.
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\\\\\|(?<![=\\s\"'][A-Za-z]:)\\\\([:=#! \"'\n]|u\\p{XDigit}{4})");

  private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\\\z");
  private static final Pattern TRAILING_COMMENT = Pattern.compile("\\s[#;](\\s|$)");
  private static final Pattern QUOTED = Pattern.compile("([\"']).*\\1");

  /// Curly quotes and invisible characters, which word processors put around a value.
  private static final Pattern PASTED =
      Pattern.compile("^[\\u2018-\\u201F\\p{Z}\\p{Cf}&&[^ ]]|[\\p{Z}\\p{Cf}&&[^ ]]$");

  private static final Pattern CONFIG_DIR = Pattern.compile("^(file:)?\\$\\{config-dir}(?=/|$)");

  /// @param name the name as spelled in the file
  private record Entry(int line, String name, String value) {}

  private SettingsFile() {}

  /// Returns the settings in a file by their canonical names, without validating their values.
  ///
  /// @throws CommandException if a line is invalid; the message names the line
  public static Map<String, SettingValue> read(Path path) throws CommandException {
    try {
      String text = StrictText.decode(path.toString(), Files.readAllBytes(path));
      return parse(path, text.lines().map(String::stripTrailing).toList());
    } catch (StrictText.InvalidException e) {
      throw CommandException.usage(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      String reason =
          switch (e) {
            case NoSuchFileException _ -> "no such file";
            case AccessDeniedException _ -> "permission denied";
            default -> String.valueOf(e.getMessage());
          };
      throw CommandException.usage("cannot read configuration file " + path + ": " + reason);
    }
  }

  private static Map<String, SettingValue> parse(Path path, List<String> lines)
      throws IOException, CommandException {
    Map<String, String> names = new LinkedHashMap<>();
    SettingTopic.allKeys().forEach(key -> names.put(normalize(key.name()), key.name()));
    Map<String, Entry> entries = new HashMap<>();
    Map<String, SettingValue> settings = new HashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      int number = i + 1;
      String text = lines.get(i).strip();
      if (text.isEmpty() || text.startsWith("#") || text.startsWith("!")) {
        continue;
      }
      if (text.startsWith(";") || text.startsWith("//") || text.startsWith("[")) {
        throw error(path, number, "this is not a setting; remove the line, or start it with #");
      }
      // After a path that ends with a backslash, the next setting would become part of the path.
      while (CONTINUED.matcher(text).find()
          && i + 1 < lines.size()
          && lines.get(i + 1).matches("\\s.*")) {
        text += "\n" + lines.get(++i).strip();
      }
      Entry entry = load(path, number, text);
      @Nullable String name = names.get(normalize(entry.name()).replaceFirst("^evenkeel", ""));
      if (name == null) {
        String valid = " (valid settings: " + String.join(", ", names.values()) + ")";
        throw error(path, number, "unknown setting '" + entry.name() + "'" + valid);
      }
      if (entries.put(name, entry) instanceof Entry(int line, String spelled, String value)
          && !spelled.equals(entry.name())
          && !value.equals(entry.value())) {
        String other = spelled + " on line " + line;
        throw error(
            path, number, entry.name() + " conflicts with " + other + "; remove one of them");
      }
      settings.put(
          name, new SettingValue(name + " in " + path + ", line " + number, entry.value()));
    }
    return settings;
  }

  private static Entry load(Path path, int line, String text) throws IOException, CommandException {
    String unescaped = ESCAPE.matcher(text).replaceAll("_");
    if (unescaped.contains("\\")) {
      throw error(
          path,
          line,
          "a backslash starts an escape sequence; write / in a path, or \\\\ for a backslash, and indent a line that continues another");
    }
    Properties loaded = new Properties();
    loaded.load(new StringReader(text));
    String name = String.join("", loaded.stringPropertyNames());
    String value = loaded.getProperty(name, "");
    if (QUOTED.matcher(value).matches() && !unescaped.endsWith("_")) {
      value = value.substring(1, value.length() - 1);
    } else if (TRAILING_COMMENT.matcher(unescaped).find()) {
      throw error(path, line, "a comment must be on its own line; move it, or quote the value");
    } else if (PASTED.matcher(value).find()) {
      throw error(path, line, "the value has a curly quote or an invisible character; remove it");
    }
    String directory = Matcher.quoteReplacement(String.valueOf(path.toAbsolutePath().getParent()));
    return new Entry(line, name, CONFIG_DIR.matcher(value).replaceFirst("$1" + directory));
  }

  private static CommandException error(Path path, int line, String reason) {
    return CommandException.usage(path + ", line " + line + ": " + reason);
  }

  private static String normalize(String name) {
    return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
  }
}
