package dev.evenkeel.node;

import static dev.evenkeel.node.AccessClient.allow;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Uses Lambda's REST API and the CLI on a node whose functions are HTTP servers.
@Tag("extended")
class LambdaApiTest {
  private static final String MAPPINGS = "/2015-03-31/event-source-mappings/";
  private static final String INVOKE = "/2015-03-31/functions/audit/invocations";

  @TempDir private static Path data;

  private static final Queue<String> RECEIVED = new ConcurrentLinkedQueue<>();
  private static final Queue<String> RESPONSES = new ConcurrentLinkedQueue<>();
  private static HttpServer functions;
  private static KeyedNode node;
  private static AccessClient root;
  private static int tables;

  private String table = "";
  private String stream = "";

  @BeforeAll
  static void start() throws Exception {
    functions = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    functions.createContext("/", LambdaApiTest::serve);
    functions.start();
    String host = "127.0.0.1:" + functions.getAddress().getPort();
    node =
        new KeyedNode(
            data,
            "zones=1",
            "functions=audit=http://" + host + INVOKE + ",hook=http://me:secret@" + host + "/hook");
    root = node.root();
  }

  /// Responds with the next of `RESPONSES`: a status, a header and a body.
  private static void serve(HttpExchange exchange) throws IOException {
    String[] response = Objects.requireNonNullElse(RESPONSES.poll(), "200||").split("\\|", -1);
    RECEIVED.add(
        exchange.getRequestURI()
            + " "
            + exchange.getRequestHeaders().getFirst("Authorization")
            + " "
            + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    if (!response[1].isEmpty()) {
      String[] header = response[1].split(": ", 2);
      exchange.getResponseHeaders().set(header[0], header[1]);
    }
    exchange.sendResponseHeaders(Integer.parseInt(response[0]), 0);
    exchange.getResponseBody().write(response[2].replace('\'', '"').getBytes(UTF_8));
    exchange.close();
  }

  @AfterAll
  static void stop() {
    node.close();
    functions.stop(0);
  }

  @BeforeEach
  void createTable() {
    RECEIVED.clear();
    table = "table" + tables++;
    stream =
        root.createTable(
                table, ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}")
            .get("LatestStreamArn");
  }

  private AccessClient.Result create(AccessClient caller, String function, String more) {
    return caller.lambda(
        "POST",
        MAPPINGS,
        "{'FunctionName':'%s','EventSourceArn':'%s','StartingPosition':'LATEST'%s}"
            .formatted(function, stream, more));
  }

  private void put(String key) {
    root.call("PutItem", "{'TableName':'%s','Item':{'p':{'S':'%s'}}}".formatted(table, key)).ok();
  }

  private String listed() {
    return node.run(root, "trigger", "--table", table).text();
  }

  @Test
  void mappingHasLambdasLifeCycle() {
    String arn = "arn:aws:lambda:local:000000000000:function:audit";
    AccessClient.Result created =
        create(
            root,
            arn,
            ",'Tags':{'a':'1'},'FilterCriteria':{'Filters':[{'Pattern':'{\\'a\\':[1]}'}]}");
    String path = MAPPINGS + created.get("UUID");
    assertThat(created.status()).isEqualTo(202);
    assertThat(created.body())
        .contains("\"StartingPosition\":\"LATEST\"", "\"State\":\"Enabled\"", "\"BatchSize\":100")
        .contains("\"FunctionArn\":\"" + arn, "No records processed", "\"FilterCriteria\"");
    assertThat(create(root, "audit", "").status()).isEqualTo(409);

    AccessClient.Result updated = root.lambda("PUT", path, "{'BatchSize':7,'FilterCriteria':{}}");
    assertThat(updated.body()).contains("\"BatchSize\":7").doesNotContain("FilterCriteria");
    String second = create(root, "hook", "").get("UUID");
    String list = MAPPINGS + "?MaxItems=1&EventSourceArn=" + URLEncoder.encode(stream, UTF_8);
    AccessClient.Result page = root.lambda("GET", list, "").ok();
    AccessClient.Result last = root.lambda("GET", list + "&Marker=" + page.get("NextMarker"), "");
    assertThat(List.of(page.get("UUID"), last.get("UUID")))
        .containsExactlyInAnyOrder(created.get("UUID"), second);
    assertThat(last.all("NextMarker")).isEmpty();

    String tags =
        "/2017-03-31/tags/" + URLEncoder.encode(created.get("EventSourceMappingArn"), UTF_8);
    assertThat(root.lambda("POST", tags, "{'Tags':{'b':'2','c':'3'}}").status()).isEqualTo(204);
    assertThat(root.lambda("DELETE", tags + "?tagKeys=a&tagKeys=c", "").status()).isEqualTo(204);
    assertThat(root.lambda("GET", tags, "").body()).isEqualTo("{\"Tags\":{\"b\":\"2\"}}");

    assertThat(root.lambda("DELETE", path, "").get("State")).isEqualTo("Deleting");
    Await.until("the deletion", () -> root.lambda("GET", path, "").status() == 404);
    assertThat(node.auditLog()).anyMatch(line -> line.contains("lambda:DeleteEventSourceMapping"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "missing||Function does not exist",
        "http://127.0.0.1:1/||Function does not exist",
        "audit|,'TumblingWindowInSeconds':5|TumblingWindowInSeconds",
        "audit|,'ScalingConfig':{'MaximumConcurrency':2}|ScalingConfig",
        "audit|,'KMSKeyArn':'key'|KMSKeyArn",
        "audit|,'BatchSize':0|batchSize",
        "audit|,'MaximumRecordAgeInSeconds':5|at least 60",
        "audit|,'FilterCriteria':{'Filters':[{'Pattern':'{'}]}|Invalid filter pattern",
        "audit|,'FilterCriteria':{'Filters':[{'Pattern':'{\\'a\\':1}'}]}|Invalid filter pattern",
        "audit|,'DestinationConfig':{'OnFailure':{'Destination':'arn:aws:sqs:a:1:q'}}|name a bucket",
        "audit|,'DestinationConfig':{'OnFailure':{'Destination':'arn:aws:s3:::../keys'}}|name a bucket",
        "audit|,'DestinationConfig':{'OnFailure':{'Destination':'arn:aws:sqs:a:000000000000:q'}}|add it to the server's --sqs-queues",
        "audit|,'DestinationConfig':{'OnFailure':{'Destination':'arn:aws:kinesis:a:000000000000:stream/s'}}|isn't supported as a destination",
        "audit|,,|not valid JSON"
      })
  void invalidMappingIsRejectedByName(String function, @Nullable String more, String message) {
    AccessClient.Result result = create(root, function, Objects.requireNonNullElse(more, ""));

    assertThat(result.status()).isEqualTo(400);
    assertThat(result.body()).contains(message);
    assertThat(listed()).startsWith("no triggers").contains("functions: audit, hook");
  }

  @Test
  void mappingNeedsPermissionForTheFunctionAndTheStream() {
    String onAudit =
        "{'Effect':'Allow','Action':'lambda:*','Resource':'*','Condition':{'ArnLike':"
            + "{'lambda:FunctionArn':'arn:aws:lambda:*:*:function:audit'}}}";
    AccessClient blind = root.newUser("blind", onAudit);
    AccessClient reader = root.newUser("reader", onAudit, allow("dynamodb:*", stream));
    AccessClient other = root.newUser("other", allow("dynamodb:*", "*"));

    assertThat(create(blind, "audit", "").body()).contains("dynamodb:DescribeStream");
    assertThat(create(reader, "hook", "").body()).contains("lambda:CreateEventSourceMapping");
    assertThat(create(root.as(root.id(), "wrong"), "audit", "").status()).isEqualTo(403);
    String path = MAPPINGS + create(reader, "audit", "").get("UUID");
    assertThat(reader.lambda("PUT", path, "{'FunctionName':'hook'}").status()).isEqualTo(403);
    assertThat(blind.lambda("PUT", path, "{'Enabled':false}").status()).isEqualTo(202);
    assertThat(blind.lambda("PUT", path, "{'Enabled':true}").status()).isEqualTo(403);
    for (String method : List.of("GET", "PUT", "DELETE")) {
      assertThat(other.lambda(method, path, "").status()).isEqualTo(403);
    }
    assertThat(other.lambda("GET", MAPPINGS, "").status()).isEqualTo(403);
  }

  @Test
  void lambdaStatementThatCannotBeEvaluatedGrantsNothing() {
    String unknown =
        "{'Effect':'%s','Action':'lambda:*','Resource':'*','Condition':{'StringEquals':{'lambda:Layer':'x'}}}";
    AccessClient allowed = root.newUser("allowed", unknown.formatted("Allow"));
    AccessClient denied = root.newUser("denied", allow("*", "*"), unknown.formatted("Deny"));

    assertThat(allowed.lambda("GET", MAPPINGS, "").status()).isEqualTo(403);
    assertThat(denied.lambda("GET", MAPPINGS, "").status()).isEqualTo(403);
    assertThat(denied.read(table)).isEqualTo("OK");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      value = {
        "audit;200|X-Amz-Function-Error: Unhandled|{};1;the function failed",
        "audit;200||{'errorType':'TypeError','errorMessage':'private'};1;failed with TypeError",
        "audit;500||;0;returned HTTP 500",
        "audit;502||;0;returned HTTP 502",
        "audit;502||{'errorType':'Runtime.ExitError','errorMessage':'private'};1;Runtime.ExitError",
        "audit;200||Task timed out after 3.00 seconds;1;the function timed out",
        "audit;200|Server: Werkzeug/3.1.3|;1;timed out in SAM",
        "hook;500||;1;returned HTTP 500",
        "hook;429||;0;returned HTTP 429"
      })
  void onlyTheFunctionsOwnErrorsUseUpRetries(
      String function, String response, int discarded, String error) {
    assertThat(node.run(root, "trigger", "add", table, function, "--retries", "0").status())
        .isZero();
    RESPONSES.add(response);
    put("first");
    Await.until("the first call", () -> !RECEIVED.isEmpty());
    put("second");
    Await.until("the recovery", () -> listed().contains(" last failed at "));

    assertThat(listed())
        .contains(error)
        .containsPattern(" s +" + discarded + "\n")
        .doesNotContain("private");
    Await.until("all calls", () -> RECEIVED.size() == 3 - discarded);
    assertThat(RECEIVED.peek())
        .startsWith(function.equals("hook") ? "/hook Basic bWU6c2VjcmV0 " : INVOKE + " null ");
    assertThat(List.copyOf(RECEIVED).getLast()).contains("second");
  }

  @Test
  void restartRepeatsNothingButACopyOfTheDirectoryIsDisabled(@TempDir Path copy) throws Exception {
    String uuid = create(root, "hook", "").get("UUID");
    put("before");
    Await.until("the first call", () -> RECEIVED.size() == 1);
    node.close();
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, copy.resolve(data.relativize(file)));
      }
    }
    node.restart();
    root = node.root();
    put("after");
    Await.until("the second call", () -> RECEIVED.toString().contains("after"));
    assertThat(RECEIVED.toString()).containsOnlyOnce("\"NewImage\":{\"p\":{\"S\":\"before\"");

    try (KeyedNode clone = new KeyedNode(copy, "zones=1")) {
      Await.until(
          "the clone is noticed",
          () -> clone.root().lambda("GET", MAPPINGS + uuid, "").body().contains("copied data"));
      assertThat(clone.run(clone.root(), "trigger").status()).isEqualTo(1);
      assertThat(clone.run(clone.root(), "trigger", "remove", uuid.substring(0, 8)).text())
          .isEqualTo("removed trigger " + uuid + "\n");
    }
  }
}
