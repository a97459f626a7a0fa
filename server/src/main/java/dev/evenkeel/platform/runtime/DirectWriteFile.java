package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A file whose aligned writes use direct I/O. That saves a copy and the write-back of the page
/// cache, whose units can be far larger than a write. All other calls use the page cache, which the
/// kernel keeps consistent with direct writes.
final class DirectWriteFile implements Disk.File {
  private final ChannelFile cached;
  private final ChannelFile direct;

  private volatile boolean hasWrittenDirectly;

  DirectWriteFile(ChannelFile cached, ChannelFile direct) {
    this.cached = cached;
    this.direct = direct;
  }

  /// Returns `cached` itself on a file system without direct I/O, or with larger blocks.
  static Disk.File open(ChannelFile cached, Path path, long blockBytes) {
    @Nullable FileChannel direct =
        blockBytes > 0 && ChannelFile.ALIGNMENT % blockBytes == 0
            ? UncachedFile.openDirect(path, StandardOpenOption.WRITE)
            : null;
    return direct == null
        ? cached
        : new DirectWriteFile(cached, new ChannelFile(cached.name(), direct));
  }

  @Override
  public long size() throws IOException {
    return cached.size();
  }

  @Override
  public ByteBuffer buffer(int bytes) {
    return cached.buffer(bytes);
  }

  @Override
  public int read(long position, ByteBuffer into) throws IOException {
    return cached.read(position, into);
  }

  /// If the first direct write fails, the ordinary one either reports the cause or shows that the
  /// file system rejects only direct I/O. A later failure is a fault of the disk, and is thrown.
  @Override
  public void write(long position, ByteBuffer from) throws IOException {
    if (isAligned(position, from)) {
      try {
        direct.write(position, from.duplicate());
        from.position(from.limit());
        hasWrittenDirectly = true;
        return;
      } catch (IOException e) {
        if (hasWrittenDirectly) {
          throw e;
        }
        direct.close();
      }
    }
    cached.write(position, from);
  }

  /// The JDK copies a heap buffer into an aligned one.
  private boolean isAligned(long position, ByteBuffer from) {
    int unit = ChannelFile.ALIGNMENT;
    return direct.channel().isOpen()
        && position % unit == 0
        && from.remaining() % unit == 0
        && (!from.isDirect() || from.alignmentOffset(from.position(), unit) == 0);
  }

  /// A sync covers the file, whichever descriptor wrote to it.
  @Override
  public void sync(Consumer<@Nullable IOException> done) {
    cached.sync(done);
  }

  @Override
  public void close() throws IOException {
    try (cached) {
      direct.close();
    }
  }
}
