package dev.evenkeel.simulation.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A text replacement in one source file.
///
/// @param file the path relative to `dev/evenkeel`
/// @param right the original text; whitespace and comment lines are ignored when matching
/// @param wrong the replacement text that contains the bug
public record Patch(String file, String right, String wrong) {
  private static final Path SOURCES = Path.of("src", "main", "java", "dev", "evenkeel");
  private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^ *//.*$");
  private static final Pattern TOKEN = Pattern.compile("\\w+|\\S");

  /// Returns the patched source.
  ///
  /// @throws IllegalArgumentException if the original text does not occur exactly once
  String apply() throws IOException {
    String code = COMMENT_LINE.matcher(Files.readString(SOURCES.resolve(file))).replaceAll("");
    List<MatchResult> matches = ignoringLayout(right).matcher(code).results().toList();
    if (matches.size() != 1) {
      throw new IllegalArgumentException(file + " does not contain exactly once: " + right);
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
}
