package dev.evenkeel.tools.gameday;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;

/// One client of a global table for each region. A client whose region fails continues in the next
/// one.
///
/// Each client adds items with keys of their own, so that a lost write can be counted. In between,
/// it puts and deletes a few shared items, so that regions conflict.
final class RegionTraffic implements AutoCloseable {
  private static final int SHARED_KEYS = 20;

  private final String table;
  private final List<DynamoClient> regions;
  private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
  private final Map<String, LongAdder> failures = new ConcurrentHashMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean isStopped;

  /// An item that a region has acknowledged.
  record Write(String region, String key, Instant acknowledged) {}

  RegionTraffic(String table, List<DynamoClient> regions, Scenario scenario) {
    this.table = table;
    this.regions = regions;
    Duration pause = Duration.ofSeconds(regions.size()).dividedBy(scenario.rate());
    for (int i = 0; i < regions.size(); i++) {
      int home = i;
      threads.add(
          Thread.ofVirtual()
              .name("gameday-client")
              .start(() -> run(home, new Random(scenario.seed() + home), pause)));
    }
  }

  private void run(int home, Random random, Duration pause) {
    int current = home;
    try {
      for (long count = 0; !isStopped; count++) {
        DynamoClient region = regions.get(current);
        try {
          write(region, home + "-" + count, random);
        } catch (ClientException _) {
          failures.computeIfAbsent(region.target().region(), _ -> new LongAdder()).increment();
          current = (current + 1) % regions.size();
        }
        Thread.sleep(pause);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(DynamoClient region, String unique, Random random)
      throws ClientException, InterruptedException {
    boolean isShared = random.nextBoolean();
    AttributeValue key =
        JsonText.object("S", isShared ? "shared-" + random.nextInt(SHARED_KEYS) : unique);
    if (isShared && random.nextBoolean()) {
      region.callOnce(
          "DeleteItem",
          JsonText.object("TableName", table, "Key", JsonText.object("id", key)).values());
    } else {
      region.callOnce(
          "PutItem",
          JsonText.object(
                  "TableName",
                  table,
                  "Item",
                  JsonText.object("id", key, "by", JsonText.object("S", unique)))
              .values());
    }
    if (!isShared) {
      acknowledged.add(new Write(region.target().region(), unique, Instant.now()));
    }
  }

  List<Write> acknowledged() {
    return List.copyOf(acknowledged);
  }

  long failures(String region) {
    return failures.getOrDefault(region, new LongAdder()).sum();
  }

  /// Stops the clients, and waits for their last requests.
  void stop() throws InterruptedException {
    close();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  @Override
  public void close() {
    isStopped = true;
  }
}
