package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/// Records a transfer's progress in a small file next to the data file, so that `--resume` can
/// continue after an interruption.
final class ResumePoint {
  private static final String JOB = "job";

  private final Path file;
  private final String job;

  /// @param dataFile the file being read or written
  /// @param job describes the transfer, which resumes only with the same job, server and table ID
  ResumePoint(Path dataFile, DynamoClient client, TableShape table, String job) {
    this.file = dataFile.resolveSibling(dataFile.getFileName() + ".progress");
    this.job =
        job + ", table " + table.name() + " " + table.id() + " at " + client.target().endpoint();
  }

  /// Returns the saved state, or an empty map if there is none or it belongs to a different job.
  Map<String, AttributeValue> read() throws IOException {
    try {
      Map<String, AttributeValue> saved =
          Responses.members(JsonText.parse(Files.readAllBytes(file)));
      return Responses.text(saved.get(JOB)).equals(job) ? saved : Map.of();
    } catch (NoSuchFileException | SyntaxException _) {
      return Map.of();
    }
  }

  /// Replaces the saved state. The data that it describes must already be durable.
  void save(Map<String, AttributeValue> state) throws IOException {
    Map<String, AttributeValue> saved = new LinkedHashMap<>(state);
    saved.put(JOB, new AttributeValue.S(job));
    DurableFiles.replace(file, JsonText.bytes(AttributeValue.M.of(saved)));
  }

  /// Deletes the saved state when the transfer is complete or starts again.
  void remove() throws IOException {
    DurableFiles.delete(file);
  }
}
