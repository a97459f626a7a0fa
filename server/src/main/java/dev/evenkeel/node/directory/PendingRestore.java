package dev.evenkeel.node.directory;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.runtime.DurableDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The request of `evenkeel restore region`, from before the first start until the catalogue has
/// all tables to restore. A node completes it before it serves clients.
///
/// ```
/// restore-request = time in epoch ms, or "latest" ‖ " " ‖ region ID, which may be empty
/// ```
public record PendingRestore(DataDirectory directory) {
  private static final String NAME = "restore-request";
  private static final String LATEST = "latest";

  /// Starts restoring the tables, and describes that.
  @FunctionalInterface
  public interface Restorer {
    String restore(String region, @Nullable Instant at) throws CommandException;
  }

  /// Stores the request, unless the directory has run without one.
  public static void request(Path path, String region, @Nullable Instant at)
      throws CommandException {
    if (DataDirectory.isNew(path) || Files.exists(path.resolve(NAME))) {
      try (DataDirectory directory = DataDirectory.open(path)) {
        String time = at == null ? LATEST : Long.toString(at.toEpochMilli());
        DataDirectory.write(directory.path(), NAME, time + " " + region);
      } catch (IOException e) {
        throw CommandException.failure("cannot write to " + path + ": " + e.getMessage());
      }
    }
  }

  /// Returns the description of the restore, or null if none was requested.
  public @Nullable String complete(Restorer restorer) throws IOException, CommandException {
    Path file = directory.path().resolve(NAME);
    if (!Files.exists(file)) {
      return null;
    }
    String[] request = (DataDirectory.read(file) + " ").split(" ", 2);
    String description;
    try {
      description =
          restorer.restore(
              request[1].strip(),
              request[0].equals(LATEST) ? null : Instant.ofEpochMilli(Long.parseLong(request[0])));
    } catch (CommandException | NumberFormatException e) {
      throw CommandException.failure(
          e.getMessage()
              + "\nRun 'evenkeel restore region' again, or delete "
              + file
              + " to start without the restore.");
    }
    Files.delete(file);
    DurableDirectories.sync(directory.path());
    return description;
  }
}
