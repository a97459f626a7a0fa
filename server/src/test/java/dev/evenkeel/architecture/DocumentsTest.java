package dev.evenkeel.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.frontend.api.admin.AdminOperations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests that the links, test names and routes in the documentation refer to things that exist.
class DocumentsTest {
  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final List<String> MODULES =
      List.of("server", "testing", "conformance", "chaos", "fuzz", "spec", "bench");
  private static final Pattern TEST = Pattern.compile("\\b([A-Z]\\w*Test)\\b");
  private static final Pattern LINK = Pattern.compile("]\\(([^)#:]*)(?:#([^)]*))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern ROUTE = Pattern.compile("(?m)^\\| `(/admin/[^`]+)` \\| `(\\w+)`");

  static Stream<Path> pages() throws IOException {
    try (Stream<Path> documents = Files.walk(PROJECT.resolve("docs"))) {
      return Stream.concat(
          documents.filter(file -> file.toString().endsWith(".md")),
          Stream.of(
                  "README.md",
                  "CHANGELOG.md",
                  "CONTRIBUTING.md",
                  "SECURITY.md",
                  "console/README.md",
                  "bench/README.md",
                  "spec/README.md")
              .map(PROJECT::resolve))
          .toList()
          .stream();
    }
  }

  private static Set<String> tests() throws IOException {
    Set<String> tests = new HashSet<>();
    for (String module : MODULES) {
      Path sources = PROJECT.resolve(module).resolve("src");
      if (Files.exists(sources)) {
        try (Stream<Path> files = Files.walk(sources)) {
          tests.addAll(
              files
                  .map(file -> file.getFileName().toString())
                  .filter(name -> name.endsWith("Test.java"))
                  .map(name -> name.substring(0, name.length() - ".java".length()))
                  .collect(Collectors.toSet()));
        }
      }
    }
    return tests;
  }

  @Test
  void referencedTestsExist() throws IOException {
    Set<String> tests = tests();
    assertThat(pages())
        .allSatisfy(page ->
            assertThat(TEST.matcher(Files.readString(page)).results().map(test -> test.group(1)))
                .allMatch(tests::contains));
  }

  @ParameterizedTest
  @MethodSource("pages")
  void linkTargetsExist(Path page) throws IOException {
    assertThat(LINK.matcher(Files.readString(page)).results())
        .allSatisfy(link -> {
          Path other =
              link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
          assertThat(other).exists();
          if (link.group(2) != null) {
            assertThat(anchors(other)).contains(link.group(2));
          }
        });
  }

  /// Without an endpoint, an example would change the reader's AWS account.
  @ParameterizedTest
  @MethodSource("pages")
  void awsExamplesNameAnEndpoint(Path page) throws IOException {
    assertThat(Files.readString(page).replace("\\\n", " ").lines())
        .filteredOn(line -> line.matches("(\\s*|.*\\$[( ])aws [a-z-]+ .*"))
        .allMatch(line -> line.contains("--endpoint-url"));
  }

  @Test
  void documentedAdminRoutesEqualTheServedRoutes() throws IOException {
    String page = Files.readString(PROJECT.resolve("docs/reference/admin-api.md"));
    List<Map.Entry<String, String>> documented =
        ROUTE
            .matcher(page)
            .results()
            .map(row -> Map.entry(row.group(1), AdminOperations.SERVICE + "." + row.group(2)))
            .toList();

    assertThat(documented).containsExactlyInAnyOrderElementsOf(AdminOperations.PATHS.entrySet());
  }

  /// Returns the anchors that GitHub generates for a page's headings.
  private static List<String> anchors(Path page) throws IOException {
    return HEADING
        .matcher(Files.readString(page))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .toList();
  }
}
