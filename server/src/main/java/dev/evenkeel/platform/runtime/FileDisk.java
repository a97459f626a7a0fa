package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.file.DurableDirectories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/// A [Disk] backed by a directory in the local file system.
final class FileDisk implements Disk {
  private final Path root;
  private final FileStore store;

  private FileDisk(Path root, FileStore store) {
    this.root = root;
    this.store = store;
  }

  /// Opens the disk, durably creating the directory if it does not exist.
  static FileDisk open(Path root) throws IOException {
    Path absolute = root.toAbsolutePath().normalize();
    DurableDirectories.create(absolute);
    return new FileDisk(absolute, Files.getFileStore(absolute));
  }

  /// Creates the directory durably, because callers have no other way to sync intermediate
  /// directories.
  @Override
  public void createDirectory(String directory) throws IOException {
    Path path = resolve(directory);
    try {
      Files.createDirectories(path);
      Path parent = root;
      for (Path name : root.relativize(path)) {
        DurableDirectories.sync(parent);
        parent = parent.resolve(name);
      }
    } catch (IOException e) {
      throw failure("create directory", directory, e);
    }
  }

  @Override
  public List<String> list(String directory) throws IOException {
    Path path = resolve(directory);
    if (!Files.isDirectory(path)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(path)) {
      return entries
          .filter(Files::isRegularFile)
          .map(entry -> String.valueOf(entry.getFileName()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw failure("list", directory, e);
    }
  }

  @Override
  public boolean exists(String name) {
    return Files.exists(resolve(name));
  }

  @Override
  public ChannelFile open(String name) throws IOException {
    try {
      return new ChannelFile(
          name,
          FileChannel.open(
              resolve(name),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.CREATE));
    } catch (IOException e) {
      throw failure("open", name, e);
    }
  }

  @Override
  public File openUncached(String name) throws IOException {
    try {
      return UncachedFile.open(name, resolve(name), Math.toIntExact(store.getBlockSize()));
    } catch (IOException e) {
      throw failure("open", name, e);
    }
  }

  @Override
  public File openForDirectWrites(String name) throws IOException {
    long blockBytes = store.getBlockSize();
    return DirectWriteFile.open(open(name), resolve(name), blockBytes);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    try {
      Files.move(
          resolve(from),
          resolve(to),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw failure("rename to " + to, from, e);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      Files.delete(resolve(name));
    } catch (IOException e) {
      throw failure("delete", name, e);
    }
  }

  @Override
  public void syncDirectory(String directory) throws IOException {
    try {
      DurableDirectories.sync(resolve(directory));
    } catch (IOException e) {
      throw failure("sync directory", directory, e);
    }
  }

  @Override
  public long freeBytes() throws IOException {
    try {
      return store.getUsableSpace();
    } catch (IOException e) {
      throw failure("get the free space of", root.toString(), e);
    }
  }

  private Path resolve(String name) {
    Path path = root.resolve(name).normalize();
    if (!path.startsWith(root)) {
      throw new IllegalArgumentException(name + " is outside the data directory");
    }
    return path;
  }

  /// Wraps an exception with a message that names the operation, the file and the cause.
  static IOException failure(String action, String name, IOException cause) {
    String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    if (cause instanceof AccessDeniedException) {
      // The message of this exception is only the path.
      reason += ": permission denied";
    }
    return new IOException("cannot " + action + " " + name + ": " + reason, cause);
  }
}
