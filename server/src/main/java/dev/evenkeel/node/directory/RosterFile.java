package dev.evenkeel.node.directory;

import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.platform.runtime.DurableDirectories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/// Persists the latest known list of the region's nodes in the data directory. This lets a node
/// find its peers even if all the nodes it was configured with are gone.
///
/// The file is only a hint for discovery, so a power failure may bring back its previous version.
/// Earlier releases did not sync its contents either, and may have left it damaged.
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
    Files.deleteIfExists(directory.resolve(NAME));
    DurableDirectories.sync(directory);
  }

  public void write(Roster roster) throws IOException {
    Path next = directory.resolve(NAME + ".new");
    Files.writeString(next, roster.toString());
    try (FileChannel file = FileChannel.open(next, StandardOpenOption.WRITE)) {
      file.force(true);
    }
    Files.move(next, directory.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
  }
}
