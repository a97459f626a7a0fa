package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.memory.HeapShare;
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
  private static final long NEARLY_EMPTY_BYTES = 1 << 20;

  private final ConcurrentSkipListMap<String, MemoryFile> files = new ConcurrentSkipListMap<>();
  private final AtomicLong freeBytes;

  /// The space that other users of the heap have left.
  private LongSupplier sharedBytes = () -> Long.MAX_VALUE;

  private HeapShare.@Nullable Holder holder;

  /// @param capacityBytes the total capacity for all files
  MemoryDisk(long capacityBytes) {
    this.freeBytes = new AtomicLong(capacityBytes);
  }

  /// Creates a disk whose files count towards the heap's share for items, together with a store.
  static MemoryDisk onHeap(Heap heap, LongSupplier itemBytes) {
    long capacity = heap.items().capacity();
    MemoryDisk disk = new MemoryDisk(capacity);
    LongSupplier held = () -> capacity - disk.freeBytes.get() + itemBytes.getAsLong();
    disk.holder = heap.items().track(held);
    // A database needs its log even to start, and another one may have filled the share. A nearly
    // empty database therefore gets a little more, so that it can still be reset.
    disk.sharedBytes =
        () -> heap.freeForItems() + (held.getAsLong() < NEARLY_EMPTY_BYTES ? capacity / 8 : 0);
    return disk;
  }

  /// Stops counting towards the heap's share.
  void close() {
    if (holder != null) {
      holder.close();
    }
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
    return Math.min(freeBytes.get(), sharedBytes.getAsLong());
  }

  private MemoryFile remove(String name) throws IOException {
    @Nullable MemoryFile file = files.remove(name);
    if (file == null) {
      throw new FileNotFoundException(name);
    }
    return file;
  }
}
