package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Repairs the last segment of a recovered log so that all its batches are durable and nothing
/// follows them.
///
/// The recovered data may exist only in the device's cache. Without direct I/O it may be in the
/// page cache, and after a failed sync it can stay there without ever being written. A segment that
/// ends in a batch of records is therefore copied to another file, which takes the segment's name
/// once it is durable. Rewriting acknowledged bytes in place could destroy them if power failed
/// during the write. A seal holds no data, so it is safe to rewrite in place once nothing follows
/// it. A torn seal before intact records would look like corruption.
final class TailRepair {
  private static final int CHUNK_BYTES = 1 << 20;

  private final SegmentDirectory directory;
  private final Segment segment;
  private final ByteBuffer chunk;

  TailRepair(SegmentDirectory directory, Segment segment) {
    this.directory = directory;
    this.segment = segment;
    this.chunk = segment.file().buffer(CHUNK_BYTES);
  }

  /// Repairs a log that ends in a seal or has no batches.
  ///
  /// @param sealBytes the size of the seal, or 0
  /// @param remainsEnd the offset up to which leftover data must be erased
  /// @param done called with null once the repair is durable, or with the error
  void inPlace(int sealBytes, int remainsEnd, Consumer<@Nullable IOException> done)
      throws IOException {
    ByteBuffer seal = ByteBuffer.allocate(sealBytes);
    segment.file().read(segment.end() - sealBytes, seal);
    Disk.File writable = openForWriting();
    try {
      erase(segment.end(), remainsEnd, writable);
    } finally {
      segment.moveTo(writable);
    }
    writable.sync(failure -> {
      if (failure == null) {
        rewrite(seal.flip(), done);
      } else {
        done.accept(failure);
      }
    });
  }

  private void rewrite(ByteBuffer seal, Consumer<@Nullable IOException> done) {
    try {
      segment.file().write(segment.end() - seal.remaining(), seal);
    } catch (IOException e) {
      done.accept(e);
      return;
    }
    segment.file().sync(done);
  }

  /// Repairs a log that ends in a batch of records.
  ///
  /// A spare file is renamed before it is written to. An interrupted copy leaves records that are
  /// valid for this segment, so that file must never be used for a copy again.
  ///
  /// @param spare the spare file to copy into, or null to create a new file
  /// @param done called with null once the repair is durable, or with the error
  void byCopy(@Nullable String spare, Consumer<@Nullable IOException> done) throws IOException {
    String name = directory.unfinished(segment.number());
    if (spare != null) {
      directory.rename(spare, name);
    }
    Disk.File file = directory.disk().open(name);
    try {
      copyTo(file);
      fill(file);
    } catch (IOException e) {
      file.close();
      throw e;
    }
    file.sync(failure -> done.accept(failure == null ? replace(name, file) : failure));
  }

  private @Nullable IOException replace(String name, Disk.File file) {
    try {
      file.close();
      directory.rename(name, directory.segment(segment.number()));
      segment.moveTo(openForWriting());
      return null;
    } catch (IOException e) {
      return e;
    }
  }

  private Disk.File openForWriting() throws IOException {
    return directory.disk().openForDirectWrites(directory.segment(segment.number()));
  }

  private void copyTo(Disk.File target) throws IOException {
    for (int position = 0; position < segment.end(); position += CHUNK_BYTES) {
      chunk.clear().limit(Math.min(CHUNK_BYTES, segment.end() - position));
      segment.file().read(position, chunk);
      target.write(position, chunk.flip());
    }
  }

  /// Zero-fills the file up to the segment size. A spare file is already long enough, and its old
  /// records are invalid in this segment.
  private void fill(Disk.File file) throws IOException {
    clearChunk();
    for (long position = file.size(); position < segment.bytes(); position += CHUNK_BYTES) {
      chunk.clear().limit((int) Math.min(CHUNK_BYTES, segment.bytes() - position));
      file.write(position, chunk);
    }
  }

  /// Zeroes a range, skipping chunks that are already zero.
  private void erase(int from, int to, Disk.File target) throws IOException {
    for (int position = from; position < to; position += CHUNK_BYTES) {
      int length = Math.min(CHUNK_BYTES, to - position);
      chunk.clear().limit(length);
      segment.file().read(position, chunk);
      if (hasContent(chunk.flip())) {
        clearChunk();
        target.write(position, chunk.clear().limit(length));
      }
    }
  }

  private void clearChunk() {
    chunk.clear();
    while (chunk.hasRemaining()) {
      chunk.putLong(0);
    }
  }

  private static boolean hasContent(ByteBuffer bytes) {
    while (bytes.hasRemaining()) {
      if (bytes.get() != 0) {
        return true;
      }
    }
    return false;
  }
}
