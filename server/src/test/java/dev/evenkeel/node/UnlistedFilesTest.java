package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store whose manifest has lost its end no longer lists the files of a restored table, whose
/// items were never in the log.
@Tag("extended")
class UnlistedFilesTest {
  private static final int ITEMS = 4_000;

  @TempDir private Path directory;
  private final Shell shell = new Shell();

  private Launcher.Running start() throws CommandException {
    Launcher.Running node =
        new NodeLauncher()
            .start(
                SettingsFixture.of(directory.resolve("data"), "zones=1", "capacity=count"),
                _ -> {});
    shell.variables.put("AWS_ENDPOINT_URL_DYNAMODB", url(node).toString());
    return node;
  }

  private static URI url(Launcher.Running node) {
    return URI.create("http://127.0.0.1:" + node.address().getPort());
  }

  @Test
  void theItemsCanBeDumpedBeforeAndAfterTheNodeHasStartedAgain() throws Exception {
    Path items = directory.resolve("items.jsonl");
    Files.write(
        items,
        IntStream.range(0, ITEMS)
            .mapToObj(i -> "{\"p\":%d,\"v\":\"%s\"}".formatted(i, "x".repeat(500)))
            .toList());
    Path manifest;
    long length;
    try (Launcher.Running node = start()) {
      AccessClient client = new AccessClient(url(node), "any", "any", "");
      assertThat(shell.run("create", "things", "p:N")).as(shell::err).isZero();
      assertThat(shell.run("import", "things", items.toString())).as(shell::err).isZero();
      String arn =
          client
              .call("CreateBackup", "{'TableName':'things','BackupName':'backup'}")
              .ok()
              .get("BackupArn");
      Await.until(
          "the backup", () -> client.call("ListBackups", "{}").body().contains("AVAILABLE"));
      manifest =
          StoppedServer.files(directory).stream()
              .filter(file -> file.toString().contains("MANIFEST-"))
              .findFirst()
              .orElseThrow();
      length = Files.size(manifest);
      client
          .call(
              "RestoreTableFromBackup",
              "{'BackupArn':'%s','TargetTableName':'copy'}".formatted(arn))
          .ok();
      client.awaitActive("copy");
    }
    Files.write(manifest, Arrays.copyOf(Files.readAllBytes(manifest), (int) length));

    requireDump("before");
    for (int starts = 0; starts < 2; starts++) {
      try (Launcher.Running node = start()) {
        AccessClient client = new AccessClient(url(node), "any", "any", "");
        // Only a healthy cluster deletes the files.
        Await.until(
            "the problem shows",
            () -> shell.run("status") == 1 && shell.out().contains("can be neither written"));
        assertThat(
                client.call("GetItem", "{'TableName':'things','Key':{'p':{'N':'7'}}}").ok().body())
            .contains("xxx");
      }
    }
    requireDump("after");
  }

  private void requireDump(String name) throws IOException {
    Path output = directory.resolve(name);
    assertThat(
            shell.run("dump", directory.resolve("data").toString(), "--output", output.toString()))
        .as(shell::out)
        .isEqualTo(ExitCodes.INCOMPLETE);
    assertThat(Files.readAllLines(output.resolve("copy~incomplete.jsonl")))
        .hasSize(ITEMS)
        .isEqualTo(Files.readAllLines(output.resolve("things.jsonl")));
  }
}
