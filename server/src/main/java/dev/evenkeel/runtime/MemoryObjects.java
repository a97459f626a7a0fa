package dev.evenkeel.runtime;

import dev.evenkeel.environment.ObjectStore;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// An object store for in-memory clusters. Its objects are lost when the process exits.
public final class MemoryObjects implements ObjectStore {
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
  public List<String> list(String folder, String after) {
    String from = after.compareTo(folder) > 0 ? after : folder;
    return objects.tailMap(from, false).keySet().stream()
        .takeWhile(name -> name.startsWith(folder))
        .limit(LISTED_MAX)
        .toList();
  }

  @Override
  public void delete(List<String> names) {
    names.forEach(objects::remove);
  }

  @Override
  public void deleteAll(String folder) {
    objects.tailMap(folder, true).keySet().removeIf(name -> name.startsWith(folder));
  }
}
