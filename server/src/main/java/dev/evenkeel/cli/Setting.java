package dev.evenkeel.cli;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A setting's raw value together with its source, which error messages name.
record Setting(String place, String value) {
  /// A Windows path: one with a drive letter, or a UNC path.
  static final Pattern OF_WINDOWS =
      Pattern.compile("([A-Za-z]):[\\\\/]+(.*)|\\\\\\\\[^\\\\].*", Pattern.DOTALL);

  /// The start of a path that a shell would have expanded.
  private static final Pattern UNEXPANDED = Pattern.compile("~|\\$[{A-Za-z_]|%\\w+%");

  private static final Pattern SIZE =
      Pattern.compile("([0-9]{1,18}) ?([KMGT]?)(?:i?B)?", Pattern.CASE_INSENSITIVE);

  String nonEmpty() throws Refusal {
    if (value.isEmpty()) {
      throw Refusal.misuse(place + " is empty");
    }
    return value;
  }

  int integer(int max) throws Refusal {
    @Nullable Integer number = value.matches("[0-9]{1,9}") ? Integer.valueOf(value) : null;
    if (number == null || number > max) {
      throw bad("a number from 0 to " + max);
    }
    return number;
  }

  /// Parses a size such as `10GB`, `500 mb`, `1g` or a plain number of bytes.
  long bytes() throws Refusal {
    Matcher size = SIZE.matcher(value.strip());
    if (!size.matches()) {
      throw bad("a size such as 10GB or 500MB");
    }
    int shift = 10 * " KMGT".indexOf((size.group(2) + " ").toUpperCase(Locale.ROOT).charAt(0));
    long number = Long.parseLong(size.group(1));
    if (number > Long.MAX_VALUE >> shift) {
      throw bad("a supported size (too large)");
    }
    return number << shift;
  }

  boolean truth() throws Refusal {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw bad("true or false");
    };
  }

  String matching(Pattern form, String what) throws Refusal {
    if (!form.matcher(value).matches()) {
      throw bad(what);
    }
    return value;
  }

  /// Returns the value as a path, with a leading `~` expanded to the home directory.
  Path path() throws Refusal {
    Matcher ofWindows = OF_WINDOWS.matcher(nonEmpty());
    if (File.separatorChar == '/' && ofWindows.matches()) {
      throw bad("a valid path on this system (it is a Windows path)" + underLinux(ofWindows));
    }
    try {
      return UNEXPANDED.matcher(value).lookingAt() ? expanded() : Path.of(value);
    } catch (InvalidPathException e) {
      throw bad("a valid path (" + e.getReason() + ")");
    }
  }

  /// No shell expands a configuration file or `--flag=~/x`. Taken literally, such a value would
  /// create a directory named `~` or `$HOME`.
  private Path expanded() throws Refusal {
    String literal = "write ./" + value + " for a path with exactly this name";
    if (!value.equals("~") && !value.startsWith("~/")) {
      throw Refusal.misuse(
          place + ": cannot expand '" + value + "'; use an absolute path or ~/, or " + literal);
    }
    // Earlier releases did not expand the value, so the user's data may be at the literal path.
    if (Files.exists(Path.of(value))) {
      throw Refusal.misuse(
          place
              + ": '"
              + value
              + "' also exists under a directory named ~ in the working directory;"
              + " move it to your home directory, or "
              + literal);
    }
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    if (!Path.of(home).isAbsolute()) {
      throw Refusal.misuse(place + ": cannot expand '" + value + "' because HOME is not set");
    }
    return Path.of(home, value.substring(1));
  }

  /// Returns a hint with the equivalent path under WSL.
  private static String underLinux(Matcher ofWindows) {
    String drive = ofWindows.group(1);
    return drive == null
        ? ""
        : "; under WSL, use /mnt/"
            + drive.toLowerCase(Locale.ROOT)
            + "/"
            + ofWindows.group(2).replaceAll("[\\\\/]+", "/");
  }

  private Refusal bad(String expected) {
    return Refusal.misuse(place + ": '" + value + "' is not " + expected);
  }
}
