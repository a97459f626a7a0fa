package dev.evenkeel.conformance.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import java.util.List;
import java.util.stream.IntStream;

/// Writes numbered items with the CLI in a container, and checks that all of them are there.
final class Items {
  private static final int BATCH = 200;

  private int count;

  /// A container in which commands can run.
  interface Shell {
    Tool.Outcome exec(List<String> command) throws Exception;

    default String run(String script) throws Exception {
      return exec(List.of("sh", "-ec", script)).orFail().output();
    }
  }

  void write(Shell shell) throws Exception {
    if (count == 0) {
      shell.run("evenkeel create items id");
    }
    String lines = String.join("\n", lines(count, count + BATCH));
    shell.run("echo '" + lines + "' | evenkeel import items -");
    count += BATCH;
  }

  void verify(Shell shell) throws Exception {
    assertThat(shell.run("evenkeel export items").lines())
        .containsExactlyInAnyOrderElementsOf(lines(0, count));
  }

  private static List<String> lines(int from, int to) {
    return IntStream.range(from, to).mapToObj(id -> "{\"id\":\"item-" + id + "\"}").toList();
  }
}
