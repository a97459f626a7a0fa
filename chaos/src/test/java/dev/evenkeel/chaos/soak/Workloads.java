package dev.evenkeel.chaos.soak;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/// The applications. The amount of live data of each is constant after a few minutes.
final class Workloads {
  private static final Duration LIFE = Duration.ofDays(1);
  private static final Duration SHORT_LIFE = Duration.ofSeconds(20);
  private static final int LASTING_ITEMS = 50;

  /// One request of an application.
  interface Step {
    void run() throws InterruptedException;
  }

  private Workloads() {}

  /// Returns one of some keys that all regions write. They change slowly, so that each has a short
  /// history.
  private static String currentKey(Random random, int count) {
    return "key-" + (firstCurrentKey() + random.nextInt(count));
  }

  private static long firstCurrentKey() {
    return History.now() / 5_000_000;
  }

  /// Uses every kind of request.
  static Step orders(CheckedTable table, Random random) {
    Deque<String> lasting = new ArrayDeque<>();
    AtomicLong oldest = new AtomicLong(firstCurrentKey());
    return () -> {
      // Leaves time for delayed writes.
      if (oldest.get() < firstCurrentKey() - 4
          && table.send(table.delete("key-" + oldest))
          && table.send(table.delete("key-" + oldest + "-line"))) {
        oldest.incrementAndGet();
      }
      String key = currentKey(random, 20);
      switch (random.nextInt(16)) {
        case 0, 1, 2 -> table.send(table.put(key, LIFE));
        case 3 -> table.send(table.put(key, Duration.ofSeconds(random.nextInt(-2, 2))));
        case 4 -> table.send(table.delete(key));
        case 5 -> table.deleteWithPartiQl(key);
        case 6 -> table.transact(table.put(key, LIFE), table.put(key + "-line", LIFE));
        case 7 -> table.transact(table.put(key, LIFE), table.delete(key + "-line"));
        case 8 -> {
          if (lasting.size() < LASTING_ITEMS) {
            lasting.add(Items.unique("lasting"));
            table.send(table.put(lasting.getLast(), null));
          } else if (table.send(table.delete(lasting.getFirst()))) {
            lasting.removeFirst();
          }
        }
        case 9 -> table.search(key);
        default -> table.read(key);
      }
    };
  }

  /// Appends messages to one partition key, and reads and deletes its first ones.
  static Step queue(CheckedTable table, Random random) {
    AtomicLong last = new AtomicLong(1_000_000_000);
    return () -> {
      if (random.nextInt(4) > 0) {
        table.send(table.put("queue/" + last.incrementAndGet(), null));
      } else {
        for (String key : table.head("queue", "queue/" + last.get())) {
          table.send(table.delete(key));
        }
      }
    };
  }

  /// Creates sessions that only TTL deletes, and reads recent ones.
  static Step sessions(CheckedTable table, Random random) {
    AtomicLong last = new AtomicLong();
    return () -> {
      table.send(table.put("session-" + last.incrementAndGet(), SHORT_LIFE));
      table.read("session-" + (last.get() - random.nextInt(100)));
    };
  }

  /// Replaces and reads a few items.
  static Step documents(CheckedTable table, Random random) {
    return () -> {
      table.send(table.put(currentKey(random, 5), SHORT_LIFE));
      table.read(currentKey(random, 5));
    };
  }
}
