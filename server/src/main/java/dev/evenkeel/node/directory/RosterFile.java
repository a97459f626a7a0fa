package dev.evenkeel.node.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.platform.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Persists the latest known list of the region's nodes in the data directory. This lets a node
/// find its peers even if all the nodes it was configured with are gone.
///
/// Earlier releases did not sync the file, and may have left it damaged.
public record RosterFile(Path directory) {
  private static final System.Logger LOGGER = System.getLogger(RosterFile.class.getName());
  private static final String NAME = "nodes";

  /// Returns the stored list, or [Roster#NONE] if the file is missing or damaged.
  public Roster read() {
    try {
      return Roster.parse(Files.readString(directory.resolve(NAME)));
    } catch (NoSuchFileException _) {
      return Roster.NONE;
    } catch (IOException | IllegalArgumentException _) {
      LOGGER.log(System.Logger.Level.WARNING, "ignoring the damaged file '" + NAME + "'");
      return Roster.NONE;
    }
  }

  public void delete() throws IOException {
    DurableFiles.delete(directory.resolve(NAME));
  }

  public void write(Roster roster) throws IOException {
    DurableFiles.replace(directory.resolve(NAME), roster.toString().getBytes(UTF_8));
  }
}
