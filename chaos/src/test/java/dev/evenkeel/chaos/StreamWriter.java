package dev.evenkeel.chaos;

import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/// The only writer of one partition key's items. Each of its puts, updates and deletes changes the
/// item if it is applied.
final class StreamWriter implements Runnable {
  private static final int KEYS = 4;

  /// A key is replaced by a new one after this many mutations.
  private static final int MUTATIONS_MAX = 40;

  private final StreamLoad load;
  private final Sessions sessions;
  private final Random random;
  private final String owner;
  private final Map<String, Mutations> items = new ConcurrentHashMap<>();
  private final String[] live = new String[KEYS];
  private int names;
  private int values;

  StreamWriter(StreamLoad load, Sessions sessions, long seed, int number) {
    this.load = load;
    this.sessions = sessions;
    this.random = new Random(seed * 1_000 + number);
    this.owner = "writer-" + number;
    for (int i = 0; i < KEYS; i++) {
      live[i] = fresh();
    }
  }

  private String fresh() {
    String name = "item-" + names++;
    items.put(name, new Mutations());
    return name;
  }

  String owner() {
    return owner;
  }

  /// Returns the mutations by item name.
  Map<String, Mutations> items() {
    return items;
  }

  @Override
  public void run() {
    try (sessions) {
      while (load.awaitTurn()) {
        int index = random.nextInt(KEYS);
        Mutations item = items.get(live[index]);
        if (item == null || !item.isCertain() || item.size() >= MUTATIONS_MAX) {
          live[index] = fresh();
        } else {
          mutate(live[index], item);
        }
      }
    }
  }

  private void mutate(String name, Mutations item) {
    String value = owner + "-" + values++;
    boolean exists = !item.value().isEmpty();
    switch (random.nextInt(exists ? 4 : 1)) {
      case 0 -> mutate(item, "PutItem", value, "\"Item\": " + Table.item(owner, name, value));
      case 1 ->
          mutate(
              item,
              "DeleteItem",
              "",
              "\"ConditionExpression\": \"attribute_exists(v)\", \"Key\": "
                  + Table.key(owner, name));
      default ->
          mutate(
              item,
              "UpdateItem",
              value,
              "\"UpdateExpression\": \"SET v = :v\", \"ExpressionAttributeValues\": {\":v\":"
                  + " {\"S\": \""
                  + value
                  + "\"}}, \"Key\": "
                  + Table.key(owner, name));
    }
  }

  private void mutate(Mutations item, String operation, String value, String members) {
    load.counts().operations.incrementAndGet();
    sessions.home();
    long sentAt = System.nanoTime();
    Response response =
        sessions.open().call(operation, "{\"TableName\": \"" + Table.NAME + "\", " + members + "}");
    if (response != null && response.isSuccess()) {
      item.happened(value);
      load.counts().recordWrite(owner);
      return;
    }
    item.mayHaveHappened(value);
    load.counts().unknown.incrementAndGet();
    if (response == null) {
      load.counts().broken.incrementAndGet();
    } else {
      response.assertRetryable();
      load.counts().recordError(sentAt);
      sessions.backOff();
    }
  }
}
