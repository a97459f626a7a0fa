package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.file.DurableDirectories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/// A log file of bounded size that syncs each line. Only its owner can read it. The file is opened
/// for each line, so it can be moved or deleted at any time. Thread-safe.
public final class RotatingLog {
  private static final Set<OpenOption> APPEND =
      Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND);

  private final Path file;
  private final long bytesMax;
  private final int olderFiles;
  private final ReentrantLock lock = new ReentrantLock();

  /// Whether the file's last line is known to be complete. Guarded by `lock`.
  private boolean endsWithLine;

  /// @param bytesMax the size at which the file is renamed to `<file>.1`
  /// @param olderFiles the number of renamed files to keep
  public RotatingLog(Path file, long bytesMax, int olderFiles) {
    this.file = file.toAbsolutePath();
    this.bytesMax = bytesMax;
    this.olderFiles = olderFiles;
  }

  /// Appends a line and blocks until it is durable.
  public void append(String line) throws IOException {
    lock.lock();
    try {
      if (Files.exists(file) && Files.size(file) >= bytesMax) {
        rotate();
      }
      boolean isNew = !Files.exists(file);
      String text = (endsWithLine || isNew || !isTorn() ? "" : "\n") + line + "\n";
      endsWithLine = false;
      try (FileChannel channel =
          FileChannel.open(
              file,
              APPEND,
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
        while (bytes.hasRemaining()) {
          channel.write(bytes);
        }
        channel.force(false);
      }
      endsWithLine = true;
      if (isNew) {
        DurableDirectories.sync(Objects.requireNonNull(file.getParent()));
      }
    } finally {
      lock.unlock();
    }
  }

  /// Whether a crash or a full disk has left part of a line.
  private boolean isTorn() throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      ByteBuffer last = ByteBuffer.allocate(1);
      return channel.read(last, Math.max(0, channel.size() - 1)) == 1 && last.get(0) != '\n';
    }
  }

  private void rotate() throws IOException {
    for (int number = olderFiles; number > 0; number--) {
      if (Files.exists(numbered(number - 1))) {
        Files.move(numbered(number - 1), numbered(number), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private Path numbered(int number) {
    return number == 0 ? file : Path.of(file + "." + number);
  }
}
