package dev.evenkeel.simulation.mutant;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Finds test classes and their source text.
final class TestSources {
  private static final Path ROOT = Path.of("src", "test", "java");
  private static final List<String> CLASSES = list();

  private TestSources() {}

  private static List<String> list() {
    try (Stream<Path> files = Files.walk(ROOT)) {
      return files
          .map(file -> ROOT.relativize(file).toString())
          .filter(file -> file.endsWith(".java"))
          .map(file -> file.replace(".java", "").replace(File.separatorChar, '.'))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<String> classesEndingWith(String suffix) {
    return CLASSES.stream().filter(name -> name.endsWith(suffix)).toList();
  }

  static Path fileOf(Class<?> type) {
    return ROOT.resolve(type.getNestHost().getName().replace('.', '/') + ".java");
  }

  /// Returns a source line, preceded by the earlier lines of its statement.
  static String statementAt(Class<?> type, int line) throws IOException {
    List<String> lines = Files.readAllLines(fileOf(type));
    int first = line - 1;
    while (first > 0 && !lines.get(first - 1).matches("|.*[;{}]| *//.*")) {
      first--;
    }
    return String.join(" ", lines.subList(first, line)).replaceAll(" +\\.", ".");
  }
}
