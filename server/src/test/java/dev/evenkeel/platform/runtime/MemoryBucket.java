package dev.evenkeel.platform.runtime;

import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// A bucket whose objects are kept in an object store, and share its faults.
public record MemoryBucket(ObjectStore objects, String root) implements Bucket {
  /// Reading an object whose key ends with this always fails.
  public static final String UNREADABLE = "unreadable";

  public static MemoryBucket in(ObjectStore objects, String name) {
    return new MemoryBucket(objects, "buckets/" + name + "/");
  }

  @Override
  public List<Entry> list(String prefix, int max) throws IOException {
    List<Entry> found = new ArrayList<>();
    for (List<String> page = objects.list(root, "");
        !page.isEmpty();
        page = objects.list(root, page.getLast())) {
      for (String name : page) {
        if (name.startsWith(root + prefix) && found.size() < max) {
          found.add(
              entry(name.substring(root.length()), Objects.requireNonNull(objects.get(name))));
        }
      }
    }
    return found;
  }

  private static Entry entry(String key, byte[] content) {
    return new Entry(key, content.length, Integer.toHexString(Arrays.hashCode(content)));
  }

  @Override
  public InputStream open(Entry object) throws IOException {
    if (object.key().endsWith(UNREADABLE)) {
      throw new IOException("the object is unreadable");
    }
    byte[] content = Objects.requireNonNull(objects.get(root + object.key()));
    if (!object.matches(entry(object.key(), content))) {
      throw object.changed();
    }
    return new ByteArrayInputStream(content);
  }

  @Override
  public String put(String key, byte[] content) throws IOException {
    objects.put(root + key, content);
    return Integer.toHexString(Arrays.hashCode(content));
  }
}
