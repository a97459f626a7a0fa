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
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
  private static final Set<String> CDK_FUNCTIONS = Set.of("Ship", "Bill", "Index", "Mail");
  private static Launcher.Running node;

  private final Queue<String> messages = new ConcurrentLinkedQueue<>();
  private final Map<String, String> values = new HashMap<>();
  private final Set<String> functions = new HashSet<>(Set.of("audit"));
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    String url = "http://127.0.0.1:" + ReservedPort.next();
    node =
        new NodeLauncher()
            .start(
                SettingsFixture.of(
                    data,
                    "in-memory=true",
                    "functions="
                        + Stream.concat(Stream.of("audit"), CDK_FUNCTIONS.stream())
                            .map(name -> name + "=" + url)
                            .collect(Collectors.joining(","))),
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
    messages(path);
    for (String operation :
        List.of("Scan", "DescribeTable", "DescribeTimeToLive", "Lambda.ListEventSourceMappings")) {
      messages.add(
          JsonText.text(M.of(call(operation, object("TableName", "things"))))
              .replaceAll("[\"\\\\]", ""));
    }
    return String.join("\n", messages);
  }

  /// Returns the messages. Each warning begins with that word.
  private String messages(Path path) throws Exception {
    Consumer<String> print = messages::add;
    InitialTables.load(
        List.of(path),
        new Project.Options(
            "local", values, functions, print, text -> print.accept("warning " + text)),
        InitialTablesTest::call,
        false);
    return String.join("\n", messages).replace(path + "/", "");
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
          kinesis | is ENABLE_FAILED: changes is not allowed; left out the DestinationConfig; Queue Failed is not allowed; MaximumRetryAttempts:0
          yaml-items | ScannedCount:2
          workbench-plain-map | options:{M:{heated:{BOOL:true},level:{N:2}}}
          workbench-doubled-map | options:{M:{heated:{BOOL:true},level:{N:2}}}
          described-with-ttl | TimeToLiveStatus:ENABL; left out ContinuousBackupsDescription; price is imported as strings
          """)
  void loads(String sample, String expected) throws Exception {
    assertThat(load(SAMPLES.resolve(sample))).contains(expected.split("; "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          version-in-name | created table things-1.10:
          same-logical-id | created table orders-Table:; created table products-Table:
          sam-config | created table shop-things:
          sam-overrides | created table shop-test-things:
          repeated-yaml-key | warning template.yaml: line 6: duplicate key; created table things:
          bare-hyphen | created table things-dev:
          project-root | warning costs.csv: left out; created table things:
          terraform | warning main.tf: left out: Terraform; evenkeel save
          """)
  void reports(String sample, String expected) throws Exception {
    assertThat(messages(SAMPLES.resolve(sample))).contains(expected.split("; "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          broken-template | template.yaml: line 6
          region-mapping | Mappings.Short.local.Code is not defined; pass --region eu-west-1
          terraform/main.tf | Terraform files are not read
          """)
  void rejects(String sample, String expected) {
    assertThatThrownBy(() -> messages(SAMPLES.resolve(sample))).hasMessageContaining(expected);
  }

  @Test
  void onlyStacksAreNestedTemplates() throws Exception {
    assertThat(messages(SAMPLES.resolve("not-a-stack"))).doesNotContain("warning");
  }

  @Test
  void triggersFollowAliasesAndTheOutputsAndParametersOfStacks() throws Exception {
    functions.addAll(CDK_FUNCTIONS);

    assertThat(messages(SAMPLES.resolve("cdk-stacks")))
        .contains(
            "created the trigger from table OrdersA9B65338 to Ship",
            "created the trigger from table BillsDE67BFC8 to Bill",
            "created the trigger from table Books8C439C90 to Index",
            "created the trigger from table LettersDC1467AC to Mail")
        .doesNotContain("nested templates");
  }

  @Test
  void tablesWithTheSameLogicalIdAreRenamedSeparately() throws Exception {
    values.put("orders-Table", "mine");

    assertThat(messages(SAMPLES.resolve("same-logical-id")))
        .contains("created table mine:", "created table products-Table:");
  }

  @Test
  void expiredItemsAreReported() throws Exception {
    Files.copy(SAMPLES.resolve("ttl-as-string/things.json"), directory.resolve("things.json"));
    long now = Instant.now().getEpochSecond();
    Files.writeString(
        directory.resolve("things.csv"),
        "id,expires\na,%d\nb,%d\nc,%d\nd,1\n".formatted(now - 60, now - 9, now + 9_000));

    assertThat(messages(directory)).contains("warning things.csv: 2 items have already expired");
  }

  @Test
  void serverlessReadsDotenvUnlessItIsTurnedOff() throws Exception {
    String definition =
        """
        service: s
        resources:
          Resources:
            T:
              Type: AWS::Serverless::SimpleTable
              Properties:
                TableName: ${env:TABLE_OF_THIS_TEST, 'fallback'}
        """;
    Files.writeString(directory.resolve(".env"), "TABLE_OF_THIS_TEST=things\n");

    Files.writeString(directory.resolve("serverless.yml"), definition);
    assertThat(messages(directory)).contains("created table things:");
    Files.writeString(directory.resolve("serverless.yml"), definition + "useDotenv: false");
    assertThat(messages(directory)).contains("created table fallback:");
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
  void everyOptionThatAnErrorNamesCanBeGiven() throws Exception {
    Files.copy(SAMPLES.resolve("ambiguous-number/things.json"), directory.resolve("things.json"));
    Files.writeString(
        directory.resolve("things.csv"),
        "id,,n,the version\na,0,5,1.10\nŁódź,1,#N/A,1.1\n",
        Charset.forName("windows-1250"));
    String options = "";
    for (String option :
        List.of(
            "--encoding windows-1250",
            "--skip-unnamed",
            "--no-value '#N/A'",
            "--types 'the version=string'")) {
      assertThatThrownBy(() -> load(directory))
          .hasMessageContainingAll(option.replace(" windows-1250", ""), "things.csv.options");
      reset();
      options += option + "\n";
      Files.writeString(directory.resolve("things.csv.options"), options);
    }
    assertThat(load(directory)).contains("n:{N:5}", "{S:1.10}", "Łódź").doesNotContain("N/A");
  }

  @Test
  void aServerlessFileCanNameItsStack() throws Exception {
    Files.writeString(
        directory.resolve("serverless.yml"),
        """
        service: shop
        provider: {name: aws, stackName: 'store-${sls:stage}'}
        resources:
          Resources:
            T: {Type: 'AWS::Serverless::SimpleTable', Properties: {TableName: !Sub '${AWS::StackName}-orders'}}
        """);
    assertThat(messages(directory)).contains("created table store-dev-orders:");
  }

  @Test
  void theAdviceForADefaultStackNameWorks() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("shop.yml"),
            "Resources: {T: {Type: 'AWS::Serverless::SimpleTable', Properties: {TableName: !Ref 'AWS::StackName'}}}");
    assertThat(messages(file))
        .contains(
            "created table shop:", "the stack is named shop", "--init-values AWS::StackName=NAME");

    values.putAll(Map.of("AWS::StackName", "things", "Misspelt", ""));
    assertThat(load(file)).contains("no table or trigger uses Misspelt");
  }

  @Test
  void rejectsATableThatARequestAndATemplateDefine() throws Exception {
    Files.copy(SAMPLES.resolve("quoted-capacity/things.json"), directory.resolve("things.json"));
    Files.copy(SAMPLES.resolve("serverless/serverless.yml"), directory.resolve("serverless.yml"));
    assertThatThrownBy(() -> load(directory))
        .hasMessageContainingAll("also defined in", "pass only one");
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
