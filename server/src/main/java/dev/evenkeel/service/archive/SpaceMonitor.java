package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.StoreFullException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An object store that remembers whether it is full.
public final class SpaceMonitor implements ObjectStore {
  /// Rejected writes are retried within this time, unless they are no longer needed.
  private static final Duration MEMORY = Duration.ofMinutes(1);

  private final ObjectStore objects;
  private final Clock clock;
  private volatile @Nullable Rejection rejection;

  /// @param at on the monotonic clock
  private record Rejection(int bytes, long at, String reason) {}

  public SpaceMonitor(ObjectStore objects, Clock clock) {
    this.objects = objects;
    this.clock = clock;
  }

  /// Returns why an object was recently rejected for lack of space, or an empty string.
  public String fullReason() {
    @Nullable Rejection last = rejection;
    return last != null && clock.monotonicNanos() - last.at < MEMORY.toNanos() ? last.reason : "";
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    try {
      objects.put(name, content);
    } catch (StoreFullException e) {
      rejection =
          new Rejection(content.length, clock.monotonicNanos(), String.valueOf(e.getMessage()));
      throw e;
    }
    @Nullable Rejection last = rejection;
    if (last != null && content.length >= last.bytes) {
      rejection = null;
    }
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    return objects.get(name);
  }

  @Override
  public List<String> list(String prefix, String after) throws IOException {
    return objects.list(prefix, after);
  }

  @Override
  public void delete(List<String> names) throws IOException {
    objects.delete(names);
  }

  @Override
  public void deleteAll(String prefix) throws IOException {
    objects.deleteAll(prefix);
  }
}
