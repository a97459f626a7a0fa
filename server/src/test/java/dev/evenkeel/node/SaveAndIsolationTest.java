package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The states from which a test can start.
@Tag("extended")
class SaveAndIsolationTest {
  private static final String STREAM =
      ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}";
  private static final String MAPPINGS = "/2015-03-31/event-source-mappings";

  @TempDir private Path data;
  @TempDir private Path init;

  private static void put(AccessClient client, String key, String more) {
    client
        .call("PutItem", "{'TableName':'things','Item':{'p':{'S':'%s'}%s}}".formatted(key, more))
        .ok();
  }

  private static List<String> keys(AccessClient client) {
    return client
        .call("Scan", "{'TableName':'things','ConsistentRead':true}")
        .ok()
        .all("p\":\\{\"S");
  }

  @ParameterizedTest
  @ValueSource(strings = {"in-memory=true", "test-controls=true"})
  void resetReturnsToTheSavedTablesItemsAndTriggers(String mode) throws Exception {
    Queue<String> events = new ConcurrentLinkedQueue<>();
    HttpServer function =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    function.createContext(
        "/",
        exchange -> {
          events.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    function.start();
    try (KeyedNode node =
        new KeyedNode(
            data, mode, "functions=f=http://127.0.0.1:" + function.getAddress().getPort())) {
      AccessClient root = node.root();
      String stream =
          root.createTable("things", STREAM + ",'Tags':[{'Key':'team','Value':'blue'}]")
              .get("LatestStreamArn");
      root.awaitActive("things");
      node.run(root, "fault", "no-expiry", "--keep");
      root.call(
              "UpdateTimeToLive",
              "{'TableName':'things','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'t'}}")
          .ok();
      IntStream.range(0, 60).forEach(each -> put(root, "saved" + each, ",'b':{'B':'AAE='}"));
      root.lambda(
              "POST",
              MAPPINGS,
              "{'FunctionName':'f','StartingPosition':'LATEST','BatchSize':7,'EventSourceArn':'"
                  + stream
                  + "'}")
          .get("UUID");
      assertThat(node.run(root, "save").status()).isZero();

      for (String round : List.of("first", "second")) {
        root.createTable("later", "").ok();
        assertThat(node.run(root, "reset").text())
            .isEqualTo("the server is in its initial state\n");
        assertThat(root.read("later")).isEqualTo("ResourceNotFoundException");
        assertThat(keys(root)).hasSize(60);
        assertThat(root.call("Scan", "{'TableName':'things'}").all("B")).containsOnly("AAE=");
        assertThat(root.call("DescribeTimeToLive", "{'TableName':'things'}").get("AttributeName"))
            .isEqualTo("t");
        assertThat(
                root.call(
                        "ListTagsOfResource", "{'ResourceArn':'" + AccessClient.TABLE + "things'}")
                    .get("Value"))
            .isEqualTo("blue");
        assertThat(root.lambda("GET", MAPPINGS, "").body()).contains("\"BatchSize\":7");
        assertThat(node.run(root, "fault").text()).contains("no-expiry");
        put(root, round, "");
        Await.until("the trigger's call", () -> events.toString().contains(round));
      }
      assertThat(events.toString()).doesNotContain("saved");
    } finally {
      function.stop(0);
    }
  }

  @Test
  void eachAccessKeyAndRegionHasItsOwnDatabase() throws Exception {
    Files.writeString(
        init.resolve("things.json"), Json.quoted(NewTable.of("things", "p:S").json()));
    Files.writeString(init.resolve("things.csv"), "p\ninitial\ninitial\n");
    Launcher.Running server =
        new NodeLauncher()
            .start(
                SettingsFixture.of(data, "in-memory=true", "isolated-databases=3", "init=" + init),
                _ -> {});
    try {
      AccessClient one =
          new AccessClient(
              URI.create("http://127.0.0.1:" + server.address().getPort()), "one", "secret", "");
      AccessClient two = one.as("two", "secret");
      AccessClient abroad = one.in("eu-west-1");
      put(one, "one", "");
      put(two, "two", "");
      assertThat(keys(abroad)).containsExactly("initial");
      assertThat(one.call("EvenkeelAdmin_1.ClearFaults", "{}").body())
          .contains("one/eu-west-1 and one/local are separate databases");
      assertThat(keys(one.as("", ""))).as("unsigned").containsExactly("initial");
      assertThat(abroad.call("DescribeTable", "{'TableName':'things'}").get("TableArn"))
          .contains(":eu-west-1:");

      two.call("EvenkeelAdmin_1.AddFault", "{'Kind':'error','Operation':'GetItem'}").ok();
      assertThat(one.read("things")).isEqualTo("OK");
      assertThat(one.call("EvenkeelAdmin_1.ListRequests", "{}").all("operation"))
          .containsExactly("PutItem", "GetItem");
      assertThat(one.call("EvenkeelAdmin_1.Reset", "{}").ok().body()).doesNotContain("--init");
      assertThat(one.as("", "").call("EvenkeelAdmin_1.Reset", "{}").ok().body())
          .containsOnlyOnce("--init");
      assertThat(keys(one)).containsExactly("initial");
      assertThat(keys(two)).containsExactlyInAnyOrder("initial", "two");
      assertThat(two.read("things")).isEqualTo("InternalServerError");

      assertThat(
              one.http(
                      "POST",
                      "/admin/v1/reset",
                      "{}",
                      "Content-Type",
                      "application/json",
                      "X-Evenkeel-Database",
                      "two/local")
                  .statusCode())
          .isEqualTo(200);
      assertThat(keys(two)).containsExactly("initial");
      assertThat(keys(one.as("three", "secret"))).containsExactly("initial");
      assertThat(abroad.call("ListTables", "{}").body()).contains("one/eu-west-1 was released");
      abroad.call("EvenkeelAdmin_1.Reset", "{}").ok();
      assertThat(keys(abroad)).containsExactly("initial");
    } finally {
      server.close();
    }
  }

  @Test
  void rejectedRequestOpensNoDatabase() throws Exception {
    try (KeyedNode node = new KeyedNode(data, "in-memory=true", "isolated-databases=1")) {
      AccessClient root = node.root();
      assertThat(root.as("unknown", "secret").read("things"))
          .isEqualTo("UnrecognizedClientException");
      root.createTable("things", "").ok();
      assertThat(
              root.http(
                      "POST",
                      "/admin/v1/requests",
                      "{}",
                      "Content-Type",
                      "application/json",
                      "X-Evenkeel-Database",
                      root.id() + "/local")
                  .body())
          .contains("MissingAuthenticationToken");
    }
  }
}
