package dev.evenkeel.runtime;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps a folder from growing over a bound. What is added here is counted; what was deleted, and
/// what other processes add, is found out by a look at all files. Any thread.
final class FolderRoom {
  /// From one look at all files to the next.
  private static final long LOOK_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final long MEGABYTE = 1L << 20;

  private final Path folder;
  private final long bytesMax;
  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by `lock`, as is the next.
  private long bytes = Long.MAX_VALUE;

  private long lookedAt = System.nanoTime() - LOOK_NANOS;

  /// @param bytesMax 0 for any size
  FolderRoom(Path folder, long bytesMax) {
    this.folder = folder;
    this.bytesMax = bytesMax;
  }

  /// @throws IOException when the folder has no room for so much more
  void take(long more) throws IOException {
    if (bytesMax == 0) {
      return;
    }
    lock.lock();
    try {
      if (bytes > bytesMax - more && System.nanoTime() - lookedAt >= LOOK_NANOS) {
        bytes = size();
        lookedAt = System.nanoTime();
      }
      if (bytes > bytesMax - more) {
        throw new IOException(
            "the folder is full: it may take " + bytesMax / MEGABYTE + " MB (--archive-max)");
      }
      bytes += more;
    } finally {
      lock.unlock();
    }
  }

  /// Something was deleted: before the folder counts as full again, it is looked at.
  void freed() {
    lock.lock();
    try {
      lookedAt = System.nanoTime() - LOOK_NANOS;
    } finally {
      lock.unlock();
    }
  }

  /// Files come and go meanwhile.
  private long size() throws IOException {
    long[] sum = new long[1];
    if (Files.exists(folder)) {
      Files.walkFileTree(
          folder,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              sum[0] += attributes.size();
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path each, IOException e) {
              return FileVisitResult.CONTINUE;
            }
          });
    }
    return sum[0];
  }
}
