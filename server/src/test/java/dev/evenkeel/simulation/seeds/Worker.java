package dev.evenkeel.simulation.seeds;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.campaign.Simulations;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A process that reads one seed per line, and responds with its outcome. If a seed fails, the
/// process prints the reason to standard error and exits.
///
/// Threads would not do: two simulations that contend for a monitor of the JDK are no longer
/// deterministic.
final class Worker implements AutoCloseable {
  private static final Duration SEED_TIME_MAX = Duration.ofMinutes(15);

  /// Distinguishes a response from a message of the JVM.
  private static final String PASSED = "passed ";

  private final Process process;

  /// Starts a worker with the options of this JVM.
  Worker() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Worker.class.getName()));
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  /// Returns nothing if the seed has failed. The worker cannot be used after that.
  Optional<Simulation.Outcome> run(Seed seed) throws IOException {
    process.outputWriter(UTF_8).append(seed + "\n").flush();
    CompletableFuture<Void> timeout =
        CompletableFuture.runAsync(
            () -> {
              System.err.printf(
                  "%s did not end within %d minutes%n", seed, SEED_TIME_MAX.toMinutes());
              close();
            },
            CompletableFuture.delayedExecutor(SEED_TIME_MAX.toSeconds(), TimeUnit.SECONDS));
    String line;
    while ((line = process.inputReader(UTF_8).readLine()) != null && !line.startsWith(PASSED)) {
      System.err.println(line);
    }
    timeout.cancel(false);
    return Optional.ofNullable(line)
        .map(response -> response.substring(PASSED.length()).split("\t", -1))
        .map(fields ->
            new Simulation.Outcome(
                Long.parseLong(fields[0]),
                words(fields[1]).collect(Collectors.toSet()),
                words(fields[2]).map(Exempted::parse).toList()));
  }

  private static Stream<String> words(String field) {
    return Stream.of(field.split(" ", -1)).filter(word -> !word.isEmpty());
  }

  @Override
  public void close() {
    process.toHandle().destroyForcibly();
  }

  static void main() throws IOException {
    PrintStream responses = System.out;
    System.setOut(System.err);
    Silence.begin();
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      Seed seed = Seed.parse(line);
      Simulation.Outcome outcome = Simulations.named(seed.scenario()).run().apply(seed.value());
      responses.println(
          PASSED
              + outcome.trace()
              + "\t"
              + String.join(" ", outcome.events())
              + "\t"
              + outcome.exempted().stream()
                  .map(Exempted::toString)
                  .collect(Collectors.joining(" ")));
    }
  }
}
