package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.RawJson;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;

/// Reads a table with strong consistency, within a budget of read capacity units. Thread-safe.
final class ItemReader {
  /// The most keys that [#get] accepts.
  static final int KEYS_MAX = 100;

  /// The position of a segment that has been read to its end.
  static final AttributeValue END = new AttributeValue.S("end");

  /// The position of a segment before its first page.
  static final AttributeValue START = new AttributeValue.S("start");

  private static final int UNIT_BYTES = 4_096;
  private static final int PAGE_GROWTH_MAX = 4;
  private static final int PAGE_ITEMS_MAX = 10_000;

  private final RemoteTable table;
  private final List<String> keyNames;
  private final double unitsPerSecond;

  /// The value of [System#nanoTime] at which the budget has paid for all reads so far.
  private final AtomicLong paidNanos = new AtomicLong(System.nanoTime());

  interface PageHandler {
    /// @param next the position after the page
    void accept(List<RawJson> items, AttributeValue next) throws IOException, InterruptedException;
  }

  /// @param unitsPerSecond infinite for no limit
  ItemReader(RemoteTable table, List<String> keyNames, double unitsPerSecond) {
    this.table = table;
    this.keyNames = keyNames;
    this.unitsPerSecond = unitsPerSecond;
  }

  AttributeValue.M keyOf(AttributeValue.M item) {
    Map<String, AttributeValue> key = new LinkedHashMap<>();
    keyNames.forEach(name -> key.put(name, Objects.requireNonNull(item.values().get(name))));
    return AttributeValue.M.of(key);
  }

  /// Reads one segment from a position to its end.
  void scan(int segment, int segments, AttributeValue from, PageHandler handler)
      throws IOException, InterruptedException {
    Map<String, AttributeValue> request =
        new HashMap<>(
            object("TableName", table.name(), "Segment", segment, "TotalSegments", segments)
                .values());
    request.put("ConsistentRead", new AttributeValue.Bool(true));
    long limit = Double.isInfinite(unitsPerSecond) ? PAGE_ITEMS_MAX : 1;
    AttributeValue position = from;
    while (!position.equals(END)) {
      if (!position.equals(START)) {
        request.put("ExclusiveStartKey", position);
      }
      request.put("Limit", AttributeValue.N.of(limit));
      Response page = read("Scan", request);
      List<RawJson> items = RawJson.require(page.members, "Items").elements();
      position =
          Objects.requireNonNullElse(RawJson.optional(page.members, "LastEvaluatedKey"), END);
      handler.accept(items, position);
      // One page of every segment must not cost much more than the budget of one second.
      double affordable = limit * unitsPerSecond / segments / Math.max(1, page.units);
      limit = Math.clamp((long) affordable, 1, Math.min(limit * PAGE_GROWTH_MAX, PAGE_ITEMS_MAX));
    }
  }

  static List<List<AttributeValue.M>> batches(List<AttributeValue.M> keys, int size) {
    return keys.stream().gather(Gatherers.windowFixed(size)).toList();
  }

  /// Returns the items that exist, by key.
  Map<AttributeValue.M, RawJson> get(List<AttributeValue.M> keys)
      throws IOException, InterruptedException {
    Map<AttributeValue.M, RawJson> found = new HashMap<>();
    List<AttributeValue.M> json = keys.stream().map(DynamoJson::ofItem).toList();
    AttributeValue remaining = object(table.name(), object("Keys", json, "ConsistentRead", true));
    for (int retries = 0; ; retries++) {
      Response response = read("BatchGetItem", Map.of("RequestItems", remaining));
      RawJson items = RawJson.require(response.members, "Responses").members().get(table.name());
      for (RawJson item : items == null ? List.<RawJson>of() : items.elements()) {
        found.put(keyOf(item.item()), item);
        retries = 0;
      }
      Map<String, AttributeValue> unprocessed =
          Responses.members(RawJson.optional(response.members, "UnprocessedKeys"));
      if (unprocessed.isEmpty()) {
        return found;
      }
      // Not every server repeats ConsistentRead with the unprocessed keys.
      List<AttributeValue> rest =
          Responses.elements(Responses.members(unprocessed.get(table.name())).get("Keys"));
      remaining = object(table.name(), object("Keys", rest, "ConsistentRead", true));
      table.endpoint().pause(retries, table + " is throttling reads");
    }
  }

  private record Response(Map<String, RawJson> members, double units) {}

  private Response read(String operation, Map<String, AttributeValue> parameters)
      throws IOException, InterruptedException {
    for (long debt = debtNanos(); debt > 0; debt = debtNanos()) {
      Thread.sleep(Duration.ofNanos(debt));
    }
    Map<String, AttributeValue> request = new HashMap<>(parameters);
    request.put("ReturnConsumedCapacity", new AttributeValue.S("TOTAL"));
    long startNanos = System.nanoTime();
    RawJson body = table.endpoint().send(operation, JsonText.bytes(AttributeValue.M.of(request)));
    Map<String, RawJson> members = body.members();
    AttributeValue consumed = RawJson.optional(members, "ConsumedCapacity");
    if (consumed instanceof AttributeValue.L(var tables) && !tables.isEmpty()) {
      consumed = tables.getFirst();
    }
    double units =
        Responses.members(consumed).get("CapacityUnits") instanceof AttributeValue.N(var reported)
            ? reported.doubleValue()
            : Math.ceilDiv(body.length(), UNIT_BYTES);
    long costNanos = (long) (units / unitsPerSecond * 1e9);
    paidNanos.updateAndGet(paid -> (paid - startNanos > 0 ? paid : startNanos) + costNanos);
    return new Response(members, units);
  }

  private long debtNanos() {
    return paidNanos.get() - System.nanoTime();
  }
}
