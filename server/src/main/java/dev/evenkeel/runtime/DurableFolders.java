package dev.evenkeel.runtime;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates and syncs directories so that their entries survive a power loss.
public final class DurableFolders {
  /// Windows cannot open a directory, and makes its entries durable automatically.
  private static final boolean SYNCS_FOLDERS =
      !System.getProperty("os.name", "").startsWith("Windows");

  private DurableFolders() {}

  /// The operation that syncs a directory.
  @FunctionalInterface
  interface Sync {
    void sync(Path folder) throws IOException;
  }

  /// Creates a directory and any missing parents. On return all their names are durable, including
  /// existing ones that a process may have created just before it crashed. A parent that this
  /// process cannot read is not synced; that is its owner's responsibility.
  ///
  /// @param folder an absolute path
  public static void create(Path folder) throws IOException {
    create(folder, DurableFolders::sync);
  }

  /// Creates directories from the top down, adding an entry to a directory only after its own name
  /// is durable. An existing empty directory may therefore be left over from a crash before the
  /// sync, so it is synced again. A non-empty one is either durable or was created by something
  /// else.
  static void create(Path folder, Sync sync) throws IOException {
    @Nullable Path above = folder.getParent();
    if (above == null) {
      return;
    }
    if (!Files.exists(above) || isEmpty(above)) {
      create(above, sync);
    }
    Files.createDirectories(folder);
    if (Files.isReadable(above)) {
      sync.sync(above);
    }
  }

  private static boolean isEmpty(Path folder) throws IOException {
    if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
      return false;
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.findAny().isEmpty();
    }
  }

  /// Makes creations, renames and deletions in the directory durable.
  public static void sync(Path folder) throws IOException {
    if (SYNCS_FOLDERS) {
      try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }
}
