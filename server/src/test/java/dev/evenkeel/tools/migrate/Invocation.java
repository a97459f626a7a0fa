package dev.evenkeel.tools.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/// A CLI command that runs on its own thread. Closing interrupts it.
final class Invocation implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final CompletableFuture<Integer> status = new CompletableFuture<>();
  private final Thread thread;

  /// @param typed the input of a user at a terminal, or empty if there is no terminal
  Invocation(Map<String, String> variables, String typed, List<String> arguments) {
    CommandContext context =
        new CommandContext(
            variables,
            new ByteArrayInputStream(typed.getBytes(UTF_8)),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            !typed.isEmpty());
    String[] line = arguments.toArray(String[]::new);
    thread =
        Thread.ofPlatform()
            .start(() -> status.complete(RootCommand.run(line, new NodeLauncher(), context)));
  }

  String out() {
    return out.toString(UTF_8);
  }

  String err() {
    return err.toString(UTF_8);
  }

  /// Waits for a condition that must hold before the command ends.
  void await(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (true) {
      boolean isOver = status.isDone() || System.nanoTime() - deadline > 0;
      if (condition.call()) {
        return;
      }
      assertThat(isOver).as("ended or timed out: %s", err()).isFalse();
      Thread.sleep(20);
    }
  }

  void awaitOutput(String text) throws Exception {
    await(() -> err().contains(text));
  }

  void assertExit(int expected, String message) throws Exception {
    await(status::isDone);
    assertThat(err()).contains(message);
    assertThat(status.join()).as(err()).isEqualTo(expected);
  }

  @Override
  public void close() {
    thread.interrupt();
    status.join();
  }
}
