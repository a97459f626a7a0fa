package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.StoreFullException;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/// Enforces a size limit on a directory. Local additions are counted as they happen. Deletions, and
/// additions by other processes, are detected by rescanning all files. Thread-safe.
final class DirectoryQuota {
  /// The minimum interval between scans.
  private static final long SCAN_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final long MEGABYTE = 1L << 20;

  private final Path directory;
  private final long bytesMax;
  private final ReentrantLock lock = new ReentrantLock();

  /// This field and the next are guarded by `lock`.
  private long bytes = Long.MAX_VALUE;

  private long scannedAt = System.nanoTime() - SCAN_INTERVAL_NANOS;

  /// @param bytesMax the size limit, or 0 for no limit
  DirectoryQuota(Path directory, long bytesMax) {
    this.directory = directory;
    this.bytesMax = bytesMax;
  }

  /// @throws IOException if the additional bytes would exceed the limit
  void reserve(long additional) throws IOException {
    if (bytesMax == 0) {
      return;
    }
    lock.lock();
    try {
      if (bytes > bytesMax - additional && System.nanoTime() - scannedAt >= SCAN_INTERVAL_NANOS) {
        bytes = size();
        scannedAt = System.nanoTime();
      }
      if (bytes > bytesMax - additional) {
        throw new StoreFullException(
            "the directory is full: its limit is " + bytesMax / MEGABYTE + " MB (--archive-max)");
      }
      bytes += additional;
    } finally {
      lock.unlock();
    }
  }

  /// Records a deletion, so that the directory is rescanned before it is next reported as full.
  void onDeleted() {
    lock.lock();
    try {
      scannedAt = System.nanoTime() - SCAN_INTERVAL_NANOS;
    } finally {
      lock.unlock();
    }
  }

  /// Sums the file sizes, tolerating files that are created or deleted during the scan.
  private long size() throws IOException {
    long[] sum = new long[1];
    if (Files.exists(directory)) {
      Files.walkFileTree(
          directory,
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
