package dev.evenkeel.platform.task;

import dev.evenkeel.platform.environment.Tasks;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.ToLongFunction;

/// Fetches a sequence of values ahead of their use, within a memory bound. Not thread-safe.
///
/// @param <K> describes a value
public final class Prefetch<K, V> implements AutoCloseable {
  private static final int FETCHES_MAX = 16;
  private static final long BYTES_MAX = 8L << 20;

  private final Tasks tasks;
  private final Iterator<K> remaining;
  private final ToLongFunction<K> sizes;
  private final Fetcher<K, V> fetcher;
  private final Deque<Fetch<V>> started = new ArrayDeque<>();
  private long bytes;

  /// Fetches one value. Blocks, and is called on several threads at once.
  public interface Fetcher<K, V> {
    V fetch(K key) throws IOException;
  }

  private record Fetch<V>(long bytes, CompletableFuture<V> value) {}

  /// @param sizes estimates the memory that a value needs
  public Prefetch(Tasks tasks, List<K> keys, ToLongFunction<K> sizes, Fetcher<K, V> fetcher) {
    this.tasks = tasks;
    this.remaining = keys.iterator();
    this.sizes = sizes;
    this.fetcher = fetcher;
  }

  /// Returns the value of the next key. Blocks.
  ///
  /// @throws IOException if fetching that value failed
  public V next() throws IOException {
    while (remaining.hasNext() && started.size() < FETCHES_MAX && bytes < BYTES_MAX) {
      start(remaining.next());
    }
    Fetch<V> first = started.removeFirst();
    bytes -= first.bytes;
    try {
      return first.value.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw e;
    }
  }

  private void start(K key) {
    Fetch<V> fetch = new Fetch<>(sizes.applyAsLong(key), new CompletableFuture<>());
    started.add(fetch);
    bytes += fetch.bytes;
    tasks.fork(
        "prefetch",
        () -> {
          try {
            fetch.value.complete(fetcher.fetch(key));
          } catch (IOException | RuntimeException e) {
            fetch.value.completeExceptionally(e);
          }
        });
  }

  /// Waits for the fetches in progress, and discards their values.
  @Override
  public void close() {
    started.forEach(fetch -> fetch.value.handle((_, _) -> true).join());
  }
}
