package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.StoreFullException;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.FileModes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Stores objects as files under a directory, which several processes may share. Partial files left
/// by a crashed writer end in `.part` and are ignored.
public final class FileObjectStore implements ObjectStore {
  private static final String PART = ".part";
  private static final int ATTEMPTS_MAX = 5;

  private final Path root;
  private final DirectoryQuota quota;
  private final long freeBytesMin;

  /// @param root an absolute path; created by the first put
  /// @param bytesMax the maximum total size of all objects, or 0 for no limit
  public FileObjectStore(Path root, long bytesMax) {
    this(root, bytesMax, 0);
  }

  /// @param freeBytesMin the disk space to leave for other users of the disk
  public FileObjectStore(Path root, long bytesMax, long freeBytesMin) {
    this.freeBytesMin = freeBytesMin;
    this.root = root;
    this.quota = new DirectoryQuota(root, bytesMax);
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
    if (freeBytesMin > 0
        && Files.exists(root)
        && root.toFile().getUsableSpace() < freeBytesMin + content.length) {
      throw new StoreFullException("the disk of " + root + " is nearly full");
    }
    quota.reserve(content.length);
    try {
      createPrivate(root);
      if (root.relativize(path).getNameCount() > 1) {
        createPrivate(root.resolve(root.relativize(path).getName(0)));
      }
      write(
          path, path.resolveSibling(path.getFileName() + "-" + UUID.randomUUID() + PART), content);
    } catch (IOException e) {
      String reason = String.valueOf(e.getMessage());
      boolean isFull = reason.contains("No space left") || reason.contains("quota exceeded");
      throw isFull ? new StoreFullException("the disk of " + root + " is full", e) : e;
    }
  }

  private static void createPrivate(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      DurableDirectories.create(directory);
      FileModes.makePrivate(directory);
    }
  }

  /// Replaces a file atomically and durably.
  ///
  /// @param part the temporary file, in the same directory
  static void write(Path path, Path part, byte[] content) throws IOException {
    Path directory = Objects.requireNonNull(path.getParent(), "object path has no parent");
    try {
      create(directory, part, content);
      Files.move(part, path, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
    DurableDirectories.sync(directory);
  }

  /// Writes a new file. Another deleter may remove its directories while they are still empty.
  private static void create(Path directory, Path file, byte[] content) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        if (!Files.isDirectory(directory)) {
          DurableDirectories.create(directory);
        }
        GradualFiles.write(file, content);
        return;
      } catch (NoSuchFileException | FileAlreadyExistsException e) {
        if (attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    try {
      return Files.readAllBytes(path(name));
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  @Override
  public byte[] start(String name, int bytes) throws IOException {
    try (InputStream in = Files.newInputStream(path(name))) {
      return in.readNBytes(bytes);
    } catch (NoSuchFileException _) {
      return new byte[0];
    }
  }

  /// Walks the directories in name order, skipping those that sort entirely before `after`.
  @Override
  public List<String> list(String directory, String after) throws IOException {
    List<String> found = new ArrayList<>();
    list(path(directory), directory, after, found);
    return found;
  }

  /// @param prefix the directory's object name, with a trailing slash
  private static void list(Path directory, String prefix, String after, List<String> found)
      throws IOException {
    // Empty subdirectories yield no names, so the first entries may not suffice.
    for (String done = ""; ; ) {
      NavigableSet<String> entries = firstEntries(directory, prefix, after, done);
      for (String name : entries) {
        if (found.size() == LISTED_MAX) {
          return;
        }
        if (name.endsWith("/")) {
          list(directory.resolve(name.substring(prefix.length())), name, after, found);
        } else {
          found.add(name);
        }
      }
      if (entries.size() < LISTED_MAX || found.size() == LISTED_MAX) {
        return;
      }
      done = entries.last();
    }
  }

  /// Returns the first entries beyond `done` that are, or may contain, a name after `after`. A
  /// subdirectory has a trailing slash. A directory can have millions of files, so only those that
  /// may be among the first are kept or examined.
  private static NavigableSet<String> firstEntries(
      Path directory, String prefix, String after, String done) throws IOException {
    NavigableSet<String> entries = new TreeSet<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        String name = prefix + file.getFileName();
        if ((name.compareTo(after) < 0 && !after.startsWith(name))
            || (entries.size() == LISTED_MAX && name.compareTo(entries.last()) > 0)) {
          continue;
        }
        boolean isDirectory = Files.isDirectory(file);
        String entry = isDirectory ? name + "/" : name;
        if (entry.compareTo(done) > 0
            && (isDirectory
                ? entry.compareTo(after) > 0 || after.startsWith(entry)
                : entry.compareTo(after) > 0 && !name.endsWith(PART))) {
          entries.add(entry);
        }
        if (entries.size() > LISTED_MAX) {
          entries.removeLast();
        }
      }
    } catch (NoSuchFileException | NotDirectoryException _) {
      entries.clear();
    } catch (DirectoryIteratorException e) {
      throw new IOException("cannot list " + directory, e);
    }
    return entries;
  }

  @Override
  public void delete(List<String> names) throws IOException {
    for (String name : names) {
      GradualFiles.delete(path(name));
    }
    quota.onDeleted();
    names.stream().map(name -> path(name).getParent()).distinct().forEach(this::deleteWhileEmpty);
  }

  /// Empty directories would pile up, and slow down every listing. Those directly under the root
  /// stay, because they have the permissions.
  private void deleteWhileEmpty(Path directory) {
    Path empty = directory;
    while (empty != null
        && empty.getNameCount() > root.getNameCount() + 1
        && Files.isDirectory(empty, LinkOption.NOFOLLOW_LINKS)
        && empty.toFile().delete()) {
      empty = empty.getParent();
    }
  }

  @Override
  public void deleteAll(String directory) throws IOException {
    DirectoryTrees.delete(path(directory), GradualFiles::delete);
    quota.onDeleted();
  }
}
