package dev.evenkeel.platform.memory;

import java.util.function.BiConsumer;

/// The pools that bound what requests and their consequences take from a node's heap. Each stage
/// has its own, so that none waits for memory that an earlier stage holds.
///
/// @param requests parsed requests, from clients and from other nodes
/// @param replicas the items that replicas read and write for requests
/// @param backlog log entries that wait for a slow store
/// @param indexes changes on their way to global indexes
/// @param heap the limits on what outlives a request
public record Memory(
    MemoryPool requests, MemoryPool replicas, MemoryPool backlog, MemoryPool indexes, Heap heap) {
  public static final Memory UNLIMITED =
      new Memory(
          MemoryPool.UNLIMITED,
          MemoryPool.UNLIMITED,
          MemoryPool.UNLIMITED,
          MemoryPool.UNLIMITED,
          Heap.of(Long.MAX_VALUE, HeapCache.NONE));

  /// What an idle server and the network's queues need.
  private static final long FIXED_BYTES = 80L << 20;

  static long share(long heapBytes) {
    return Math.max(heapBytes / 32, (heapBytes - FIXED_BYTES) / 8);
  }

  public static Memory of(Heap heap) {
    long share = share(heap.bytes());
    long overflow = heap.bytes() / 6;
    return new Memory(
        new MemoryPool(share, overflow),
        new MemoryPool(share, overflow),
        new MemoryPool(share, 0),
        new MemoryPool(share / 2, 0),
        heap);
  }

  /// Returns what one kind of background job may buffer. Jobs size their buffers and their
  /// concurrency by it, because they hold memory for too long to wait for a pool.
  public long jobBytes() {
    return 2 * Math.min(replicas.capacity(), Integer.MAX_VALUE);
  }

  /// Passes on each pool with its name.
  public void forEach(BiConsumer<String, MemoryUse> action) {
    action.accept("requests", requests);
    action.accept("replicas", replicas);
    action.accept("backlog", backlog);
    action.accept("indexes", indexes);
    action.accept("triggers", heap.triggers());
    action.accept("cache", heap.cache());
    action.accept("tables", heap.tables());
    action.accept("catalogue", heap.catalogue());
  }
}
