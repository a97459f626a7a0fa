package dev.evenkeel.wal;

import dev.evenkeel.environment.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Repairs the last segment of a recovered log so that all its batches are durable and nothing
/// follows them.
///
/// The recovered data may exist only in the page cache, and after a failed sync it can stay there
/// without ever being written. A segment that ends in a batch of records is therefore copied to
/// another file, which takes the segment's name once it is durable. Rewriting acknowledged bytes in
/// place could destroy them if power failed during the write. A seal holds no data, so it is safe
/// to rewrite in place.
final class TailRepair {
  private static final int PIECE_BYTES = 1 << 20;

  private final SegmentFolder folder;
  private final Segment segment;
  private final ByteBuffer piece;

  TailRepair(SegmentFolder folder, Segment segment) {
    this.folder = folder;
    this.segment = segment;
    this.piece = segment.file().buffer(PIECE_BYTES);
  }

  /// Repairs a log that ends in a seal or has no batches.
  ///
  /// @param sealBytes the size of the seal, or 0
  /// @param remainsEnd the offset up to which leftover data must be erased
  /// @param done called with null once the repair is durable, or with the error
  void inPlace(int sealBytes, int remainsEnd, Consumer<@Nullable IOException> done)
      throws IOException {
    copy(segment.end() - sealBytes, segment.end(), segment.file());
    erase(segment.end(), remainsEnd);
    segment.file().sync(done);
  }

  /// Repairs a log that ends in a batch of records.
  ///
  /// A spare file is renamed before it is written to. An interrupted copy leaves records that are
  /// valid for this segment, so that file must never be used for a copy again.
  ///
  /// @param former the spare file to copy into, or null to create a new file
  /// @param done called with null once the repair is durable, or with the error
  void byCopy(@Nullable String former, Consumer<@Nullable IOException> done) throws IOException {
    String name = folder.unfinished(segment.number());
    if (former != null) {
      folder.rename(former, name);
    }
    Disk.File file = folder.disk().open(name);
    try {
      copy(0, segment.end(), file);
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
      folder.rename(name, folder.segment(segment.number()));
      segment.moveTo(folder.disk().open(folder.segment(segment.number())));
      return null;
    } catch (IOException e) {
      return e;
    }
  }

  private void copy(int from, int to, Disk.File target) throws IOException {
    for (int position = from; position < to; position += PIECE_BYTES) {
      piece.clear().limit(Math.min(PIECE_BYTES, to - position));
      segment.file().read(position, piece);
      target.write(position, piece.flip());
    }
  }

  /// Zero-fills the file up to the segment size. A spare file is already long enough, and its old
  /// records are invalid in this segment.
  private void fill(Disk.File file) throws IOException {
    clearPiece();
    for (long position = file.size(); position < segment.bytes(); position += PIECE_BYTES) {
      piece.clear().limit((int) Math.min(PIECE_BYTES, segment.bytes() - position));
      file.write(position, piece);
    }
  }

  /// Zeroes a range, skipping chunks that are already zero.
  private void erase(int from, int to) throws IOException {
    for (int position = from; position < to; position += PIECE_BYTES) {
      int length = Math.min(PIECE_BYTES, to - position);
      piece.clear().limit(length);
      segment.file().read(position, piece);
      if (hasContent(piece.flip())) {
        clearPiece();
        segment.file().write(position, piece.clear().limit(length));
      }
    }
  }

  private void clearPiece() {
    piece.clear();
    while (piece.hasRemaining()) {
      piece.putLong(0);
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
