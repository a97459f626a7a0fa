package dev.evenkeel.tools.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.data.admin.GoldenResponsesTest;
import dev.evenkeel.tools.cli.FakeLauncher;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests how commands read admin responses, including incomplete ones.
class AdminResponsesTest {
  private static final String PLAN = "{'job':5,'message':'draining node 1'}";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  /// Runs a command that must request exactly these responses.
  private int run(String command, String... responses) throws IOException {
    Queue<String> remaining = new ConcurrentLinkedQueue<>(List.of(responses));
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          byte[] body = remaining.remove().replace('\'', '"').getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    node.start();
    try {
      PrintStream out = new PrintStream(output, true, UTF_8);
      Map<String, String> variables =
          Map.of("EVENKEEL_ENDPOINT", "http://127.0.0.1:" + node.getAddress().getPort());
      int status =
          RootCommand.run(
              command.split(" ", -1),
              new FakeLauncher(Path.of("unused")),
              new CommandContext(variables, out, out));
      assertThat(remaining).isEmpty();
      return status;
    } finally {
      node.stop(0);
    }
  }

  private static String jobs(String state) {
    return "[{'job':5,'kind':'drain','table':'','partition':'','from':1,'to':0,'state':'"
        + state
        + "','done':1,'total':2,'since':'','reason':'disk full','added':true}]";
  }

  @Test
  void aDrainThatWasUndoneIsListedAsCancelled() throws IOException {
    String jobs = listJobs("failed").replace("'state'", "'cancelled':true,'state'");

    assertThat(run("jobs", jobs)).isZero();
    assertThat(output.toString(UTF_8)).contains("cancelled").doesNotContain("failed");
  }

  private static String listJobs(String state) {
    return "{'pace':'normal','paceUntil':'','Jobs':" + jobs(state) + "}";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nodes | {} | ListNodes: member 'Nodes' is missing",
        "nodes | {'Nodes':[{'node':'1'}]} | member 'node' has the wrong type",
        "jobs | {'pace':'','paceUntil':'','Jobs':[{'job':5}]} | member 'kind' is missing",
        "alarms | {'evaluated':true} | member 'alarms' is missing",
        "scrub --status | {'verified':'','cycle':{}} | member 'number' is missing",
        "replicas | {'tables':[{'table':'t','status':'ACTIVE','problem':''}]} | member 'verifying' is missing",
        "replicas | {'tables':[{'table':'t','status':'ACTIVE','problem':'','verifying':false}]} | member 'damaged' is missing",
        "archive verify | {} | member 'request' is missing",
        "canary status | {'endpoints':[],'canaries':[],'paths':[{'canary':'','zone':'','endpoint':'','requests':1}]} | member 'failures' is missing",
        "status --text | {'region':'r','fleet':[{}]} | member 'node' is missing"
      })
  void incompleteResponseIsAnError(String command, String response, String error)
      throws IOException {
    assertThat(run(command, response)).isOne();
    assertThat(output.toString(UTF_8)).contains(error);
  }

  @ParameterizedTest
  @CsvSource({"CREATING, east west, true", "CREATING, east, false", "ACTIVE, east west, false"})
  void removalPreviewWarnsIfTheOnlySurvivorIsBeingFilled(String status, String lost, boolean warns)
      throws IOException {
    String response =
        "{'tables':[{'table':'t','status':'%s','problem':'','verifying':false,'damaged':0,'replicas':[{'region':'east','problem':''},{'region':'west','problem':''}]}]}"
            .formatted(status);
    assertThat(run("replicas remove-lost " + lost, response)).isEqualTo(2);
    assertThat(output.toString(UTF_8).contains("still being filled")).isEqualTo(warns);
  }

  @Test
  void incompleteHealthIsUnknown() throws InterruptedException {
    ClusterClient cluster =
        new ClusterClient(
            (_, _, _) -> JsonText.object("state", "sound").values(), List.of("unused"));
    assertThat(cluster.health().toString()).startsWith("unknown").contains("'problems' is missing");
  }

  @Test
  void jsonOutputKeepsUnknownMembersAndTheirOrder() throws IOException {
    assertThat(run("jobs --json", listJobs("done"))).isZero();
    assertThat(output.toString(UTF_8)).isEqualTo(jobs("done").replace('\'', '"') + "\n");
  }

  @Test
  void summaryAcceptsAJobWithANumericPartition() throws Exception {
    String move =
        jobs("running").replace("drain", "move").replace("'partition':''", "'partition':7");
    assertThat(run("status --text", GoldenResponsesTest.status("'jobs':" + move))).isZero();
    assertThat(output.toString(UTF_8)).contains("move partition 7, node 1");
  }

  @Test
  void commandPollsUntilItsJobIsDone() throws IOException {
    assertThat(run("drain 1", PLAN, listJobs("running"), listJobs("done"))).isZero();
    assertThat(output.toString(UTF_8)).isEqualTo("draining node 1\n");
  }

  @Test
  void commandFailsWithItsJob() throws IOException {
    assertThat(run("drain 1", PLAN, listJobs("failed"))).isOne();
    assertThat(output.toString(UTF_8)).contains("job 5 failed: disk full");
  }

  @Test
  void jobWithoutAStateIsNotDone() throws IOException {
    assertThat(run("drain 1", PLAN, listJobs("running").replace("state", "renamed"))).isOne();
  }

  @Test
  void verificationDoesNotReportAClearedAlarmAsAProblem() throws IOException {
    assertThat(
            run(
                "archive verify",
                "{'request':1,'clearedAlarm':'b is damaged'}",
                "{'auditsUpTo':0,'warnings':['b is damaged (node 1)']}",
                "{'auditsUpTo':1,'warnings':[],'findings':[]}"))
        .isZero();
    assertThat(output.toString(UTF_8))
        .contains("cleared the earlier alarm: b is damaged")
        .containsOnlyOnce("b is damaged");
  }
}
