package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `export` in a process with the heap that the launcher gives it.
@Tag("slow")
@Tag("long")
class ExportHeapTest extends NodeCommands {
  @Test
  void fullPagesOfTinyValuesAreExported(@TempDir Path directory) throws Exception {
    List<String> items =
        IntStream.range(0, 40)
            .mapToObj(i -> "{\"k\":\"%d\",\"v\":[%s\"\"]}".formatted(i, "\"\",".repeat(100_000)))
            .toList();
    Path source = Files.write(directory.resolve("source.jsonl"), items);
    Path exported = directory.resolve("exported.jsonl");
    succeed("create", "lists", "k");
    assertThat(run("import", "lists", source.toString())).as(errors()).isZero();

    Process export =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx200m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "export",
                "lists",
                exported.toString(),
                "--endpoint=" + endpoint())
            .redirectErrorStream(true)
            .start();

    String output = new String(export.getInputStream().readAllBytes(), UTF_8);
    assertThat(export.waitFor()).as(output).isZero();
    assertThat(Files.readAllLines(exported).containsAll(items)).as("has every item").isTrue();
  }
}
