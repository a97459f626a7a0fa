package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An open file in the local file system.
///
/// @param name the name passed to [FileDisk], used in error messages
record ChannelFile(String name, FileChannel channel) implements Disk.File {
  /// The alignment of [#buffer], which allows direct I/O.
  static final int ALIGNMENT = 4096;

  @Override
  public long size() throws IOException {
    try {
      return channel.size();
    } catch (IOException e) {
      throw FileDisk.failure("get the size of", name, e);
    }
  }

  /// Allocates a direct buffer, because a heap buffer would be copied on every system call.
  @Override
  public ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocateDirect(bytes + 2 * ALIGNMENT).alignedSlice(ALIGNMENT).slice(0, bytes);
  }

  @Override
  public int read(long position, ByteBuffer into) throws IOException {
    try {
      int total = 0;
      while (into.hasRemaining()) {
        int count = channel.read(into, position + total);
        if (count < 0) {
          break;
        }
        total += count;
      }
      return total;
    } catch (IOException e) {
      throw FileDisk.failure("read", name, e);
    }
  }

  @Override
  public void write(long position, ByteBuffer from) throws IOException {
    try {
      long at = position;
      while (from.hasRemaining()) {
        at += channel.write(from, at);
      }
    } catch (IOException e) {
      throw FileDisk.failure("write", name, e);
    }
  }

  /// Syncs on the calling thread. Only the metadata needed to read the data back is synced, so a
  /// file that does not grow costs one device write.
  @Override
  public void sync(Consumer<@Nullable IOException> done) {
    @Nullable IOException failure = null;
    try {
      channel.force(false);
    } catch (IOException e) {
      failure = FileDisk.failure("sync", name, e);
    }
    done.accept(failure);
  }

  @Override
  public void close() throws IOException {
    try {
      channel.close();
    } catch (IOException e) {
      throw FileDisk.failure("close", name, e);
    }
  }
}
