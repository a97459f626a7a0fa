package dev.evenkeel.platform.memory;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A part of the heap for work that waits for outside services. Thread-safe, and never blocks.
///
/// A service that hangs keeps its memory until a timeout. In a [MemoryPool], it would delay all
/// other work. Here each [Account] therefore has a part that no other can take:
///
/// ```
/// ┌───────────────────────────────┬───────────────────────────────┐   ┌─────────┐ ┌─────────┐
/// │ equal parts of the accounts   │ common: first come, first     │   │ healthy │ │ failing │
/// │                               │ served                        │   │ excess  │ │ excess  │
/// └───────────────────────────────┴───────────────────────────────┘   └─────────┘ └─────────┘
/// ```
///
/// Work that cannot be made smaller may be larger than its part. One such piece at a time is let
/// through as an *excess*. Failing accounts queue for an excess of their own.
public final class FairPool implements MemoryUse {
  private final long capacity;
  private final ReentrantLock lock = new ReentrantLock();

  // Guarded by `lock`, as is the state of the accounts and requests.
  private int accounts;
  private final Set<Account> holding = new LinkedHashSet<>();
  private final Set<Request> waiting = new LinkedHashSet<>();
  private @Nullable Request healthyExcess;
  private @Nullable Request failingExcess;

  public FairPool(long capacity) {
    this.capacity = capacity;
  }

  public Account open() {
    change(() -> accounts++);
    return new Account();
  }

  @Override
  public long capacity() {
    return capacity;
  }

  @Override
  public long reservedBytes() {
    lock.lock();
    try {
      return holding.stream().mapToLong(each -> each.bytes).sum()
          + (healthyExcess == null ? 0 : healthyExcess.bytes)
          + (failingExcess == null ? 0 : failingExcess.bytes);
    } finally {
      lock.unlock();
    }
  }

  /// The memory of one user of an outside service.
  public final class Account implements AutoCloseable {
    private long bytes;
    private int waiters;
    private volatile boolean isFailing;

    private Account() {}

    /// Takes memory if it is available now, but not ahead of the account's waiting requests.
    public boolean tryTake(long amount) {
      lock.lock();
      try {
        boolean fits = waiters == 0 && hasRoomFor(amount);
        if (fits) {
          add(amount);
        }
        return fits;
      } finally {
        lock.unlock();
      }
    }

    /// Takes memory even beyond the limit, for a small object that already exists.
    public void take(long amount) {
      change(() -> add(amount));
    }

    /// Returns memory from [#tryTake] or [#take].
    public void release(long amount) {
      if (amount > 0) {
        change(() -> add(-amount));
      }
    }

    /// Queues a request for memory of any size. Close it when the memory is no longer needed.
    ///
    /// @param onGranted runs on any thread, and must not block
    public Request request(long amount, Runnable onGranted) {
      Request request = new Request(this, amount, onGranted);
      change(() -> {
        waiting.add(request);
        waiters++;
      });
      return request;
    }

    /// Records whether the last call to the outside service has failed.
    public void setFailing(boolean failing) {
      if (isFailing != failing) {
        change(() -> isFailing = failing);
      }
    }

    private boolean hasRoomFor(long amount) {
      long part = capacity / 2 / Math.max(1, accounts);
      long beyond = amount - Math.max(0, part - bytes);
      return beyond <= 0
          || beyond + holding.stream().mapToLong(each -> Math.max(0, each.bytes - part)).sum()
              <= capacity / 2;
    }

    private void add(long amount) {
      bytes += amount;
      if (bytes == 0) {
        holding.remove(this);
      } else {
        holding.add(this);
      }
    }

    /// Gives up the account's part. Call it once.
    @Override
    public void close() {
      change(() -> accounts--);
    }
  }

  /// Memory that is awaited, and then held.
  public final class Request implements AutoCloseable {
    private final Account account;
    private final long bytes;
    private final Runnable onGranted;

    private Request(Account account, long bytes, Runnable onGranted) {
      this.account = account;
      this.bytes = bytes;
      this.onGranted = onGranted;
    }

    private boolean tryGrant() {
      if (account.hasRoomFor(bytes)) {
        account.add(bytes);
      } else if (account.isFailing && failingExcess == null) {
        failingExcess = this;
      } else if (!account.isFailing && healthyExcess == null) {
        healthyExcess = this;
      } else {
        return false;
      }
      return true;
    }

    /// Stops waiting, or releases the memory. Call it once.
    @Override
    public void close() {
      change(() -> {
        if (waiting.remove(this)) {
          account.waiters--;
        } else if (equals(healthyExcess)) {
          healthyExcess = null;
        } else if (equals(failingExcess)) {
          failingExcess = null;
        } else {
          account.add(-bytes);
        }
      });
    }
  }

  /// Changes the state, and then grants the requests that fit, in each account's order.
  private void change(Runnable change) {
    List<Request> granted = new ArrayList<>();
    lock.lock();
    try {
      change.run();
      Set<Account> blocked = new HashSet<>();
      for (Iterator<Request> all = waiting.iterator(); all.hasNext(); ) {
        Request request = all.next();
        if (!blocked.contains(request.account) && request.tryGrant()) {
          all.remove();
          request.account.waiters--;
          granted.add(request);
        } else {
          blocked.add(request.account);
        }
      }
    } finally {
      lock.unlock();
    }
    granted.forEach(request -> request.onGranted.run());
  }
}
