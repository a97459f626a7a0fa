package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.ApiException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A [SystemRecord] whose value is cached until the catalogue reports a change. Thread-safe.
/// Methods may block.
public final class CachedRecord<T> {
  private final SystemRecord<T> record;
  private final T absent;

  /// Orders reads and writes, so that the cached value never goes back.
  private final ReentrantLock lock = new ReentrantLock();

  private volatile @Nullable T cached;
  private volatile boolean isStale;

  /// @param absent the value while the record does not exist
  public CachedRecord(
      SystemTable items, Catalogue catalogue, String key, Codec<T> codec, T absent) {
    this.record = new SystemRecord<>(items, key, codec);
    this.absent = absent;
    catalogue.onItemChange(key::equals, () -> isStale = true);
  }

  /// Returns a recent value.
  public T cached() {
    @Nullable T known = cached;
    return isStale || known == null ? read() : known;
  }

  /// Returns the latest value.
  public T read() {
    return update(UnaryOperator.identity());
  }

  /// See [SystemRecord#update].
  public T update(UnaryOperator<T> change) {
    lock.lock();
    try {
      isStale = false;
      T next = record.update(absent, change);
      cached = next;
      return next;
    } catch (ApiException e) {
      isStale = true;
      throw e;
    } finally {
      lock.unlock();
    }
  }
}
