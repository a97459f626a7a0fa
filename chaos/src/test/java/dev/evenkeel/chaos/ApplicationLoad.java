package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Json;
import dev.evenkeel.tools.workload.ClientThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/// A workload of [RetryingClient]s, none of whose requests may fail. One client per process writes
/// and reads items. Another repeatedly creates, backs up, restores and deletes tables with the same
/// names, and sends consecutive steps to different processes.
final class ApplicationLoad implements RegionLoad {
  private static final String ITEMS = "application";
  private static final ConfiguredTable REUSED = new ConfiguredTable("reused");
  private static final ConfiguredTable RESTORED = new ConfiguredTable("restored");
  private static final int ITEMS_PER_ROUND = 6;

  private final RegionCounts counts = new RegionCounts();
  private final ClientThreads threads;
  private final List<RetryingClient> clients = new ArrayList<>();
  private final List<RetryingClient> administrators = new ArrayList<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private int steps;

  /// @param pause how long a client waits before each operation
  ApplicationLoad(Duration pause) {
    this.threads = new ClientThreads(pause);
  }

  @Override
  public void prepare(RegionProcesses region) throws Exception {
    try (Connection connection = region.connect(0)) {
      Table.create(connection, ITEMS, "");
    }
  }

  @Override
  public void start(RegionProcesses region) {
    for (int i = 0; i < region.processes(); i++) {
      RetryingClient client = new RetryingClient(region, i);
      String owner = "application-" + i;
      clients.add(client);
      administrators.add(new RetryingClient(region, i));
      threads.repeat(owner, () -> useItems(client, owner));
    }
    threads.repeat("tables", this::useTables);
  }

  /// Writes one item alone and two in a transaction, and reads all three. Every write has new keys,
  /// so a delayed attempt cannot overwrite a later value.
  private void useItems(RetryingClient client, String prefix) {
    String value = Long.toString(counts.operations.incrementAndGet());
    String owner = prefix + "-" + value;
    client.call("PutItem", put(owner, "single", value));
    client.call(
        "TransactWriteItems",
        "{\"ClientRequestToken\": \"%s\", \"TransactItems\": [{\"Put\": %s}, {\"Put\": %s}]}"
            .formatted(owner, put(owner, "first", value), put(owner + "-other", "second", value)));
    assertThat(get(client, owner, "single")).isEqualTo(value);
    assertThat(get(client, owner, "first")).isEqualTo(value);
    assertThat(get(client, owner + "-other", "second")).isEqualTo(value);
    counts.writes.incrementAndGet();
  }

  private static String put(String owner, String name, String value) {
    return "{\"TableName\": \"%s\", \"Item\": %s}".formatted(ITEMS, Table.item(owner, name, value));
  }

  private static String get(RetryingClient client, String owner, String name) {
    String request =
        "{\"TableName\": \"%s\", \"ConsistentRead\": true, \"Key\": %s}"
            .formatted(ITEMS, Table.key(owner, name));
    return String.valueOf(Json.at(client.call("GetItem", request), "Item", "v", "S"));
  }

  /// Takes a table through its whole life. Each round uses new keys, so that an item left over from
  /// an earlier table of the same name shows.
  private void useTables() throws Exception {
    int round = rounds.get();
    steps = round;
    REUSED.create(next());
    Map<String, String> items = new TreeMap<>();
    for (int i = 0; i < ITEMS_PER_ROUND; i++) {
      String key = round + "-" + i;
      REUSED.put(next(), key, "value");
      items.put(key, "value");
    }
    REUSED.retag(next());
    if (round % 2 == 0) {
      RESTORED.restoreBackup(next(), REUSED.backUp(next()));
    } else {
      RESTORED.restoreLatest(next(), REUSED);
    }
    RESTORED.awaitActive(next());
    assertThat(RESTORED.items(next())).as("the restored items").isEqualTo(items);
    assertThat(REUSED.items(next())).isEqualTo(items);
    REUSED.assertSettings(next());
    RESTORED.delete(next());
    REUSED.delete(next());
    rounds.incrementAndGet();
  }

  private RetryingClient next() {
    return administrators.get(steps++ % administrators.size());
  }

  @Override
  public RegionCounts counts() {
    return counts;
  }

  @Override
  public void stop() throws InterruptedException {
    threads.stop();
  }

  @Override
  public void verify(RegionProcesses region) throws Exception {
    clients.addAll(administrators);
    clients.forEach(RetryingClient::close);
    try (Connection connection = region.connect(0)) {
      assertThat(Table.scan(connection, ITEMS).size()).isEqualTo(3 * counts.writes.get());
    }
    assertThat(rounds.get()).as("rounds of table operations").isGreaterThan(1);
    counts.report(
        "verdict: no request failed in %d rounds of item operations and %d of table operations;"
            + " at most %d attempts",
        counts.writes.get(),
        rounds.get(),
        clients.stream().mapToInt(RetryingClient::attemptsMax).max().orElseThrow());
  }
}
