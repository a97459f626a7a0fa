package dev.evenkeel.tools.migrate;

import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.FileModes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.zip.CRC32C;

/// A queue of changes on disk. It holds the stream's records while the copy runs or the target is
/// down, which can last longer than the stream's retention. Offsets count bytes since the start of
/// the migration, and each file is named after its first offset.
///
/// One thread at a time may append, while another reads and a third syncs and trims. Files are
/// opened for each call, because an interrupt closes a channel.
final class Spool {
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  private final Path directory;
  private final long fileBytes;
  private final NavigableSet<Long> files = new ConcurrentSkipListSet<>();
  private long end;
  private long synced;

  /// @param next the offset of the following frame
  record Frame(List<Change> changes, long next) {}

  /// Opens a spool, and discards everything from `end` on.
  ///
  /// @param fileBytes the size at which a new file begins
  Spool(Path directory, long end, long fileBytes) throws IOException {
    this.directory = directory;
    this.fileBytes = fileBytes;
    this.end = end;
    this.synced = end;
    DurableDirectories.create(directory);
    // The state directory may be an existing one that others can read.
    FileModes.makePrivate(directory);
    try (DirectoryStream<Path> listing = Files.newDirectoryStream(directory, "[0-9]*")) {
      listing.forEach(file -> files.add(Long.parseLong(String.valueOf(file.getFileName()))));
    }
    while (!files.isEmpty() && files.last() >= end) {
      Files.delete(file(files.removeLast()));
    }
    if (!files.isEmpty()) {
      try (FileChannel last = FileChannel.open(file(files.last()), StandardOpenOption.WRITE)) {
        last.truncate(end - files.last());
      }
    }
  }

  long end() {
    return end;
  }

  void append(List<Change> changes) throws IOException {
    byte[] payload = Change.encode(changes);
    ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + payload.length);
    frame.putInt(payload.length).putInt(checksum(payload)).put(payload);
    long first = files.isEmpty() || end - files.last() >= fileBytes ? end : files.last();
    try (RandomAccessFile out = new RandomAccessFile(file(first).toFile(), "rw")) {
      out.seek(end - first);
      out.write(frame.array());
    }
    files.add(first);
    end += frame.capacity();
  }

  /// @param offset the start of a frame, before [#end]
  Frame read(long offset) throws IOException {
    Long first = files.floor(offset);
    if (first != null) {
      try (RandomAccessFile in = new RandomAccessFile(file(first).toFile(), "r")) {
        in.seek(offset - first);
        long available = in.length() - in.getFilePointer() - HEADER_BYTES;
        int length = available < 0 ? 0 : in.readInt();
        if (length > 0 && length <= available) {
          int expected = in.readInt();
          byte[] payload = new byte[length];
          in.readFully(payload);
          if (checksum(payload) == expected) {
            return new Frame(Change.decode(payload), offset + HEADER_BYTES + length);
          }
        }
      }
    }
    throw new MigrationException(
        String.format(
            Locale.ROOT,
            "%s is damaged at offset %d; start a new migration with an empty target",
            directory,
            offset));
  }

  /// Makes everything before an offset durable.
  void sync(long offset) throws IOException {
    if (offset > synced) {
      for (long first : files.tailSet(Objects.requireNonNullElse(files.floor(synced), 0L))) {
        try (RandomAccessFile file = new RandomAccessFile(file(first).toFile(), "rw")) {
          file.getFD().sync();
        }
      }
      DurableDirectories.sync(directory);
      synced = offset;
    }
  }

  /// Deletes the files that end before an offset, except the last file.
  void trim(long offset) throws IOException {
    while (files.headSet(offset, true).size() > 1) {
      Files.delete(file(files.removeFirst()));
    }
  }

  private Path file(long first) {
    return directory.resolve(Long.toString(first));
  }

  private static int checksum(byte[] payload) {
    CRC32C crc = new CRC32C();
    crc.update(payload);
    return (int) crc.getValue();
  }
}
