package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.platform.file.DirectoryTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class DumpTest {
  @TempDir private Path directory;

  private int dump(StoppedServer server, String zone, String output) {
    return server.shell.run(
        "dump",
        server.data.resolve(zone).toString(),
        "--output",
        directory.resolve(output).toString());
  }

  @Test
  void rejectsCopiesThatHaveGivenOneIdToTwoTables() throws Exception {
    StoppedServer server = new StoppedServer(directory);
    Path copy = server.copyTo(directory.resolve("copy"));
    for (Path data : List.of(server.data, copy)) {
      try (var _ = server.start(data)) {
        server.run("create", "in-" + data.getFileName(), "p");
      }
    }

    String output = directory.resolve("mixed").toString();
    assertThat(
            server.shell.run("dump", server.data.toString(), copy.toString(), "--output", output))
        .isEqualTo(ExitCodes.FAILURE);
    assertThat(server.shell.err()).contains("in-data", "in-copy", "dump each copy on its own");
  }

  @Test
  void zonesFromAnOlderCopyDoNotStartButAreDumped() throws Exception {
    StoppedServer server = new StoppedServer(directory);
    Path copy = server.copyTo(directory.resolve("copy"));
    server.start(server.data).close();
    for (String zone : List.of("zone-a", "zone-b")) {
      DirectoryTrees.delete(server.data.resolve(zone));
      Files.move(copy.resolve(zone), server.data.resolve(zone));
      assertThatThrownBy(() -> server.start(server.data))
          .hasMessageContainingAll("older copy", zone);
    }
    assertThat(dump(server, "", "rescued")).as(server.shell::out).isZero();
    assertThat(server.shell.out()).contains("200 items");
  }

  @Test
  void anOlderIntactReplicaDoesNotMakeADumpComplete() throws Exception {
    StoppedServer server = new StoppedServer(directory);
    Path older = server.copyTo(directory.resolve("copy")).resolve("zone-a");
    try (var _ = server.start(server.data)) {
      server.run("import", "things", directory.resolve("items.jsonl").toString());
    }
    Path newer = server.data.resolve("zone-b");
    Files.write(StoppedServer.files(newer.resolve("log")).getLast(), new byte[1]);

    Path output = directory.resolve("both");
    server.shell.run("dump", older.toString(), newer.toString(), "--output", output.toString());

    assertThat(output.resolve("things~incomplete.jsonl")).as(server.shell::out).exists();
  }

  @Test
  void unblocksOnlyAZoneWhoseFilesAreIntactAgain() throws Exception {
    StoppedServer server = new StoppedServer(directory);
    List<Path> manifests =
        StoppedServer.files(server.data).stream()
            .filter(file -> file.toString().contains("MANIFEST-"))
            .limit(2)
            .toList();
    for (Path manifest : manifests) {
      flipFirstType(manifest);
    }
    assertThatThrownBy(() -> server.start(server.data)).hasMessageContaining("evenkeel unblock");
    assertThat(dump(server, "zone-a", "rescued")).as(server.shell::out).isZero();
    String[] unblock = {"unblock", "--yes", "--data-dir", server.data.toString()};
    assertThat(server.shell.run(unblock)).isEqualTo(ExitCodes.FAILURE);

    flipFirstType(manifests.getFirst());
    assertThat(server.run(unblock)).contains("zone-a are intact").doesNotContain("zone-b");
    try (var _ = server.start(server.data)) {
      assertThat(server.run("get", "things", "7")).contains("xxx");
    }
  }

  private static void flipFirstType(Path manifest) throws IOException {
    byte[] bytes = Files.readAllBytes(manifest);
    bytes[6] ^= 4;
    Files.write(manifest, bytes);
  }

  @Test
  void readsAroundDamageAndReportsWhatIsMissing() throws Exception {
    StoppedServer server = new StoppedServer(directory);
    assertThat(dump(server, "zone-a", "data/inside")).isEqualTo(ExitCodes.USAGE);
    Path file = server.sortedFile("zone-a");
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);

    assertThat(dump(server, "zone-a", "one")).isEqualTo(ExitCodes.INCOMPLETE);
    assertThat(Files.readAllLines(directory.resolve("one/things~incomplete.jsonl")).size())
        .isBetween(StoppedServer.ITEMS - 20, StoppedServer.ITEMS - 1);

    assertThat(dump(server, "", "all")).as(server.shell::out).isZero();
    assertThat(server.shell.out()).endsWith("things.jsonl: 200 items, key p:N\n");
    assertThat(dump(server, "", "all")).as("the output exists").isEqualTo(ExitCodes.FAILURE);

    Files.write(StoppedServer.files(server.data.resolve("zone-b/log")).getLast(), new byte[1]);
    assertThat(dump(server, "zone-b", "log")).isEqualTo(ExitCodes.INCOMPLETE);
    assertThat(directory.resolve("log/things~incomplete.jsonl"))
        .hasSameTextualContentAs(directory.resolve("all/things.jsonl"));

    Files.delete(server.sortedFile("zone-c"));
    assertThat(dump(server, "zone-c", "earlier"))
        .as(server.shell::out)
        .isEqualTo(ExitCodes.INCOMPLETE);
    assertThat(directory.resolve("earlier/things~incomplete.jsonl"))
        .hasSameTextualContentAs(directory.resolve("all/things.jsonl"));
  }
}
