package dev.evenkeel.transfer;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.model.AttributeValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;

/// Records a transfer's progress in a small file next to the data file, so that the same command
/// can resume after an interruption.
final class Bookmark {
  private static final String JOB = "job";

  private final Path file;
  private final String job;

  /// @param of the file being read or written
  /// @param job identifies the transfer; it can resume only if this is unchanged
  Bookmark(Path of, String job) {
    this.file = of.resolveSibling(of.getFileName() + ".progress");
    this.job = job;
  }

  /// Returns the saved state, or an empty map if there is none or it belongs to a different job.
  Map<String, AttributeValue> read() throws IOException {
    try {
      Map<String, AttributeValue> kept = Answers.members(JsonText.parse(Files.readAllBytes(file)));
      return Answers.text(kept.get(JOB)).equals(job) ? kept : Map.of();
    } catch (NoSuchFileException | TextFault _) {
      return Map.of();
    }
  }

  /// Atomically replaces the saved state.
  void keep(Map<String, AttributeValue> state) throws IOException {
    Map<String, AttributeValue> kept = new LinkedHashMap<>(state);
    kept.put(JOB, new AttributeValue.S(job));
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    Files.write(fresh, JsonText.bytes(AttributeValue.M.of(kept)));
    Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /// Deletes the saved state once the transfer is complete.
  void remove() throws IOException {
    Files.deleteIfExists(file);
  }
}
