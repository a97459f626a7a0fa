package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the CLI commands that query a running node.
class CommandsOnANodeTest {

  @TempDir private Path directory;
  private final Shell shell = new Shell();
  private Launcher.Running node;
  private String endpoint;

  @BeforeEach
  void start() throws Exception {
    Settings settings = SettingsFixture.of(directory, "in-memory=true");
    node = new NodeLauncher().start(settings, _ -> {});
    endpoint = "http://127.0.0.1:" + node.address().getPort();
  }

  @AfterEach
  void stop() {

    node.close();
  }

  private String call(String operation, String body) throws Exception {
    AccessClient client = new AccessClient(URI.create(endpoint), "any", "any", "");
    return client.call(operation, body).ok().body().replace('"', '\'');
  }

  private void awaitResponse(String operation, String expected) throws Exception {
    Await.text(expected, () -> call(operation, "{'TableName':'tab'}"));
  }

  private void createTable() throws Exception {
    call("CreateTable", NewTable.of("tab", "p:S").json());
    awaitResponse("DescribeTable", "'TableStatus':'ACTIVE'");
  }

  @Test
  void statusShowsTheNode() {
    assertThat(shell.run("status", "--wait", "--endpoint", endpoint)).isZero();
    assertThat(shell.out()).startsWith("{\"region\":\"local\",\"nodes\":[{\"node\":1,");
  }

  @Test
  void sweepDeletesAllExpiredItems() throws Exception {
    createTable();
    call(
        "UpdateTimeToLive",
        "{'TableName':'tab','TimeToLiveSpecification':{'AttributeName':'until','Enabled':true}}");
    awaitResponse("DescribeTimeToLive", "'TimeToLiveStatus':'ENABLED'");
    long past = System.currentTimeMillis() / 1000 - 10;
    for (int i = 0; i < 20; i++) {
      call(
          "PutItem",
          "{'TableName':'tab','Item':{'p':{'S':'past-%s'},'until':{'N':'%s'}}}".formatted(i, past));
      call("PutItem", "{'TableName':'tab','Item':{'p':{'S':'stays-%s'}}}".formatted(i));
    }
    assertThat(shell.run("ttl", "sweep", "tab", "--endpoint", endpoint)).isZero();
    assertThat(shell.out()).matches("\\{\"table\":\"tab\",\"deleted\":\\d+}\n");
    assertThat(call("Scan", "{'TableName':'tab','ConsistentRead':true}"))
        .contains("'Count':20")
        .doesNotContain("past-");
  }

  @Test
  void sweepErrorsAreOneLine() throws Exception {
    createTable();
    assertThat(shell.run("ttl", "sweep", "tab", "--endpoint", endpoint)).isEqualTo(1);
    assertThat(shell.err()).isEqualTo("evenkeel: time to live is not enabled on table tab\n");
    assertThat(shell.run("ttl", "sweep", "tub", "--endpoint", endpoint)).isEqualTo(1);
    assertThat(shell.err())
        .isEqualTo("evenkeel: Requested resource not found: Table: tub not found\n");
    assertThat(shell.run("ttl", "sweep", "a b", "--endpoint", endpoint)).isEqualTo(2);
    assertThat(shell.err())
        .hasLineCount(1)
        .startsWith("evenkeel: invalid table name 'a b'; use 3 to");
    assertThat(shell.run("ttl", "sweep")).isEqualTo(2);
    assertThat(shell.err()).startsWith("evenkeel: ").hasLineCount(1).contains("TABLE");
    assertThat(shell.run("ttl", "sweep", "tab", "--endpoint", "nonsense")).isEqualTo(2);
    assertThat(shell.err()).contains("'nonsense' is not a URL such as http://127.0.0.1:8000");
    assertThat(shell.run("ttl", "sweep", "tab", "--endpoint", "http://127.0.0.1:1")).isEqualTo(1);
    assertThat(shell.err()).isEqualTo("evenkeel: cannot reach a node at http://127.0.0.1:1\n");
  }

  @Test
  void rejectsManualSweepWithAccessKeys() throws Exception {
    assertThat(shell.run("keys", "add", "--data-dir", directory.toString())).isZero();
    Await.until("the access keys are loaded", () -> node.accessKeys() > 0);
    assertThat(shell.run("ttl", "sweep", "tab", "--endpoint", endpoint)).isEqualTo(1);
    assertThat(shell.err()).contains("access keys");
  }
}
