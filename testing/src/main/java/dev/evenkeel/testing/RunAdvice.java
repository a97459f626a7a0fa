package dev.evenkeel.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Collects the records of all servers' tests, and prints their advice at the end of the run. JUnit
/// before 5.13 closes only a `CloseableResource`, and later versions expect an `AutoCloseable`.
@SuppressWarnings("deprecation")
final class RunAdvice implements AutoCloseable, ExtensionContext.Store.CloseableResource {
  private static final List<String> MODES = List.of("print", "fail", "off");

  private final Queue<String> records = new ConcurrentLinkedQueue<>();
  private final String mode;
  private final String accepted;
  private final Optional<Path> copy;

  private RunAdvice(ExtensionContext run) {
    this.mode = run.getConfigurationParameter("evenkeel.advice").orElse("print");
    this.accepted = run.getConfigurationParameter("evenkeel.accept").orElse("");
    this.copy = run.getConfigurationParameter("evenkeel.record").map(Path::of);
    if (!MODES.contains(mode)) {
      throw new IllegalArgumentException(
          "unknown value '" + mode + "' of evenkeel.advice; use " + String.join(", ", MODES));
    }
  }

  static RunAdvice of(ExtensionContext test) {
    ExtensionContext run = test.getRoot();
    return run.getStore(ExtensionContext.Namespace.create(RunAdvice.class))
        .getOrComputeIfAbsent(RunAdvice.class, _ -> new RunAdvice(run), RunAdvice.class);
  }

  void add(String record) {
    records.add(record);
  }

  /// @throws AssertionError if the advice fails the run
  @Override
  public void close() throws IOException {
    if (records.isEmpty()) {
      return;
    }
    Path file = copy.isPresent() ? copy.get() : Files.createTempFile("evenkeel-record", "");
    try {
      Files.write(file, records);
      if (!mode.equals("off")) {
        advise(file);
      }
    } finally {
      if (copy.isEmpty()) {
        Files.delete(file);
      }
    }
  }

  private void advise(Path file) throws IOException {
    List<String> command = new ArrayList<>(Program.find());
    command.addAll(List.of("advice", file.toString()));
    if (!accepted.isBlank()) {
      command.add("--accept=" + accepted.strip().replaceAll("[,\\s]+", ","));
    }
    if (mode.equals("fail")) {
      command.add("--fail");
    }
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String report = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new AssertionError(report);
    }
    System.err.print(report);
  }
}
