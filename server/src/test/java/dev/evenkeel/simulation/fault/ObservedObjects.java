package dev.evenkeel.simulation.fault;

import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.StoreFullException;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.Simulator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An object store that counts requests, and can be unreachable or full.
public final class ObservedObjects implements ObjectStore {
  public MemoryObjectStore objects = new MemoryObjectStore();

  /// If set, receives every put but no deletion, like a replica of an S3 bucket.
  public @Nullable MemoryObjectStore replica;

  public boolean isUnreachable;
  public boolean isFull;

  /// Puts fail if their name contains this.
  public @Nullable String rejected;

  /// Requests throw an unchecked exception on the threads whose name matches this pattern.
  public @Nullable String buggyThreads;

  /// Runs before each request, and may block.
  public Runnable onRequest = () -> {};

  /// Receives each name or directory before it is deleted, and may block.
  public Consumer<String> beforeDeletion = _ -> {};

  public long puts;
  public long gets;
  public long lists;

  private MemoryObjectStore request() throws IOException {
    onRequest.run();
    if (buggyThreads != null && Thread.currentThread().getName().matches(buggyThreads)) {
      throw new IllegalStateException("injected bug");
    }
    if (isUnreachable) {
      throw new IOException("the object store does not answer");
    }
    return objects;
  }

  /// Delays the requests of the threads whose name matches the pattern.
  public void delay(Simulator simulator, String threads, long nanos) {
    onRequest =
        () -> {
          if (Thread.currentThread().getName().matches(threads)) {
            CompletableFuture<Void> elapsed = new CompletableFuture<>();
            simulator.after(nanos, "bucket", () -> elapsed.complete(null));
            elapsed.join();
          }
        };
  }

  /// Returns the names of all objects that contain the text.
  public List<String> names(String text) {
    List<String> all = new ArrayList<>();
    for (List<String> page = objects.list("", "");
        !page.isEmpty();
        page = objects.list("", page.getLast())) {
      all.addAll(page);
    }
    return all.stream().filter(name -> name.contains(text)).toList();
  }

  /// Copies all objects to another store, like `rclone copy`.
  public void copyTo(MemoryObjectStore target) {
    names("").forEach(name -> target.put(name, Objects.requireNonNull(objects.get(name))));
  }

  /// Returns the same objects and replica, without the faults and delays.
  public ObjectStore direct() {
    ObservedObjects direct = new ObservedObjects();
    direct.objects = objects;
    direct.replica = replica;
    return direct;
  }

  /// Flips a bit in an object. Flipping it again repairs the object.
  public void flip(String name) {
    byte[] content = Objects.requireNonNull(objects.get(name)).clone();
    content[content.length - 1] ^= 1;
    objects.put(name, content);
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    puts++;
    MemoryObjectStore target = request();
    if (isFull || (rejected != null && name.contains(rejected))) {
      throw new StoreFullException("no space is left");
    }
    target.put(name, content);
    if (replica != null) {
      replica.put(name, content);
    }
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    gets++;
    return request().get(name);
  }

  @Override
  public List<String> list(String directory, String after) throws IOException {
    lists++;
    return request().list(directory, after);
  }

  @Override
  public void delete(List<String> names) throws IOException {
    names.forEach(beforeDeletion);
    request().delete(names);
  }

  @Override
  public void deleteAll(String directory) throws IOException {
    lists++;
    beforeDeletion.accept(directory);
    request().deleteAll(directory);
  }
}
