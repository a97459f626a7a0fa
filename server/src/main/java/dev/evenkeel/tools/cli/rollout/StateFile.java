package dev.evenkeel.tools.cli.rollout;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.file.LockFile;
import dev.evenkeel.tools.rollout.SavedRollout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The file with the state of a rollout, and two files beside it:
///
/// - `NAME.lock` is locked by the process that runs the rollout. It names the latest restart
///   command's process, which outlives a rollout that is killed.
/// - `NAME.request` contains `pause` or `abort` until the rollout has acted on it.
final class StateFile {
  private final Path file;

  /// What an operator can request from a running rollout.
  enum Request {
    PAUSE,
    ABORT
  }

  StateFile(Path file) {
    this.file = file.toAbsolutePath();
  }

  private Path beside(String suffix) {
    return file.resolveSibling(file.getFileName() + suffix);
  }

  boolean exists() {
    return Files.exists(file);
  }

  SavedRollout read() throws CommandException {
    try {
      return SavedRollout.fromJson(Files.readString(file));
    } catch (NoSuchFileException _) {
      throw CommandException.failure(
          "no rollout found: " + file + " does not exist; pass its path with --state");
    } catch (IOException e) {
      throw CommandException.failure(
          "cannot read " + file + ": " + e.getMessage() + "; if its rollout has ended, delete it");
    }
  }

  /// Replaces the state atomically and durably.
  void write(SavedRollout rollout) throws IOException {
    DurableFiles.replace(file, rollout.toJson().getBytes(StandardCharsets.UTF_8));
  }

  void request(Request request) throws IOException {
    if (request() != Request.ABORT) {
      Files.writeString(beside(".request"), request.name().toLowerCase(Locale.ROOT));
    }
  }

  @Nullable Request request() throws IOException {
    try {
      return switch (Files.readString(beside(".request"))) {
        case "pause" -> Request.PAUSE;
        case "abort" -> Request.ABORT;
        default -> null;
      };
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  void clearRequest() throws IOException {
    Files.deleteIfExists(beside(".request"));
  }

  /// Returns null if another process is running the rollout.
  @Nullable Lock tryLock() throws IOException {
    LockFile lock = LockFile.open(beside(".lock"));
    if (!lock.tryLock()) {
      lock.close();
      return null;
    }
    return new Lock(lock);
  }

  /// The exclusive right to run the rollout.
  record Lock(LockFile file) implements AutoCloseable {
    private static String identify(ProcessHandle process) {
      return process.pid() + " " + process.info().startInstant().orElse(Instant.EPOCH);
    }

    void recordCommand(ProcessHandle command) throws IOException {
      file.note(identify(command));
    }

    /// Returns the restart command of an earlier run if it is still running.
    Optional<ProcessHandle> runningCommand() throws IOException {
      String saved = file.note();
      return saved.matches("[0-9]{1,9} .*")
          ? ProcessHandle.of(Long.parseLong(saved.substring(0, saved.indexOf(' '))))
              .filter(process -> identify(process).equals(saved))
          : Optional.empty();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
