package dev.evenkeel.platform.memory;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;

/// A part of the heap for state that cannot be evicted. Thread-safe.
///
/// A process can hold several nodes, regions or databases, and each knows only its own size. The
/// share adds up these sizes, so that their owners can reject growth.
public final class HeapShare implements MemoryUse {
  private final long capacity;
  private final List<Holder> holders = new CopyOnWriteArrayList<>();

  /// Counts towards the share until it is closed.
  public final class Holder implements AutoCloseable {
    private final LongSupplier bytes;

    private Holder(LongSupplier bytes) {
      this.bytes = bytes;
    }

    @Override
    public void close() {
      holders.remove(this);
    }
  }

  HeapShare(long capacity) {
    this.capacity = capacity;
  }

  /// @param bytes must be fast and thread-safe
  public Holder track(LongSupplier bytes) {
    Holder holder = new Holder(bytes);
    holders.add(holder);
    return holder;
  }

  @Override
  public long capacity() {
    return capacity;
  }

  @Override
  public long reservedBytes() {
    long sum = 0;
    for (Holder holder : holders) {
      sum += holder.bytes.getAsLong();
    }
    return sum;
  }
}
