package dev.evenkeel.simulation.campaign;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A plausible bug, expressed as a text replacement in one source file. It exists only in a copy of
/// the class that the test loads.
///
/// @param file the path relative to `dev/evenkeel`
/// @param right the original text; whitespace and comment lines are ignored when matching
/// @param wrong the replacement text that contains the bug
public record InjectedBug(String name, String file, String right, String wrong) {
  private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^ *//.*$");
  private static final Pattern TOKEN = Pattern.compile("\\w+|\\S");

  /// Returns the source with the bug injected.
  ///
  /// @throws IllegalArgumentException if the original text does not occur exactly once
  public String inject(String source) {
    String code = COMMENT_LINE.matcher(source).replaceAll("");
    String original = COMMENT_LINE.matcher(right).replaceAll("");
    List<MatchResult> matches = ignoringLayout(original).matcher(code).results().toList();
    if (matches.size() != 1) {
      throw new IllegalArgumentException(
          "'" + name + "' must be updated: " + file + " does not contain exactly once: " + right);
    }
    MatchResult match = matches.getFirst();
    return code.substring(0, match.start()) + wrong + code.substring(match.end());
  }

  private static Pattern ignoringLayout(String text) {
    return Pattern.compile(
        TOKEN
            .matcher(text)
            .results()
            .map(token -> Pattern.quote(token.group()))
            .collect(Collectors.joining("\\s*")));
  }

  String className() {
    return "dev.evenkeel." + file.substring(0, file.length() - ".java".length()).replace('/', '.');
  }

  @Override
  public String toString() {
    return name;
  }
}
