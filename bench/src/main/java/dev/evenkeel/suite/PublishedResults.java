package dev.evenkeel.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Generates the tables and the chart of the documentation from `bench/results.tsv`.
public final class PublishedResults {
  private static final List<String> PAGES =
      List.of("README.md", "docs/reference/performance.md", "docs/operate/hardware.md");

  /// A comment that names a table, followed by that table.
  private static final Pattern TABLE =
      Pattern.compile("(<!--results.tsv:(\\w+)-->\\n\\n(?:\\|.*\\n){2})(?:\\|.*\\n)*");

  private PublishedResults() {}

  /// Rewrites the generated files.
  ///
  /// @param arguments the repository root
  public static void main(String[] arguments) throws IOException {
    for (Map.Entry<Path, String> file : generate(Path.of(arguments[0])).entrySet()) {
      Files.writeString(file.getKey(), file.getValue());
    }
  }

  /// Returns the content that each file should have.
  static Map<Path, String> generate(Path root) throws IOException {
    List<String> lines = Files.readAllLines(root.resolve("bench/results.tsv"));
    Map<Path, String> files = new TreeMap<>();
    for (String page : PAGES) {
      Path path = root.resolve(page);
      files.put(
          path,
          TABLE
              .matcher(Files.readString(path))
              .replaceAll(table ->
                  Matcher.quoteReplacement(
                      table.group(1) + markdown(rows(lines, table.group(2))))));
    }
    files.put(
        root.resolve("docs/images/latency-under-load.svg"),
        LoadChart.svg(rows(lines, "curves").stream().map(PublishedResults::point).toList()));
    return files;
  }

  private static LoadChart.Point point(List<String> cells) {
    return new LoadChart.Point(
        cells.get(0),
        cells.get(1),
        Double.parseDouble(cells.get(2)),
        Double.parseDouble(cells.get(3)),
        Double.parseDouble(cells.get(4)));
  }

  private static List<List<String>> rows(List<String> lines, String table) {
    List<List<String>> rows =
        lines.stream()
            .map(line -> List.of(line.split("\t", -1)))
            .filter(cells -> cells.getFirst().equals(table))
            .map(cells -> cells.subList(1, cells.size()))
            .toList();
    if (rows.isEmpty()) {
      throw new IllegalArgumentException("bench/results.tsv has no rows for the table " + table);
    }
    return rows;
  }

  private static String markdown(List<List<String>> rows) {
    return rows.stream()
        .map(cells -> "| " + String.join(" | ", cells) + " |\n")
        .collect(Collectors.joining());
  }
}
