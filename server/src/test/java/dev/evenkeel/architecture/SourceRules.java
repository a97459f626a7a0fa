package dev.evenkeel.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The rules that [ArchitectureTest] applies to source files.
///
/// @param directory the directory to search for `.java` files
record SourceRules(Path directory) {
  private static final int LINES_MAX = 800;
  private static final int METHOD_LINES_MAX = 70;
  private static final Pattern TYPE =
      Pattern.compile(" *([a-z-]+ )*(class|record|enum|@?interface) .*");
  private static final Pattern UNFINISHED = Pattern.compile("\\b(TODO|FIXME|XXX)\\b");

  /// Returns the files that exceed the line limit.
  List<String> tooLong() {
    return violations((file, lines) -> lines.size() > LINES_MAX ? file + ": " + lines.size() : "");
  }

  /// Returns the methods and constructors that exceed their line limit, except for the switches of
  /// codecs. The formatter aligns each closing brace with the first line of its declaration.
  List<String> longMethods() {
    return violations(SourceRules::longMethods);
  }

  private static String longMethods(String file, List<String> lines) {
    List<String> found = new ArrayList<>();
    Map<Integer, Integer> lastLineByIndent = new HashMap<>();
    for (int end = 0; end < lines.size(); end++) {
      String text = lines.get(end).stripLeading();
      Integer start = lastLineByIndent.put(lines.get(end).length() - text.length(), end);
      if (start != null
          && text.equals("}")
          && lines.get(end).startsWith(" ")
          && isTooLong(file, lines.subList(start, end + 1))) {
        found.add(file + ":" + (start + 1) + ": " + (end + 1 - start));
      }
    }
    return String.join(", ", found);
  }

  private static boolean isTooLong(String file, List<String> block) {
    return block.size() > METHOD_LINES_MAX
        && !TYPE.matcher(block.getFirst()).matches()
        && !(file.endsWith("Codec.java")
            && block.stream().anyMatch(line -> line.contains("switch (")));
  }

  /// Returns the files that contain markers for unfinished work.
  List<String> unfinished() {
    return matching(UNFINISHED.asPredicate());
  }

  /// Returns the files whose text satisfies the predicate.
  List<String> matching(Predicate<String> predicate) {
    return violations((file, lines) -> predicate.test(String.join("\n", lines)) ? file : "");
  }

  private List<String> violations(Rule rule) {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).sorted().toList()) {
        String violation =
            rule.check(directory.relativize(file).toString(), Files.readAllLines(file));
        if (!violation.isEmpty()) {
          found.add(violation);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  private interface Rule {
    /// Returns the violation, or an empty string if there is none.
    String check(String file, List<String> lines);
  }
}
