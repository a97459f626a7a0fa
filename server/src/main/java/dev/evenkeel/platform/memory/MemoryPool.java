package dev.evenkeel.platform.memory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A part of the heap for one kind of work, which reserves memory before it allocates it.
/// Thread-safe.
///
/// Reservations share a capacity. One at a time may instead use the *overflow*, which is larger.
/// Work that grows step by step therefore cannot all fail halfway, and the largest work gets its
/// turn beside a stream of smaller work.
public final class MemoryPool implements MemoryUse {
  /// Work up to this size is not counted and never fails. The limits on the number of requests
  /// bound it.
  public static final int FREE_BYTES = 64 << 10;

  public static final MemoryPool UNLIMITED = new MemoryPool(Long.MAX_VALUE, Long.MAX_VALUE);

  private final long capacity;
  private final long overflowBytes;
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by `lock`.
  private final Deque<Waiter> waiters = new ArrayDeque<>();
  private long shared;
  private @Nullable Reservation overflowing;

  private record Waiter(Reservation reservation, Runnable onTurn) {}

  public MemoryPool(long capacity, long overflowBytes) {
    this.capacity = capacity;
    this.overflowBytes = overflowBytes;
  }

  /// Returns an empty reservation.
  public Reservation open() {
    return new Reservation(false);
  }

  /// Returns an empty reservation for work that must succeed eventually. It may exceed the
  /// overflow, and is the first to get it.
  public Reservation openEssential() {
    return new Reservation(true);
  }

  @Override
  public long capacity() {
    return capacity;
  }

  /// Returns the total size of the counted reservations.
  @Override
  public long reservedBytes() {
    lock.lock();
    try {
      return shared + (overflowing == null ? 0 : overflowing.counted);
    } finally {
      lock.unlock();
    }
  }

  /// The memory of one piece of work. One thread may use it at a time.
  public final class Reservation implements AutoCloseable {
    private final boolean isEssential;
    private long bytes;

    /// What the pool has counted. It is rounded up, so that small steps need no lock.
    private long counted;

    private Reservation(boolean isEssential) {
      this.isEssential = isEssential;
    }

    public long bytes() {
      return bytes;
    }

    /// Changes the size. A reduction is kept for reuse until [#trim].
    ///
    /// @throws MemoryShortage if the memory is not available
    public void add(long more) {
      if (!tryAdd(more)) {
        throw new MemoryShortage(!isEssential && bytes + more > Math.max(capacity, overflowBytes));
      }
    }

    /// Like [#add], but returns false and changes nothing if the memory is not available.
    public boolean tryAdd(long more) {
      long total = bytes + more;
      if (total > Math.max(FREE_BYTES, counted)
          && capacity != Long.MAX_VALUE
          && !count(total + FREE_BYTES / 2)) {
        return false;
      }
      bytes = total;
      return true;
    }

    /// Changes the size to a total, and trims the reservation.
    public boolean tryResize(long total) {
      boolean isResized = tryAdd(total - bytes);
      trim();
      return isResized;
    }

    /// Returns what is no longer needed to the pool.
    public void trim() {
      if (counted > bytes) {
        count(bytes <= FREE_BYTES ? 0 : bytes);
      }
    }

    private boolean count(long total) {
      @Nullable Waiter next = null;
      lock.lock();
      try {
        boolean overflows = equals(overflowing);
        long others = shared - (overflows ? 0 : counted);
        boolean fitsOverflow = isEssential || total <= overflowBytes + FREE_BYTES / 2;
        // Growing work keeps the overflow, because it may need it again.
        if (others + total <= capacity && !(overflows && total > counted && fitsOverflow)) {
          shared = others + total;
          if (overflows) {
            next = waiters.poll();
            overflowing = next == null ? null : next.reservation.granted();
          }
        } else if ((overflows || overflowing == null) && fitsOverflow) {
          shared = others;
          overflowing = this;
        } else {
          return false;
        }
        counted = total;
      } finally {
        lock.unlock();
      }
      if (next != null) {
        next.onTurn.run();
      }
      return true;
    }

    private Reservation granted() {
      counted = FREE_BYTES + 1;
      return this;
    }

    /// Empties the reservation, and queues it for the overflow. It must not be used until `onTurn`
    /// runs or [#cancelWait] succeeds.
    ///
    /// @param onTurn runs on any thread, and must not block
    public void awaitOverflow(Runnable onTurn) {
      close();
      lock.lock();
      try {
        if (overflowing != null) {
          if (isEssential) {
            waiters.addFirst(new Waiter(this, onTurn));
          } else {
            waiters.addLast(new Waiter(this, onTurn));
          }
          return;
        }
        overflowing = granted();
      } finally {
        lock.unlock();
      }
      onTurn.run();
    }

    /// Returns whether the reservation was still waiting. Thread-safe.
    public boolean cancelWait() {
      lock.lock();
      try {
        return waiters.removeIf(each -> equals(each.reservation));
      } finally {
        lock.unlock();
      }
    }

    /// Empties the reservation, which may be used again.
    @Override
    public void close() {
      bytes = 0;
      trim();
    }
  }
}
