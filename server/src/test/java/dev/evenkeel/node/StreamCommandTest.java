package dev.evenkeel.node;

import static dev.evenkeel.tools.client.JsonText.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests `evenkeel stream`.
@Timeout(60)
@Tag("extended")
class StreamCommandTest extends NodeCommands {
  private final ByteArrayOutputStream followed = new ByteArrayOutputStream();
  private final ByteArrayOutputStream notes = new ByteArrayOutputStream();

  @Test
  void printsOnlyNewChangesInOrderAcrossShards() throws Exception {
    succeed("create", "orders", "id", "--stream");
    succeed("put", "orders", "{'id':'earlier'}");
    Future<Integer> status = follow("stream", "orders", "--limit", "3");
    succeed("put", "orders", "{'id':'a','n':1}");
    succeed("close-shards", "orders");
    succeed("update", "orders", "a", "--add", "n=1");
    succeed("close-shards", "orders");
    succeed("delete", "orders", "a");

    assertThat(status.get()).isZero();
    assertThat(
            followed
                .toString(UTF_8)
                .replace('"', '\'')
                .replaceAll("'time':'20[^']+Z',", "")
                .lines())
        .containsExactly(
            "{'event':'INSERT','key':{'id':'a'},'new':{'id':'a','n':1}}",
            "{'event':'MODIFY','key':{'id':'a'},'old':{'id':'a','n':1},'new':{'id':'a','n':2}}",
            "{'event':'REMOVE','key':{'id':'a'},'old':{'id':'a','n':2}}");
    assertThat(run("stream", "orders", "--from-start", "--limit", "4", "--dynamodb-json")).isZero();
    assertThat(output()).hasLineCount(4).contains("\"Keys\":{\"id\":{\"S\":\"earlier\"}}");
  }

  @Test
  void endsAfterTheLastRecordOfADisabledStream() throws Exception {
    succeed("create", "ending", "id", "--stream");
    Future<Integer> status = follow("stream", "ending");
    succeed("put", "ending", "{'id':'last'}");
    new DynamoClient(new Target(URI.create(endpoint()), "local", null), Duration.ZERO)
        .call(
            "UpdateTable",
            object("TableName", "ending", "StreamSpecification", object("StreamEnabled", false))
                .values());

    assertThat(status.get()).isEqualTo(1);
    assertThat(followed.toString(UTF_8)).hasLineCount(1).contains("\"last\"");
    assertThat(notes.toString(UTF_8)).endsWith("evenkeel: the stream of ending was disabled\n");
  }

  @Test
  void rejectsATableWithoutAStream() {
    succeed("create", "plain", "id");
    assertThat(succeed("tables", "plain")).contains("stream  off");
    assertThat(run("stream", "plain")).isEqualTo(1);
    assertThat(errors()).startsWith("evenkeel: plain has no stream");
  }

  /// Starts a command, and waits until it has its positions.
  private Future<Integer> follow(String... command) throws Exception {
    CommandContext context =
        new CommandContext(
            variables, new PrintStream(followed, true, UTF_8), new PrintStream(notes, true, UTF_8));
    FutureTask<Integer> status =
        new FutureTask<>(() -> RootCommand.run(command, new NodeLauncher(), context));
    Thread.ofPlatform().daemon().start(status);
    Await.until(
        "the command follows the stream", () -> notes.toString(UTF_8).contains("following"));
    return status;
  }
}
