package dev.evenkeel.service.archive;

import dev.evenkeel.platform.task.Pace;
import java.io.IOException;
import java.util.concurrent.Semaphore;

/// Paces the writing of one snapshot, and bounds the memory of all. Not thread-safe.
///
/// Many snapshots of small partitions are written at once. But a partition with few items can have
/// a long stream, so a snapshot waits for a buffer once it has really read much.
final class SnapshotProgress implements Progress, AutoCloseable {
  /// An object of incompressible data, in a buffer that has doubled, and its copy.
  static final long BUFFER_BYTES = 3L * ChunkedObject.OBJECT_BYTES;

  private static final long UNRESERVED_BYTES = 1 << 20;

  private final Pace pace;
  private final Semaphore buffers;
  private long readBytes;
  private boolean hasBuffer;

  SnapshotProgress(Pace pace, Semaphore buffers) {
    this.pace = pace;
    this.buffers = buffers;
  }

  @Override
  public void onRead(long bytes) throws IOException {
    readBytes += bytes;
    if (!hasBuffer && readBytes > UNRESERVED_BYTES) {
      buffers.acquireUninterruptibly();
      hasBuffer = true;
    }
    pace.charge(bytes);
  }

  @Override
  public void close() {
    buffers.release(hasBuffer ? 1 : 0);
  }
}
