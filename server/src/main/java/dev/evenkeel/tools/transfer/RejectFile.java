package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.file.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Writes rejected entries and their reasons to a separate file, which can be imported as is once
/// the entries are corrected. Thread-safe.
final class RejectFile implements AutoCloseable {
  private final ItemSource source;
  private final Path file;
  private final Import.Listener listener;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable OutputStream out;
  private long count;
  private long bytes;

  /// @param count the number of entries rejected before a resumed import was interrupted
  /// @param bytes the size of the file at that point
  RejectFile(ItemSource source, Path file, Import.Listener listener, long count, long bytes) {
    this.source = source;
    this.file = file;
    this.listener = listener;
    this.count = count;
    this.bytes = bytes;
  }

  void add(Entry entry, String problem) {
    String reason = entry.extent() + problem;
    lock.lock();
    try {
      write(bytes == 0 ? source.rejectFileHeader() : "");
      write(source.formatRejected(entry, reason));
      count++;
      listener.onRejected(entry.line(), reason);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    } finally {
      lock.unlock();
    }
  }

  private void write(String text) throws IOException {
    if (out == null) {
      // Discard entries written after the last checkpoint; they will be rejected again.
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      channel.truncate(bytes).position(bytes);
      out = Channels.newOutputStream(channel);
    }
    byte[] encoded = text.getBytes(UTF_8);
    out.write(encoded);
    bytes += encoded.length;
  }

  void sync() throws IOException {
    if (out != null) {
      DurableFiles.sync(file);
    }
  }

  long count() {
    return count;
  }

  long bytes() {
    return bytes;
  }

  Path file() {
    return file;
  }

  @Override
  public void close() throws IOException {
    if (out != null) {
      out.close();
    }
  }
}
