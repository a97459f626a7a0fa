package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.ObjectStore;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// An object store for in-memory clusters. Its objects are lost when the process exits.
public final class MemoryObjectStore implements ObjectStore {
  private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

  /// Returns the total size of all objects.
  public long bytes() {
    return objects.values().stream().mapToLong(object -> object.length).sum();
  }

  @Override
  public void put(String name, byte[] content) {
    objects.put(name, content);
  }

  @Override
  public byte @Nullable [] get(String name) {
    return objects.get(name);
  }

  @Override
  public List<String> list(String prefix, String after) {
    String from = after.compareTo(prefix) > 0 ? after : prefix;
    return objects.tailMap(from, false).keySet().stream()
        .takeWhile(name -> name.startsWith(prefix))
        .limit(LISTED_MAX)
        .toList();
  }

  @Override
  public void delete(List<String> names) {
    names.forEach(objects::remove);
  }

  @Override
  public void deleteAll(String prefix) {
    objects.tailMap(prefix, true).keySet().removeIf(name -> name.startsWith(prefix));
  }
}
