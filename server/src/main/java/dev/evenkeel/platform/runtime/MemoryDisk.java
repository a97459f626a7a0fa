package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Disk;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// An in-memory [Disk] for nodes that persist nothing. Files are sparse: unwritten and all-zero
/// ranges use no memory.
final class MemoryDisk implements Disk {
  private final ConcurrentSkipListMap<String, MemoryFile> files = new ConcurrentSkipListMap<>();
  private final AtomicLong freeBytes;
  private final LongSupplier others;

  /// @param capacityBytes the total capacity for all files
  /// @param others supplies the bytes of that capacity currently used for other purposes
  MemoryDisk(long capacityBytes, LongSupplier others) {
    this.freeBytes = new AtomicLong(capacityBytes);
    this.others = others;
  }

  /// Does nothing, because directories exist implicitly.
  @Override
  public void createDirectory(String directory) {}

  @Override
  public List<String> list(String directory) {
    String prefix = directory.isEmpty() ? "" : directory + "/";
    return files.tailMap(prefix).keySet().stream()
        .takeWhile(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .filter(name -> name.indexOf('/') < 0)
        .toList();
  }

  @Override
  public boolean exists(String name) {
    return files.containsKey(name);
  }

  @Override
  public File open(String name) {
    return files.computeIfAbsent(name, key -> new MemoryFile(freeBytes));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    @Nullable MemoryFile replaced = files.put(to, remove(from));
    if (replaced != null) {
      replaced.release();
    }
  }

  @Override
  public void delete(String name) throws IOException {
    remove(name).release();
  }

  @Override
  public void syncDirectory(String directory) {}

  @Override
  public long freeBytes() {
    return freeBytes.get() - others.getAsLong();
  }

  private MemoryFile remove(String name) throws IOException {
    @Nullable MemoryFile file = files.remove(name);
    if (file == null) {
      throw new FileNotFoundException(name);
    }
    return file;
  }
}
