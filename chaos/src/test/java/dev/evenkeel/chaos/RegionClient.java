package dev.evenkeel.chaos;

import dev.evenkeel.simulation.invariant.Operation;
import java.time.Duration;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// A client of one node. It sends conditional and unconditional writes and both kinds of reads, one
/// at a time and without retries.
final class RegionClient implements Runnable {
  private static final Duration RECONNECT_DELAY = Duration.ofMillis(50);

  private final RegionLoad load;
  private final Session session;
  private final Random random;
  private final long number;
  private long values;

  /// @param session the session with this client's node
  RegionClient(RegionLoad load, Session session, long seed) {
    this.load = load;
    this.session = session;
    this.random = new Random(seed);
    this.number = seed;
  }

  @Override
  public void run() {
    try (session) {
      while (load.awaitTurn()) {
        if (session.isOpen()) {
          operate(load.key(random.nextInt()));
        } else {
          Await.sleep(RECONNECT_DELAY);
        }
      }
    }
  }

  private void operate(SharedKey key) {
    load.counts().operations.incrementAndGet();
    switch (random.nextInt(10)) {
      case 0, 1, 2, 3 -> write(key, key.lastSeen());
      case 4 -> write(key, null);
      case 5, 6, 7 -> read(key);
      default -> readEventually(key);
    }
  }

  /// @param expected the value that the condition requires, or null for an unconditional write
  private void write(SharedKey key, @Nullable String expected) {
    String value = number + "-" + values++;
    Operation.Step step = state -> expected == null || state.equals(expected) ? value : null;
    String text = "put " + value + (expected == null ? "" : " if '" + expected + "'");
    Operation operation = key.beginWrite(text, load.now(), value, step);
    long sentAt = System.nanoTime();
    Response response = session.call("PutItem", put(key, value, expected));
    if (response == null) {
      load.counts().broken.incrementAndGet();
      unknown(key, operation);
    } else if (response.isSuccess()) {
      key.end(operation, load.now(), step);
      key.recordSeen(value);
      load.counts().recordWrite(key.owner());
      load.counts().recordLatency(sentAt);
    } else if (response.isConditionFailed()) {
      key.end(operation, load.now(), state -> state.equals(expected) ? null : state);
      key.rejected(value);
      load.counts().conditionsFailed.incrementAndGet();
      load.counts().recordLatency(sentAt);
    } else {
      response.assertRetryable();
      load.counts().recordError(sentAt);
      unknown(key, operation);
    }
  }

  private void unknown(SharedKey key, Operation operation) {
    key.unknown(operation);
    load.counts().unknown.incrementAndGet();
  }

  private static String put(SharedKey key, String value, @Nullable String expected) {
    String start =
        "{\"TableName\":\"chaos\",\"Item\":" + Table.item(key.owner(), key.name(), value);
    if (expected == null) {
      return start + "}";
    }
    return expected.isEmpty()
        ? start + ",\"ConditionExpression\":\"attribute_not_exists(v)\"}"
        : start
            + ",\"ConditionExpression\":\"v = :e\",\"ExpressionAttributeValues\":{\":e\":{\"S\":\""
            + expected
            + "\"}}}";
  }

  private void read(SharedKey key) {
    Operation operation = key.begin("read", load.now(), state -> state);
    String value = get(key, true);
    if (value == null) {
      key.forget(operation);
    } else {
      key.end(operation, load.now(), state -> state.equals(value) ? state : null);
      key.recordSeen(value);
      load.counts().reads.incrementAndGet();
    }
  }

  private void readEventually(SharedKey key) {
    String value = get(key, false);
    if (value != null) {
      key.recordEventualRead(value);
      load.counts().eventualReads.incrementAndGet();
    }
  }

  /// Returns the item's value, an empty string if it does not exist, or null if the read failed.
  private @Nullable String get(SharedKey key, boolean consistent) {
    long sentAt = System.nanoTime();
    Response response =
        session.call(
            "GetItem",
            "{\"TableName\":\"chaos\",\"ConsistentRead\":"
                + consistent
                + ",\"Key\":"
                + Table.key(key.owner(), key.name())
                + "}");
    if (response == null) {
      load.counts().broken.incrementAndGet();
      return null;
    }
    if (!response.isSuccess()) {
      response.assertRetryable();
      load.counts().recordError(sentAt);
      return null;
    }
    load.counts().recordLatency(sentAt);
    Object value = Json.at(response.json(), "Item", "v", "S");
    return value == null ? "" : (String) value;
  }
}
