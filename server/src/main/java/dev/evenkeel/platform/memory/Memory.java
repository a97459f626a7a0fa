package dev.evenkeel.platform.memory;

import java.util.function.BiConsumer;

/// The pools that bound what requests and their consequences take from a node's heap. Each stage
/// has its own, so that none waits for memory that an earlier stage holds.
///
/// @param requests parsed requests, from clients and from other nodes
/// @param replicas the items that replicas read and write for requests
/// @param backlog log entries that wait for a slow store
/// @param indexes changes on their way to global indexes
/// @param triggers records on their way to functions
public record Memory(
    MemoryPool requests,
    MemoryPool replicas,
    MemoryPool backlog,
    MemoryPool indexes,
    MemoryPool triggers) {
  public static final Memory UNLIMITED =
      new Memory(
          MemoryPool.UNLIMITED,
          MemoryPool.UNLIMITED,
          MemoryPool.UNLIMITED,
          MemoryPool.UNLIMITED,
          MemoryPool.UNLIMITED);

  /// What an idle server and the network's queues need.
  private static final long FIXED_BYTES = 80L << 20;

  public static Memory of(long heapBytes) {
    long share = Math.max(heapBytes / 32, (heapBytes - FIXED_BYTES) / 8);
    long overflow = heapBytes / 6;
    return new Memory(
        new MemoryPool(share, overflow),
        new MemoryPool(share, overflow),
        new MemoryPool(share, 0),
        new MemoryPool(share / 2, 0),
        new MemoryPool(share / 2, 0));
  }

  /// Returns what one kind of background job may buffer. Jobs size their buffers and their
  /// concurrency by it, because they hold memory for too long to wait for a pool.
  public long jobBytes() {
    return 2 * Math.min(replicas.capacity(), Integer.MAX_VALUE);
  }

  /// Passes on each pool with its name.
  public void forEach(BiConsumer<String, MemoryPool> action) {
    action.accept("requests", requests);
    action.accept("replicas", replicas);
    action.accept("backlog", backlog);
    action.accept("indexes", indexes);
    action.accept("triggers", triggers);
  }
}
