package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.cluster.OwnTables.attribute;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.OwnTables;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Clients of all endpoints operate concurrently on shared keys and record their histories.
public final class RegisterWorkload implements Workload {
  public static final int CLIENTS = 18;

  private static final int KEYS = 24;

  /// The number of partition keys (`all-0` and so on). Enough to cover every partition of a table
  /// with three or four.
  private static final int OWNERS = 6;

  private final Traffic traffic;
  private final String table;
  private final ClientThreads clients;
  private final AtomicLong logicalClock = new AtomicLong();
  private final AtomicLong keyNumbers = new AtomicLong();
  private final AtomicReferenceArray<SharedKey> live = new AtomicReferenceArray<>(KEYS);
  private final Queue<SharedKey> all = new ConcurrentLinkedQueue<>();

  public RegisterWorkload(Traffic traffic, String table) {
    this.traffic = traffic;
    this.table = table;
    this.clients = new ClientThreads(traffic.pause());
  }

  @Override
  public void prepare(OwnTables tables) throws ClientException, InterruptedException {
    tables.create(table);
  }

  @Override
  public void start() {
    for (int i = 0; i < CLIENTS; i++) {
      Random random = traffic.random(i);
      RegisterClient client =
          new RegisterClient(table, new Session(traffic, i), random, logicalClock);
      clients.repeat(
          "client-" + i,
          () -> {
            SharedKey key = acquire(random.nextInt(KEYS));
            client.operate(key);
            key.release();
          });
    }
  }

  /// Returns a key for the next operation. A key whose history is full is replaced by a new one.
  private SharedKey acquire(int index) {
    while (true) {
      @Nullable SharedKey key = live.get(index);
      if (key != null && key.acquire()) {
        return key;
      }
      SharedKey fresh =
          new SharedKey("all-" + index % OWNERS, "key-" + keyNumbers.incrementAndGet());
      if (live.compareAndSet(index, key, fresh)) {
        all.add(fresh);
      }
    }
  }

  @Override
  public ClientThreads clients() {
    return clients;
  }

  @Override
  public String verify() throws InterruptedException {
    Map<String, String> values = new HashMap<>();
    for (AttributeValue item : new Session(traffic, 0).scan(table)) {
      values.put(OwnTables.id(item), attribute(item, "v"));
    }
    all.forEach(key -> key.verify(values.getOrDefault(key.toString(), "")));
    return "the histories of "
        + all.size()
        + " items are linearizable, and end with the stored values";
  }
}
