package dev.evenkeel.platform.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates and syncs directories so that their entries survive a power loss.
public final class DurableDirectories {
  /// Windows cannot open a directory, and makes its entries durable automatically.
  private static final boolean SYNCS_DIRECTORIES =
      !System.getProperty("os.name", "").startsWith("Windows");

  private DurableDirectories() {}

  /// The operation that syncs a directory.
  @FunctionalInterface
  interface Sync {
    void sync(Path directory) throws IOException;
  }

  /// Creates a directory and any missing parents. On return all their names are durable, including
  /// existing ones that a process may have created just before it crashed. A parent that this
  /// process cannot read is not synced; that is its owner's responsibility.
  ///
  /// @param directory an absolute path
  public static void create(Path directory) throws IOException {
    create(directory, DurableDirectories::sync);
  }

  /// Creates directories from the top down, adding an entry to a directory only after its own name
  /// is durable. An existing empty directory may therefore be left over from a crash before the
  /// sync, so it is synced again. A non-empty one is either durable or was created by something
  /// else.
  static void create(Path directory, Sync sync) throws IOException {
    @Nullable Path parent = directory.getParent();
    if (parent == null) {
      return;
    }
    if (!Files.exists(parent) || isEmpty(parent)) {
      create(parent, sync);
    }
    Files.createDirectories(directory);
    if (Files.isReadable(parent)) {
      sync.sync(parent);
    }
  }

  private static boolean isEmpty(Path directory) throws IOException {
    if (!Files.isDirectory(directory) || !Files.isReadable(directory)) {
      return false;
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.findAny().isEmpty();
    }
  }

  /// Makes creations, renames and deletions in the directory durable.
  public static void sync(Path directory) throws IOException {
    if (SYNCS_DIRECTORIES) {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }
}
