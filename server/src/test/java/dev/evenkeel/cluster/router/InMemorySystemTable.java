package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// An in-memory system table with the same conditional write semantics as the real one.
public final class InMemorySystemTable implements SystemTable {
  private final TreeMap<String, BinaryItem> items = new TreeMap<>();
  private final ReentrantLock lock = new ReentrantLock();

  /// Runs once before the next conditional write is evaluated, to simulate another node's write.
  private @Nullable Runnable interference;

  /// Whether the next write is applied but then reported as failed.
  private boolean unknownOutcome;

  /// Schedules a competing write to run just before the next conditional write.
  public void interfere(Runnable write) {
    interference = write;
  }

  /// Makes the next write succeed but return an error, so that the writer cannot know its outcome.
  public void loseResponse() {
    unknownOutcome = true;
  }

  @Override
  public @Nullable BinaryItem get(String key) {
    lock.lock();
    try {
      return items.get(key);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public List<BinaryItem> all() {
    lock.lock();
    try {
      return new ArrayList<>(items.values());
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean putIf(BinaryItem item, @Nullable BinaryItem expected) {
    runInterference();
    lock.lock();
    try {
      if (!holds(key(item), expected)) {
        return false;
      }
      items.put(key(item), item);
      return respond();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean deleteIf(BinaryItem expected) {
    runInterference();
    lock.lock();
    try {
      if (!holds(key(expected), expected)) {
        return false;
      }
      items.remove(key(expected));
      return respond();
    } finally {
      lock.unlock();
    }
  }

  private void runInterference() {
    Runnable write = interference;
    interference = null;
    if (write != null) {
      write.run();
    }
  }

  private boolean respond() {
    if (unknownOutcome) {
      unknownOutcome = false;
      throw ApiException.internal("the answer is lost");
    }
    return true;
  }

  private boolean holds(String key, @Nullable BinaryItem expected) {
    return Objects.equals(items.get(key), expected);
  }

  private static String key(BinaryItem item) {
    if (item.get(KEY) instanceof AttributeValue.S key) {
      return key.value();
    }
    throw new IllegalArgumentException("an item of the system table needs a key");
  }
}
