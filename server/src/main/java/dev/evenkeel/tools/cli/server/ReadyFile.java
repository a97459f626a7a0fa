package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.platform.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;

/// A file that tells other programs the node's endpoint. It exists only while the node is serving
/// requests, and is written atomically.
final class ReadyFile {
  /// The content that may be overwritten: nothing, or an endpoint left by a killed process.
  private static final Pattern OURS = Pattern.compile("\\s*(https?://\\S+\\s*)?");

  private static final int BYTES_MAX = 1024;

  private final Path path;
  private String written = "";

  private ReadyFile(Path path) {
    this.path = path;
  }

  /// Removes any file left by an earlier process, so that its stale endpoint cannot be read.
  ///
  /// @throws CommandException if the file cannot be written or has unrelated content
  static ReadyFile prepare(Path path) throws CommandException {
    Path absolute = path.toAbsolutePath();
    Path directory = Objects.requireNonNullElse(absolute.getParent(), absolute);
    if (!Files.isDirectory(directory)) {
      throw CommandException.failure(
          "cannot write --ready-file " + path + ": no such directory: " + directory);
    }
    if (!Files.isWritable(directory)) {
      throw CommandException.failure(
          "cannot write --ready-file " + path + ": no permission to write to " + directory);
    }
    try {
      if (Files.exists(absolute, LinkOption.NOFOLLOW_LINKS) && !isOurs(absolute)) {
        throw CommandException.failure(
            "--ready-file "
                + path
                + " already exists with other content; choose a file that can be overwritten");
      }
      Files.deleteIfExists(absolute);
    } catch (IOException e) {
      throw cannotWrite(path, e);
    }
    return new ReadyFile(absolute);
  }

  private static boolean isOurs(Path path) throws IOException {
    return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
        && Files.size(path) <= BYTES_MAX
        && OURS.matcher(Files.readString(path, StandardCharsets.ISO_8859_1)).matches();
  }

  void write(String endpoint) throws CommandException {
    written = endpoint + "\n";
    try {
      // The server's umask would hide the file from a script that runs as another user.
      DurableFiles.replace(
          path, null, next -> Files.writeString(next, written).toFile().setReadable(true, false));
    } catch (IOException e) {
      throw cannotWrite(path, e);
    }
  }

  /// Wraps `stop` so that the file is removed before the node stops.
  Runnable removingBefore(Runnable stop) {
    return () -> {
      remove();
      stop.run();
    };
  }

  /// Removes the file, unless another process has since written its own endpoint to it.
  void remove() {
    try {
      if (Files.exists(path) && Files.readString(path).equals(written)) {
        Files.delete(path);
      }
    } catch (IOException _) {
      // The next start that uses this file will remove it.
    }
  }

  private static CommandException cannotWrite(Path path, IOException failure) {
    return CommandException.failure("cannot write --ready-file " + path + ": " + failure);
  }
}
