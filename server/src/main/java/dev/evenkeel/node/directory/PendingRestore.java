package dev.evenkeel.node.directory;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The request of `evenkeel restore region`, from before the first start until the catalogue has
/// all tables to restore. A node completes it before it serves clients.
///
/// ```
/// restore-request = "keys", until the access keys are restored
///                 | time in epoch ms, or "latest" ‖ " " ‖ region ID, which may be empty
/// ```
public record PendingRestore(Path file, String region, @Nullable Instant at) {
  public static final String NAME = "restore-request";
  private static final String KEYS = "keys";
  private static final String LATEST = "latest";

  /// Restores the access keys.
  @FunctionalInterface
  public interface KeyRestorer {
    void restore() throws CommandException;
  }

  /// Starts restoring the tables, and describes that.
  @FunctionalInterface
  public interface Restorer {
    String restore(String region, @Nullable Instant at) throws CommandException;
  }

  /// Restores the keys and stores the request. A directory that has run without a request gets only
  /// the keys.
  public static void request(Path path, String region, @Nullable Instant at, KeyRestorer keys)
      throws CommandException {
    if (!DataDirectory.isNew(path) && !Files.exists(path.resolve(NAME))) {
      keys.restore();
      return;
    }
    try (DataDirectory directory = DataDirectory.open(path)) {
      DataDirectory.write(directory.path(), NAME, KEYS);
      keys.restore();
      String time = at == null ? LATEST : Long.toString(at.toEpochMilli());
      DataDirectory.write(directory.path(), NAME, time + " " + region);
    } catch (IOException e) {
      throw CommandException.failure("cannot write to " + path + ": " + e.getMessage());
    }
  }

  /// Returns null if no restore is pending.
  ///
  /// @throws CommandException if the request is incomplete
  public static @Nullable PendingRestore read(DataDirectory directory)
      throws IOException, CommandException {
    Path file = directory.path().resolve(NAME);
    if (!Files.exists(file)) {
      return null;
    }
    String[] request = (DataDirectory.read(file) + " ").split(" ", 2);
    try {
      return new PendingRestore(
          file,
          request[1].strip(),
          request[0].equals(LATEST) ? null : Instant.ofEpochMilli(Long.parseLong(request[0])));
    } catch (NumberFormatException _) {
      throw failure("a restore into this data directory stopped before it could begin");
    }
  }

  /// Returns the description of the restore.
  public String complete(Restorer restorer) throws IOException, CommandException {
    String description;
    try {
      description = restorer.restore(region, at);
    } catch (CommandException e) {
      throw failure(String.valueOf(e.getMessage()));
    }
    DurableFiles.delete(file);
    return description;
  }

  private static CommandException failure(String cause) {
    return CommandException.failure(
        cause
            + "\nRun 'evenkeel restore region' again, or 'evenkeel unblock' to start without the restore.");
  }
}
