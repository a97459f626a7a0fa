package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A read-only file with direct I/O, which transfers only whole, aligned blocks.
record UncachedFile(ChannelFile file, int blockBytes) implements Disk.File {
  /// Falls back to ordinary reads on a file system without direct I/O.
  static Disk.File open(String name, Path path, int blockBytes) throws IOException {
    @Nullable FileChannel direct = openDirect(path, StandardOpenOption.READ);
    return direct == null
        ? new ChannelFile(name, FileChannel.open(path, StandardOpenOption.READ))
        : new UncachedFile(new ChannelFile(name, direct), blockBytes);
  }

  /// Returns null if the file cannot be opened for direct I/O.
  static @Nullable FileChannel openDirect(Path path, OpenOption access) {
    try {
      // The compiler warns about any direct use of this class.
      Object option =
          Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
      return FileChannel.open(path, access, (OpenOption) option);
    } catch (IOException | UnsupportedOperationException | ReflectiveOperationException _) {
      return null;
    }
  }

  @Override
  public long size() throws IOException {
    return file.size();
  }

  @Override
  public ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes);
  }

  @Override
  public int read(long position, ByteBuffer into) throws IOException {
    int skipped = (int) (position % blockBytes);
    long bytes = (long) Math.ceilDiv(skipped + into.remaining(), blockBytes) * blockBytes;
    try (Arena arena = Arena.ofConfined()) {
      ByteBuffer blocks = arena.allocate(bytes, blockBytes).asByteBuffer();
      int count;
      do {
        count = file.channel().read(blocks, position - skipped + blocks.position());
      } while (count > 0 && count % blockBytes == 0 && blocks.hasRemaining());
      int length = Math.clamp(blocks.position() - skipped, 0, into.remaining());
      into.put(blocks.slice(skipped, length));
      return length;
    } catch (IOException e) {
      throw FileDisk.failure("read", file.name(), e);
    }
  }

  @Override
  public void write(long position, ByteBuffer from) {
    throw new NonWritableChannelException();
  }

  @Override
  public void sync(Consumer<@Nullable IOException> done) {
    done.accept(null);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
