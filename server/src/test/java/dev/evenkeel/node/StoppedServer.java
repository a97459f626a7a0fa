package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.tools.cli.server.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The data directory of a single-process server that has an access key and one table.
final class StoppedServer {
  static final int ITEMS = 200;

  final Shell shell = new Shell();
  final Path data;

  StoppedServer(Path parent) throws Exception {
    data = parent.resolve("data");
    run("keys", "add", "--data-dir", data.toString())
        .lines()
        .map(line -> line.split("=", 2))
        .forEach(pair -> shell.variables.put(pair[0], pair[1]));
    Path items = parent.resolve("items.jsonl");
    Files.write(
        items,
        IntStream.range(0, ITEMS)
            .mapToObj(i -> "{\"p\":%d,\"v\":\"%s\"}".formatted(i, "x".repeat(2_000)))
            .toList());
    try (var _ = start(data)) {
      run("create", "things", "p:N");
      run("import", "things", items.toString());
    }
  }

  Launcher.Running start(Path directory) throws CommandException {
    Launcher.Running node =
        new NodeLauncher().start(SettingsFixture.of(directory, "capacity=count"), _ -> {});
    shell.variables.put(
        "AWS_ENDPOINT_URL_DYNAMODB", "http://127.0.0.1:" + node.address().getPort());
    return node;
  }

  Path copyTo(Path copy) throws IOException {
    for (Path file : files(data)) {
      Path target = copy.resolve(data.relativize(file));
      Files.createDirectories(Objects.requireNonNull(target.getParent()));
      Files.copy(file, target);
    }
    return copy;
  }

  String run(String... command) {
    assertThat(shell.run(command)).as(() -> shell.out() + shell.err()).isZero();
    return shell.out();
  }

  /// Returns the files below a directory, in order.
  static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /// Returns the largest sorted file of a zone.
  Path sortedFile(String zone) throws IOException {
    return files(data.resolve(zone)).stream()
        .filter(file -> file.toString().endsWith(".sst"))
        .max(Comparator.comparingLong(file -> file.toFile().length()))
        .orElseThrow();
  }
}
