package dev.evenkeel.platform.runtime;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;

/// Writes and deletes large files in steps, so that a log on the same disk can sync in between.
///
/// A sync waits for everything that the disk has accepted before it. That includes the discards
/// with which some file systems free the blocks of a deleted file. Methods block.
public final class GradualFiles {
  static final int STEP_BYTES = 1 << 20;

  /// A deletion pauses for this multiple of each step's duration, so it stays fast where freeing
  /// blocks is cheap.
  private static final int PAUSE_FACTOR = 4;

  /// A step can also be slow because its thread was preempted.
  private static final long PAUSE_NANOS_MAX = 10_000_000;

  private GradualFiles() {}

  /// Creates a file with durable content.
  static void write(Path file, byte[] content) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      int written = 0;
      do {
        int remaining = content.length - written;
        written +=
            channel.write(
                ByteBuffer.wrap(
                    content, written, remaining < 2 * STEP_BYTES ? remaining : STEP_BYTES));
        channel.force(written == content.length);
      } while (written < content.length);
    }
  }

  /// Deletes a file in one step, so that no reader sees a part of it.
  static void delete(Path file) throws IOException {
    boolean isLarge = file.toFile().length() >= STEP_BYTES;
    long start = System.nanoTime();
    Files.deleteIfExists(file);
    if (isLarge) {
      pauseAfter(start);
    }
  }

  /// Deletes a file that has no readers and no other hard links.
  public static void truncateAndDelete(Path file) throws IOException {
    if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
        while (open.length() > STEP_BYTES) {
          long start = System.nanoTime();
          open.setLength(open.length() - STEP_BYTES);
          pauseAfter(start);
        }
      } catch (IOException _) {
        // The deletion may still succeed, for example on a full copy-on-write file system.
      }
    }
    Files.deleteIfExists(file);
  }

  private static void pauseAfter(long start) {
    LockSupport.parkNanos(Math.min(PAUSE_NANOS_MAX, PAUSE_FACTOR * (System.nanoTime() - start)));
  }
}
