package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One process of a [LocalCluster].
final class LocalNode {
  private final Member member;
  private final ProcessBuilder builder;
  private final Path log;
  private final @Nullable VolatileDisk disk;

  /// Null while a fault keeps the node off.
  private volatile @Nullable Process process;

  /// @param command starts the node, except for its data directory
  /// @param library see [VolatileDisk#in]; null for an ordinary disk
  LocalNode(Member member, List<String> command, Path directory, @Nullable Path library)
      throws IOException {
    this.member = member;
    this.log = Files.createDirectories(directory).resolve("log.txt");
    this.disk = library == null ? null : VolatileDisk.in(directory, library);
    Path data = (disk == null ? directory : disk.root()).resolve("data");
    this.builder =
        new ProcessBuilder(
                Stream.concat(command.stream(), Stream.of("--data-dir", data.toString())).toList())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    // The settings of the operator's real servers must not apply here.
    builder.environment().keySet().removeIf(name -> name.startsWith("EVENKEEL_"));
    if (disk != null) {
      builder.environment().putAll(disk.environment());
    }
  }

  Member member() {
    return member;
  }

  /// Returns null for an ordinary disk.
  @Nullable VolatileDisk disk() {
    return disk;
  }

  long pid() {
    return Objects.requireNonNull(process).pid();
  }

  void start() throws IOException {
    process = builder.start();
  }

  /// Sends SIGKILL, and returns a future that completes when the process has exited.
  CompletableFuture<?> kill() {
    @Nullable Process running = process;
    process = null;
    if (running == null) {
      return CompletableFuture.completedFuture(null);
    }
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
    String last;
    try (Stream<String> lines = Files.lines(log)) {
      last = lines.reduce("", (_, line) -> line);
    } catch (IOException | UncheckedIOException e) {
      last = e.toString();
    }
    return Optional.of(member + " exited with status " + running.exitValue() + ": " + last);
  }
}
