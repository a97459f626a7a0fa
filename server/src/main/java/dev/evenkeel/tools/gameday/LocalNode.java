package dev.evenkeel.tools.gameday;

import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One process of a [LocalCluster].
public final class LocalNode {
  private final Member member;
  private final Launch launch;
  private final Path directory;
  private final Path data;
  private final Path log;
  private final @Nullable VolatileDisk disk;

  /// Null while a fault keeps the node off.
  private volatile @Nullable Process process;

  /// @param executable the command that runs Evenkeel
  /// @param settings the node's options, except for `--nodes` and `--data-dir`
  record Launch(List<String> executable, List<String> settings, String nodeList) {}

  /// @param library see [VolatileDisk#in]; null for an ordinary disk
  LocalNode(Member member, Launch launch, Path directory, @Nullable Path library)
      throws IOException {
    this.member = member;
    this.launch = launch;
    this.directory = Files.createDirectories(directory);
    this.log = directory.resolve("log.txt");
    this.disk = library == null ? null : VolatileDisk.in(directory, library);
    this.data = (disk == null ? directory : disk.root()).resolve("data");
  }

  private ProcessBuilder command(String nodeList, String... arguments) {
    List<String> command = new ArrayList<>(launch.executable);
    command.addAll(List.of(arguments));
    command.addAll(launch.settings);
    command.addAll(List.of("--nodes", nodeList, "--data-dir", data.toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    // The settings of the operator's real servers must not apply here.
    builder.environment().keySet().removeIf(name -> name.startsWith("EVENKEEL_"));
    return builder;
  }

  public Path data() {
    return data;
  }

  /// Returns the file with the output of all the node's runs.
  public Path log() {
    return log;
  }

  Member member() {
    return member;
  }

  /// Returns null for an ordinary disk.
  @Nullable VolatileDisk disk() {
    return disk;
  }

  public long pid() {
    return Objects.requireNonNull(process).pid();
  }

  public void start() throws IOException {
    ProcessBuilder builder = command(launch.nodeList, "start", "--exit-with-parent");
    if (disk != null) {
      builder.environment().putAll(disk.environment());
    }
    process = builder.start();
  }

  public void deleteData() throws IOException {
    DirectoryTrees.delete(data);
  }

  /// Plans and confirms a recovery with this stopped node as the only survivor.
  ///
  /// @param timeout applies to each of the two commands
  void recover(String nodeList, Duration timeout) throws IOException, InterruptedException {
    String line = run(command(nodeList, "recover"), timeout);
    var _ =
        run(
            command(nodeList, "recover", "--confirm", line.substring(line.lastIndexOf(' ') + 1)),
            timeout);
  }

  /// Waits for a command, and returns the last line that it printed.
  private String run(ProcessBuilder command, Duration timeout)
      throws IOException, InterruptedException {
    Process running = command.start();
    try {
      if (!running.waitFor(timeout)) {
        throw new Site.RecoveryException(
            "'evenkeel recover' did not finish within " + timeout.toSeconds() + " s");
      }
    } finally {
      kill(running).join();
    }
    if (running.exitValue() != 0) {
      throw new Site.RecoveryException("'evenkeel recover' failed: " + lastLine());
    }
    return lastLine();
  }

  /// Sends SIGKILL, and returns a future that completes when the process has exited.
  public CompletableFuture<?> kill() {
    @Nullable Process running = process;
    process = null;
    return running == null ? CompletableFuture.completedFuture(null) : kill(running);
  }

  private static CompletableFuture<?> kill(Process running) {
    // An executable may be a script that starts the server as its child.
    List<ProcessHandle> all =
        Stream.concat(running.descendants(), Stream.of(running.toHandle())).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    return CompletableFuture.allOf(
        all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new));
  }

  Optional<String> unexpectedExit() {
    @Nullable Process running = process;
    if (running == null || running.isAlive()) {
      return Optional.empty();
    }
    return Optional.of(member + " exited with status " + running.exitValue() + ": " + lastLine());
  }

  private String lastLine() {
    try (Stream<String> lines = Files.lines(log)) {
      return lines.reduce("", (_, line) -> line);
    } catch (IOException | UncheckedIOException e) {
      return e.toString();
    }
  }
}
