package dev.evenkeel.node.directory;

import org.jspecify.annotations.Nullable;

/// The part of a process's memory that its stores may use.
///
/// The launcher gives the heap 35% of the limit. The code, the threads and the JVM need a fixed
/// amount, and buffers and compactions about a sixth. The stores get the rest.
///
/// @param isStrict whether the process has a limit, so that nothing may grow with the data
record MemoryBudget(long storeBytes, boolean isStrict) {
  private static final long DEFAULT_HEAP_BYTES = 1L << 30;
  private static final long DEFAULT_STORE_BYTES = 192L << 20;
  private static final long FIXED_BYTES = 140L << 20;
  private static final long STORE_BYTES_MIN = 32L << 20;

  /// A cluster node leaves most of its machine to the page cache, which holds compressed blocks.
  private static final int MACHINE_SHARE = 4;

  /// The share of the limit that is left for the stores and the fixed amount, relative to the heap.
  private static final double REST_PER_HEAP = 1.35;

  /// @param limit the value of [ServerSettings#MEMORY_PROPERTY]; null if the user has chosen the
  ///   heap size
  /// @param machineBytes the memory of the machine or container, if the process is meant to use it;
  ///   otherwise 0
  static MemoryBudget of(@Nullable String limit, long heapBytes, long machineBytes) {
    if (limit == null) {
      return new MemoryBudget(heapBytes, false);
    }
    if (limit.equals("auto") && heapBytes >= DEFAULT_HEAP_BYTES) {
      // Not strict, because the indexes and filters of a large store would not fit.
      return new MemoryBudget(Math.max(DEFAULT_STORE_BYTES, machineBytes / MACHINE_SHARE), false);
    }
    return new MemoryBudget(
        Math.max(STORE_BYTES_MIN, (long) (REST_PER_HEAP * heapBytes) - FIXED_BYTES), true);
  }
}
