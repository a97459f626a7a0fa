package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.members;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.template.Project;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Loads the files of projects, and checks the messages and what a client then sees.
class InitialTablesTest {
  private static final Path SAMPLES =
      Path.of("src/test/resources/dev/evenkeel/tools/transfer/init");
  private static Launcher.Running node;

  private final Queue<String> messages = new ConcurrentLinkedQueue<>();
  private final Map<String, String> values = new HashMap<>();
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node =
        new NodeLauncher()
            .start(
                SettingsFixture.of(
                    data,
                    "in-memory=true",
                    "functions=audit=http://127.0.0.1:" + ReservedPort.next()),
                _ -> {});
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @AfterEach
  void reset() throws Exception {
    call(DynamoClient.ADMIN + "Reset", object());
  }

  private static Map<String, AttributeValue> call(String operation, AttributeValue request)
      throws ClientException, InterruptedException {
    Target target =
        new Target(URI.create("http://127.0.0.1:" + node.address().getPort()), "local", null);
    return new DynamoClient(target, Duration.ZERO)
        .call(operation.replace("Lambda", "AWSLambda_20150331"), members(request));
  }

  /// Returns the messages, and everything about the table `things`.
  private String load(Path path) throws Exception {
    Consumer<String> print = messages::add;
    InitialTables.load(
        List.of(path),
        new Project.Options("local", values, Set.of("audit"), print, print),
        InitialTablesTest::call,
        false);
    for (String operation :
        List.of("Scan", "DescribeTable", "DescribeTimeToLive", "Lambda.ListEventSourceMappings")) {
      messages.add(
          JsonText.text(M.of(call(operation, object("TableName", "things"))))
              .replaceAll("[\"\\\\]", ""));
    }
    return String.join("\n", messages);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one-bad-number | price is imported as strings because line
          compressed-items | ScannedCount:2
          ttl-as-string | TimeToLiveStatus:ENABL; AttributeName:expires
          unknown-member | left out StreamSpecifications
          repeated-key | ScannedCount:1; things.csv: line 3 replaced an earlier item
          quoted-capacity | ReadCapacityUnits:5
          items-in-json | ScannedCount:2
          template-stream | StreamEnabled:true
          cloudformation | created table things: 0 items
          serverless | created table things: 0 items
          workbench | ScannedCount:2
          list-of-tables | created table others; prices: 2 items
          sam | ReadCapacityUnits:3; created table Others; Tags; Misplaced (outside Properties); left out table Live; --functions Mail=URL
          serverless-variables | ScannedCount:1; NEW_IMAGE; BatchSize:10,; WindowInSeconds:3; [{exists:false}]; package.json: left out; missing.yml
          cdk | IndexName:owners; AttributeName:expires; BatchSize:7; OrdersA9B65338: 1 item; AWS::IAM::Role
          """)
  void loads(String sample, String expected) throws Exception {
    assertThat(load(SAMPLES.resolve(sample))).contains(expected.split("; "));
  }

  @Test
  void theAdviceForAnAmbiguousNumberWorks() throws Exception {
    Files.copy(SAMPLES.resolve("ambiguous-number/things.json"), directory.resolve("things.json"));
    Files.writeString(directory.resolve("things.csv"), "id;n\na;1.234\n");
    assertThatThrownBy(() -> load(directory))
        .hasMessageContainingAll("--decimal comma", "things.csv.options");
    reset();

    Files.writeString(directory.resolve("things.csv.options"), "--decimal comma\r\n");
    assertThat(load(directory)).contains("n:{N:1234}");
  }

  @Test
  void theAdviceForAnUnresolvedNameWorks() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("a.yml"),
            "Resources: {T: {Type: 'AWS::Serverless::SimpleTable', Properties: {TableName: !Ref 'AWS::StackName'}}}");
    assertThatThrownBy(() -> load(file))
        .hasMessageContaining("--init-values 'AWS::StackName=VALUE'");

    values.putAll(Map.of("AWS::StackName", "things", "Misspelt", ""));
    assertThat(load(file)).contains("no table or trigger uses Misspelt");
  }

  @Test
  void yamlDoesNotBreakADirectoryOfAnEarlierRelease() throws Exception {
    Files.copy(SAMPLES.resolve("quoted-capacity/things.json"), directory.resolve("things.json"));
    Files.copy(SAMPLES.resolve("serverless/serverless.yml"), directory.resolve("serverless.yml"));
    assertThat(load(directory)).contains("also defined in", "ReadCapacityUnits:5");
  }

  @Test
  void endlessExpansionsFail() throws IOException {
    Map<String, String> cases =
        Map.of(
            "service: s\nresources: " + "[".repeat(10_000),
            "more than 100 levels",
            "service: s\nresources: ${self:a}\na: ${self:resources}",
            "refers to itself",
            "service: s\nresources: ${file(serverless.yml):resources}",
            "refers to itself",
            "service: &a0 s\n" + levels("a%2$d: &a%2$d [*a%1$d, *a%1$d]\n"),
            "more than 64 MB",
            "service: s\nresources: ${self:a40}\na0: "
                + "x".repeat(9_000)
                + "\n"
                + levels("a%2$d: ${self:a%1$d}${self:a%1$d}\n"),
            "more than 64 MB");
    for (Map.Entry<String, String> each : cases.entrySet()) {
      Files.writeString(directory.resolve("serverless.yml"), each.getKey());
      assertThatThrownBy(() -> load(directory)).hasMessageContaining(each.getValue());
    }
  }

  private static String levels(String format) {
    return IntStream.range(0, 40)
        .mapToObj(i -> format.formatted(i, i + 1))
        .collect(Collectors.joining());
  }
}
