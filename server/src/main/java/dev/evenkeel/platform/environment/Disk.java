package dev.evenkeel.platform.environment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The files of one node: a directory tree under the node's data directory.
///
/// Names are relative paths separated by `/`. Written data is guaranteed to survive a crash only
/// after [File#sync] completes. Creations, renames and deletions are durable only after
/// [#syncDirectory].
public interface Disk {
  /// Creates the directory and any missing parents.
  void createDirectory(String directory) throws IOException;

  /// Returns the sorted names of the files in a directory, excluding subdirectories. Returns an
  /// empty list if the directory does not exist.
  List<String> list(String directory) throws IOException;

  boolean exists(String name) throws IOException;

  /// Opens a file for reading and writing, creating it if it does not exist.
  File open(String name) throws IOException;

  /// Opens an existing file for reading from the device, bypassing the page cache where possible.
  default File openUncached(String name) throws IOException {
    if (!exists(name)) {
      throw new IOException("cannot open " + name + ": no such file");
    }
    return open(name);
  }

  /// Like [#open], but writes of whole blocks bypass the page cache where possible. They still need
  /// a sync.
  default File openForDirectWrites(String name) throws IOException {
    return open(name);
  }

  /// Atomically renames a file, replacing `to`.
  void rename(String from, String to) throws IOException;

  void delete(String name) throws IOException;

  /// Makes creations, renames and deletions in the directory durable.
  void syncDirectory(String directory) throws IOException;

  /// Returns the number of bytes that can still be written to the device.
  long freeBytes() throws IOException;

  /// Reads a small file. Returns an empty string if it does not exist.
  default String readText(String name) throws IOException {
    if (!exists(name)) {
      return "";
    }
    try (File file = open(name)) {
      ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
      file.read(0, bytes);
      return new String(bytes.array(), UTF_8);
    }
  }

  /// Replaces a small file, atomically and durably. Blocks.
  default void replace(String name, String text) throws IOException {
    String next = name + ".new";
    if (exists(next)) {
      delete(next);
    }
    CompletableFuture<@Nullable IOException> synced = new CompletableFuture<>();
    try (File file = open(next)) {
      file.write(0, ByteBuffer.wrap(text.getBytes(UTF_8)));
      file.sync(synced::complete);
      IOException failure = synced.join();
      if (failure != null) {
        throw failure;
      }
    }
    rename(next, name);
    syncDirectory(name.substring(0, Math.max(0, name.lastIndexOf('/'))));
  }

  /// An open file. Not thread-safe.
  interface File extends AutoCloseable {
    long size() throws IOException;

    /// Allocates the kind of buffer that is most efficient for reading and writing this file.
    ByteBuffer buffer(int bytes);

    /// Reads until `into` is full or the file ends; returns the number of bytes read.
    int read(long position, ByteBuffer into) throws IOException;

    /// Writes the remaining bytes of `from` at `position`, extending the file if necessary.
    void write(long position, ByteBuffer from) throws IOException;

    /// Makes all earlier writes durable, then calls `done` with null or with the failure. After a
    /// failed sync, those writes may be lost and the file must not be used again. `done` may run
    /// before this method returns, or later on the calling executor.
    void sync(Consumer<@Nullable IOException> done);

    @Override
    void close() throws IOException;
  }
}
