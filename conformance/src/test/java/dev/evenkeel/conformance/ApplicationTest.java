package dev.evenkeel.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs one small application with a few thousand real records on four clients, and checks that
/// each prints the expected [Story]. The clients are configured with only an endpoint, credentials
/// and a region.
@Tag("extended")
class ApplicationTest {
  private static final Path APPLICATIONS = Path.of("src", "test", "applications").toAbsolutePath();

  // These timeouts only catch hangs. They must be long enough for a busy machine.
  private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration RUN_TIMEOUT = Duration.ofMinutes(20);
  private static final int BATCH = 25;

  /// The AWS CLI takes at least a second to start for each batch of 25, so it imports only ASCII
  /// and the lowercase letters of these blocks.
  private static final Set<String> SMALL_LETTERS = Set.of("LATIN_EXTENDED_A", "GREEK", "CYRILLIC");

  private final List<UnicodeName> names = UnicodeName.all();
  private final String table = TestTable.freshName();

  @TempDir private Path directory;

  @Test
  void java() {
    assertThat(names).hasSizeGreaterThan(4_000);
    JavaApplication application = new JavaApplication(table);
    application.run(names);
    assertThat(application.printed()).containsExactlyElementsOf(Story.of(names));
  }

  @Test
  void javaScript() throws Exception {
    Tool tool = tool();
    Path application = installed(tool, "names.mjs");
    assertPrints(names, tool, "node", application.toString(), uri(), table, records().toString());
  }

  @Test
  void python() throws Exception {
    Tool tool = tool();
    tool.require("there is no boto3", CHECK_TIMEOUT, List.of("python3", "-c", "import boto3"));
    String application = APPLICATIONS.resolve("names.py").toString();
    assertPrints(names, tool, "python3", application, uri(), table, records().toString());
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void awsCli() throws Exception {
    Tool tool = tool();
    tool.require("there is no AWS CLI", CHECK_TIMEOUT, List.of("aws", "--version"));
    List<UnicodeName> fewer = names.stream().filter(ApplicationTest::isForCli).toList();
    String application = APPLICATIONS.resolve("names.sh").toString();
    assertPrints(fewer, tool, "bash", application, uri(), table, requests(fewer).toString());
  }

  private static boolean isForCli(UnicodeName name) {
    return name.block().equals("BASIC_LATIN")
        || (SMALL_LETTERS.contains(name.block()) && name.name().contains("SMALL LETTER"));
  }

  private static void assertPrints(List<UnicodeName> names, Tool tool, String... command)
      throws IOException, InterruptedException {
    Tool.Outcome outcome = tool.run(RUN_TIMEOUT, List.of(command)).orFail();
    assertThat(outcome.output().lines())
        .as(outcome.errors())
        .containsExactlyElementsOf(Story.of(names));
  }

  private static String uri() {
    return Endpoint.uri().toString();
  }

  private Tool tool() {
    return Tool.in(directory).withCredentials();
  }

  /// Copies a JavaScript application next to its packages, which are installed on first use. Each
  /// application has its own directory, because test classes run in parallel.
  static Path installed(Tool tool, String application) throws IOException, InterruptedException {
    Path home = Path.of("target", "javascript-" + application).toAbsolutePath();
    Files.createDirectories(home);
    for (String file : List.of("package.json", "package-lock.json", application)) {
      Path source = APPLICATIONS.resolve(file);
      Files.copy(source, home.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
    NodePackages.install(tool, home);
    return home.resolve(application);
  }

  /// Writes a file with one record per line.
  private Path records() throws IOException {
    return Files.write(
        directory.resolve("records.json"),
        names.stream()
            .map(name ->
                "{\"block\":\"%s\",\"code\":%d,\"name\":\"%s\"}"
                    .formatted(name.block(), name.code(), name.name()))
            .toList(),
        StandardCharsets.UTF_8);
  }

  /// Writes a directory of batch requests in the AWS CLI's input format.
  private Path requests(List<UnicodeName> records) throws IOException {
    Path requests = Files.createDirectory(directory.resolve("requests"));
    for (int from = 0; from < records.size(); from += BATCH) {
      List<UnicodeName> batch = records.subList(from, Math.min(from + BATCH, records.size()));
      String puts = batch.stream().map(ApplicationTest::put).collect(Collectors.joining(","));
      Files.writeString(
          requests.resolve("%05d.json".formatted(from)), "{\"%s\":[%s]}".formatted(table, puts));
    }
    return requests;
  }

  private static String put(UnicodeName name) {
    return """
    {"PutRequest":{"Item":{"block":{"S":"%s"},"code":{"N":"%d"},"name":{"S":"%s"},"words":{"SS":["%s"]}}}}\
    """
        .formatted(name.block(), name.code(), name.name(), String.join("\",\"", name.words()));
  }
}
