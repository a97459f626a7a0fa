package dev.evenkeel.platform.memory;

import java.util.function.LongSupplier;

/// The shares of a process's heap for everything that outlives a request. All nodes, regions and
/// databases of the process use the same instance.
///
/// @param bytes the maximum size of the heap
/// @param tables the replicas that the catalogue calls for, and the isolated databases
/// @param openReplicas the replicas that exist. A node that replaces a failed one has more than the
///   catalogue calls for, so this share is twice that of `tables`.
/// @param catalogue the copies of the system table's records
/// @param items the files, items and saved states of in-memory databases; see [#freeForItems]
/// @param vectors cached vectors
/// @param triggers records on their way to functions and Kinesis
public record Heap(
    long bytes,
    HeapCache cache,
    HeapShare tables,
    HeapShare openReplicas,
    HeapShare catalogue,
    HeapShare items,
    HeapShare vectors,
    FairPool triggers) {
  /// A replica, including its part in the maps of the background tasks.
  public static final int REPLICA_BYTES = 8 << 10;

  /// The heap is this many times the share of the same name.
  public static final int PER_TABLES = 3;

  public static final int PER_CATALOGUE = 8;
  public static final int PER_REQUEST_LOGS = 16;
  public static final int PER_UNSTORED_COUNTS = 32;
  private static final int PER_CACHE = 16;
  private static final int PER_VECTORS = 4;

  private static final double ITEMS_FRACTION = 0.6;

  /// The launcher gives the heap at least this part of `--memory`.
  private static final double FRACTION_OF_PROCESS = 0.35;

  /// Advice on `--memory` leaves room for a third more, and is rounded up to this.
  private static final long ADVICE_STEP_MEGABYTES = 100;

  public static Heap of(long bytes, LongSupplier monotonicNanos) {
    return of(bytes, new HeapCache(bytes / PER_CACHE, monotonicNanos));
  }

  static Heap of(long bytes, HeapCache cache) {
    return new Heap(
        bytes,
        cache,
        new HeapShare(bytes / PER_TABLES),
        new HeapShare(bytes / PER_TABLES * 2),
        new HeapShare(bytes / PER_CATALOGUE),
        new HeapShare((long) (bytes * ITEMS_FRACTION)),
        new HeapShare(bytes / PER_VECTORS),
        new FairPool(Memory.share(bytes) / 2));
  }

  /// Returns what in-memory databases may still store. Their tables come out of the same share,
  /// because the rest of the heap is needed for requests and uncollected garbage.
  public long freeForItems() {
    return items.capacity()
        - items.reservedBytes()
        - tables.reservedBytes()
        - catalogue.reservedBytes();
  }

  /// Whether a second copy of all tables and items would still be within the limits.
  public boolean hasRoomForCopy() {
    return 2 * freeForItems() >= items.capacity()
        && 2 * tables.reservedBytes() <= tables.capacity()
        && 2 * catalogue.reservedBytes() <= catalogue.capacity();
  }

  /// Returns the setting that gives a process the heap that it needs, such as `--memory 1200MB`.
  public static String settingFor(long heapBytes) {
    long megabytes = (long) (heapBytes * 4.0 / 3 / FRACTION_OF_PROCESS) >> 20;
    return "--memory "
        + Math.ceilDiv(megabytes, ADVICE_STEP_MEGABYTES) * ADVICE_STEP_MEGABYTES
        + "MB";
  }
}
