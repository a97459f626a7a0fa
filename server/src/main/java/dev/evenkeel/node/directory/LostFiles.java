package dev.evenkeel.node.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks whether a node has failed to open because one of its files is missing, empty, truncated
/// or unreadable. That is damage, which its peers can repair. Wrong permissions and a directory
/// that is not mounted are not: the data still exists, and all nodes may have the same problem.
final class LostFiles {
  private static final Pattern STORE_FILE = Pattern.compile("\\b([0-9]+\\.sst|MANIFEST-[0-9]+)");
  private static final int NODE_FILE_BYTES_MAX = 4_096;

  private LostFiles() {}

  /// Describes the lost file, or returns null if the failure has another cause.
  ///
  /// @param home the node's directory
  /// @throws IOException if the permissions of a file are wrong
  static @Nullable String find(Path home, IOException failure) throws IOException {
    if (StoppedStoreException.isResourceLimit(failure) || Thread.currentThread().isInterrupted()) {
      return null;
    }
    try {
      return find(home, String.valueOf(failure.getMessage()));
    } catch (AccessDeniedException e) {
      throw new IOException(
          "cannot read "
              + e.getFile()
              + ": permission denied; give it to the user that runs the server",
          e);
    }
  }

  private static @Nullable String find(Path home, String message) throws IOException {
    Path log = home.resolve(LogOptions.DEFAULT.directory());
    Path store = home.resolve(StoreDirectory.NAME);
    List<Path> ofLog = list(log);
    List<Path> ofStore = list(store);
    if (ofLog.isEmpty() || ofStore.isEmpty()) {
      return null;
    }
    List<Path> needed =
        new ArrayList<>(List.of(home.resolve(NodeFile.NAME), store.resolve(RocksItemStore.ROOT)));
    // A file that could not be written is also missing, so only the system's verdict counts.
    if (message.contains("No such file")) {
      STORE_FILE
          .matcher(message)
          .results()
          .forEach(name -> needed.add(store.resolve(name.group())));
    }
    Stream<Path> named =
        Stream.concat(ofLog.stream(), ofStore.stream())
            .filter(file -> message.contains(home.relativize(file).toString()));
    for (Path file : Stream.concat(needed.stream(), named).toList()) {
      @Nullable String problem = problem(file, needed.contains(file));
      if (problem != null) {
        return file + " is " + problem;
      }
    }
    return null;
  }

  private static @Nullable String problem(Path file, boolean isNeeded) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      String start = new String(in.readNBytes(NODE_FILE_BYTES_MAX), ISO_8859_1);
      in.transferTo(OutputStream.nullOutputStream());
      if (file.endsWith(NodeFile.NAME) && NodeFile.isTruncated(start)) {
        return "truncated";
      }
      return start.isEmpty() && isNeeded ? "empty" : null;
    } catch (NoSuchFileException _) {
      return isNeeded ? "missing" : null;
    } catch (IOException e) {
      if (e instanceof AccessDeniedException
          || e instanceof ClosedByInterruptException
          || StoppedStoreException.isResourceLimit(e)) {
        throw e;
      }
      return "unreadable: " + e.getMessage();
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> !file.endsWith("lost+found")).sorted().toList();
    }
  }
}
