package dev.evenkeel.conformance.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.AccessClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the vector index and the trigger of released versions.
///
/// Each release wrote the points (0, 1) to (99, 1), and deleted the second. Its trigger calls the
/// function `audit`. The records of those writes have expired since, so the test writes a new one.
@Timeout(120)
@Tag("extended")
final class ReleasedDerivedDataTest {
  private static final String MAPPINGS = "/2015-03-31/event-source-mappings/";

  @TempDir Path home;

  private final List<String> events = new CopyOnWriteArrayList<>();

  static List<Archive> archives() throws IOException {
    return Archive.of(Form.DERIVED);
  }

  @ParameterizedTest
  @MethodSource("archives")
  @Execution(CONCURRENT)
  void vectorIndexAndTriggerStillWork(Archive archive) throws Exception {
    HttpServer function = startFunction();
    String setting = "functions=audit=http://127.0.0.1:" + function.getAddress().getPort() + "/";
    try (ReleasedRegion server =
        ReleasedRegion.start(archive.form(), archive.unpack(home), setting)) {
      AccessClient client = server.client();
      assertThat(nearest(client, 0, 100))
          .isEqualTo(
              IntStream.range(0, 100).filter(id -> id != 1).mapToObj(id -> "" + id).toList());
      AccessClient.Result triggers = client.lambda("GET", MAPPINGS, "").ok();
      assertThat(triggers.body()).containsOnlyOnce("\"BatchSize\":7");

      // A copied cluster disables its triggers.
      Await.until(
          "the trigger is disabled",
          () -> client.lambda("GET", MAPPINGS, "").get("State").equals("Disabled"));
      assertThat(
              client.lambda("PUT", MAPPINGS + triggers.get("UUID"), "{\"Enabled\":true}").status())
          .isEqualTo(202);
      String point = "{'id':{'N':'500'},'at':{'L':[{'N':'500'},{'N':'1'}]}}";
      client.call("PutItem", "{'TableName':'points','Item':" + point + "}").ok();

      Await.until("the point is indexed", () -> nearest(client, 500, 1).contains("500"));
      Await.until(
          "the point is delivered", () -> events.toString().contains("\"id\":{\"N\":\"500\"}"));
    } finally {
      function.stop(0);
    }
  }

  private static List<String> nearest(AccessClient client, int x, int count) {
    String search =
        """
        {'TableName':'points','IndexName':'near','ProjectionExpression':'id',
         'SearchVector':[{'N':'%d'},{'N':'1'}],'TopK':%d}
        """
            .formatted(x, count);
    return client.call("SearchVectors", search).ok().all("N");
  }

  private HttpServer startFunction() throws IOException {
    HttpServer function =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    function.createContext(
        "/",
        exchange -> {
          events.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    function.start();
    return function;
  }
}
