package dev.evenkeel.runtime;

import dev.evenkeel.environment.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Stores objects as files under a directory, which several processes may share. Partial files left
/// by a crashed writer end in `.part` and are ignored.
public final class FolderObjects implements ObjectStore {
  private static final String PART = ".part";

  private final Path root;
  private final FolderRoom room;

  /// @param root an absolute path; created by the first put
  /// @param bytesMax the maximum total size of all objects, or 0 for no limit
  public FolderObjects(Path root, long bytesMax) {
    this.root = root;
    this.room = new FolderRoom(root, bytesMax);
  }

  private Path path(String name) {
    Path path = root.resolve(name).normalize();
    if (!path.startsWith(root) || path.equals(root)) {
      throw new IllegalArgumentException("invalid object name: " + name);
    }
    return path;
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    Path path = path(name);
    Path folder = Objects.requireNonNull(path.getParent(), "object path has no parent");
    room.take(content.length);
    if (!Files.isDirectory(folder)) {
      DurableFolders.create(folder);
    }
    Path part = folder.resolve(path.getFileName() + "-" + UUID.randomUUID() + PART);
    try {
      try (FileChannel channel =
          FileChannel.open(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
        ByteBuffer rest = ByteBuffer.wrap(content);
        while (rest.hasRemaining()) {
          channel.write(rest);
        }
        channel.force(true);
      }
      Files.move(part, path, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
    DurableFolders.sync(folder);
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    try {
      return Files.readAllBytes(path(name));
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /// Walks the directories in name order, skipping those that sort entirely before `after`.
  @Override
  public List<String> list(String folder, String after) throws IOException {
    List<String> found = new ArrayList<>();
    list(path(folder), folder, after, found);
    return found;
  }

  /// @param prefix the directory's object name, with a trailing slash
  private static void list(Path folder, String prefix, String after, List<String> found)
      throws IOException {
    List<String> entries = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        String name = prefix + file.getFileName();
        if (name.compareTo(after) < 0 && !after.startsWith(name)) {
          // This entry sorts before `after` whether it is a file or a directory, so skip the
          // `stat`.
          continue;
        }
        if (Files.isDirectory(file)) {
          entries.add(name + "/");
        } else if (!name.endsWith(PART)) {
          entries.add(name);
        }
      }
    } catch (NoSuchFileException | NotDirectoryException _) {
      return;
    }
    Collections.sort(entries);
    for (String name : entries) {
      if (found.size() == LISTED_MAX) {
        return;
      }
      boolean isFolder = name.endsWith("/");
      if (isFolder && (name.compareTo(after) > 0 || after.startsWith(name))) {
        list(folder.resolve(name.substring(prefix.length())), name, after, found);
      } else if (!isFolder && name.compareTo(after) > 0) {
        found.add(name);
      }
    }
  }

  @Override
  public void delete(List<String> names) throws IOException {
    for (String name : names) {
      Files.deleteIfExists(path(name));
    }
    room.freed();
  }

  @Override
  public void deleteAll(String folder) throws IOException {
    Path top = path(folder);
    if (!Files.isDirectory(top)) {
      return;
    }
    try (Stream<Path> files = Files.walk(top)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
    room.freed();
  }
}
