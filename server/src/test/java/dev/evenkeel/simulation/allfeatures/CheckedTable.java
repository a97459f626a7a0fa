package dev.evenkeel.simulation.allfeatures;

import static dev.evenkeel.simulation.control.Calls.MILLI;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.RegionClock;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.guarantees.Write;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.Site;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// A table in one cluster, and a client that uses it and tells the checker what happens.
final class CheckedTable {

  /// All regions write these keys. Each also has as many of its own, where a loss is more evident.
  private static final int KEYS = 5;

  private static final long YEAR_SECONDS = 365 * 86_400;

  /// An item and its entry in the local index may have 400 KB together.
  private static final String LARGE_ATTRIBUTE = ",'large':{'S':'" + "x".repeat(200_000) + "'}";

  final String name;
  final ReplicaView view;
  final long since;

  /// When the operator began to remove the table.
  long until = Long.MAX_VALUE;

  /// A time from which the table has had auto scaling.
  long scaledSince = Long.MAX_VALUE;

  private final Cluster cluster;
  private final Deployment all;
  private final Calls calls;

  /// Items that are written once, and perhaps deleted much later.
  private final Deque<String> lasting = new ArrayDeque<>();

  /// Values are numbered. A stream that was put back has lower ones, from an earlier client.
  private final int firstValue;

  private boolean isRunning;
  private boolean isIdle = true;
  private boolean hasLargeItemsDue;
  private int transactions;

  CheckedTable(Cluster cluster, String name, ReplicaView view) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
    this.name = name;
    this.view = view;
    this.since = all.now();
    this.firstValue = all.names;
  }

  /// Creates a table with both kinds of index, a stream and TTL.
  static void create(Calls calls, String name) {
    String key = "{'AttributeName':'%s','KeyType':'%s'}";
    String index = "[{'IndexName':'%s','Projection':{'ProjectionType':'ALL'},'KeySchema':[%s]}]";
    String hash = key.formatted("p", "HASH") + ",";
    calls.okOr(
        "ResourceInUseException",
        "CreateTable",
        """
        {'TableName':'%s','BillingMode':'PAY_PER_REQUEST','KeySchema':[%s],
         'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
           {'AttributeName':'s','AttributeType':'S'},{'AttributeName':'v','AttributeType':'S'}],
         'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'},
         'LocalSecondaryIndexes':%s,'GlobalSecondaryIndexes':%s}
        """
            .formatted(
                name,
                hash + key.formatted("s", "RANGE"),
                index.formatted("local", hash + key.formatted("v", "RANGE")),
                index.formatted("byValue", key.formatted("v", "HASH"))));
    calls.awaitActive(name);
    calls.until(
        "UpdateTimeToLive",
        "{'TableName':'%s','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}}"
            .formatted(name),
        response -> response.isOk() || response.body().contains("already enabled"));
  }

  boolean hasRecovery() {
    return !name.equals(Cluster.PLAIN);
  }

  void enableRecovery() {
    if (hasRecovery()) {
      calls.ok(
          "UpdateContinuousBackups",
          "{'TableName':'%s','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}"
              .formatted(name));
    }
  }

  void retire() {
    until = Math.min(until, all.now());
  }

  void resume() {
    isRunning = true;
    if (isIdle) {
      isIdle = false;
      act();
    }
  }

  /// Stops the client, and waits for its last response.
  void pause() {
    isRunning = false;
    calls.await("the client's last request ends", () -> isIdle);
  }

  /// Makes the client's next request a large one. A scan still fits in one page.
  void writeLargeItems() {
    hasLargeItemsDue = true;
  }

  private void next() {
    all.simulator.after(all.random.nextLong(200 * MILLI), "client", this::act);
  }

  private void act() {
    isIdle = !isRunning;
    if (isIdle) {
      return;
    }
    if (hasLargeItemsDue) {
      hasLargeItemsDue = false;
      transact(
          put("shared0", YEAR_SECONDS, LARGE_ATTRIBUTE),
          put("shared1", YEAR_SECONDS, LARGE_ATTRIBUTE));
      return;
    }
    if (!hasRecovery() && all.random.nextInt(20) > 0) {
      next();
      return;
    }
    String prefix = all.random.nextBoolean() ? "shared" : cluster.name();
    int number = all.random.nextInt(KEYS);
    String key = prefix + number;
    switch (all.random.nextInt(16)) {
      case 0, 1, 2 -> send("PutItem", put(key, YEAR_SECONDS));
      case 3, 4 -> send("PutItem", put(key, all.random.nextInt(-2, 2)));
      case 5 -> send("DeleteItem", delete(key));
      case 6, 7 -> transact(put(key, YEAR_SECONDS), putOrDelete(prefix + (number + 1) % KEYS));
      case 8 -> changeLastingItem();
      case 9 -> search(key);
      default -> read(key);
    }
  }

  /// A write, and its part of a request.
  private record Change(String action, Write write, String body) {}

  private Change put(String key, long lifeSeconds) {
    return put(key, lifeSeconds, "");
  }

  /// @param more further attributes, each preceded by a comma
  private Change put(String key, long lifeSeconds, String more) {
    String value = all.unique(cluster.name());
    long expires = cluster.seconds() + lifeSeconds;
    Write write = view.write(key, value, all.now());
    write.expireAt(expires * 1_000_000);
    return new Change(
        "Put",
        write,
        "{'TableName':'%s','Item':{%s,'v':{'S':'%s'},'ttl':{'N':'%d'},%s}}"
            .formatted(name, key(key), value, expires, CheckedVectors.attribute(value) + more));
  }

  private Change delete(String key) {
    return new Change(
        "Delete",
        view.write(key, null, all.now()),
        "{'TableName':'%s','Key':{%s}}".formatted(name, key(key)));
  }

  private static String key(String key) {
    return "'p':{'S':'%s'},'s':{'S':'s'}".formatted(key);
  }

  private void changeLastingItem() {
    if (lasting.size() > all.random.nextInt(3 * KEYS)) {
      send("DeleteItem", delete(lasting.removeFirst()));
    } else {
      lasting.add(all.unique("lasting"));
      send("PutItem", put(lasting.getLast(), YEAR_SECONDS));
    }
  }

  private Change putOrDelete(String key) {
    return all.random.nextInt(3) == 0 ? delete(key) : put(key, YEAR_SECONDS);
  }

  private void transact(Change first, Change second) {
    send(
        "TransactWriteItems",
        "{'TransactItems':[{'Put':%s},{'%s':%s}]}"
            .formatted(first.body, second.action, second.body),
        Write.transaction(first.write, second.write));
  }

  private void send(String operation, Change change) {
    send(operation, change.body, List.of(change.write));
  }

  private void send(String operation, String body, List<Write> writes) {
    calls.send(
        calls.anyProcess(),
        operation,
        body,
        response -> {
          if (response.isOk()) {
            writes.forEach(each -> each.acknowledge(all.now()));
            transactions += writes.size() > 1 ? 1 : 0;
          } else if (response.isUnknown()) {
            writes.forEach(each -> each.abandon(all.now()));
          } else {
            writes.forEach(Write::reject);
          }
          next();
        });
  }

  private void read(String key) {
    long start = all.now();
    calls.send(
        calls.anyProcess(),
        "GetItem",
        "{'TableName':'%s','Key':{%s},'ConsistentRead':true}".formatted(name, key(key)),
        response -> {
          if (response.isOk()) {
            view.checkRead(key, response.string("v"), all.since(start));
          }
          next();
        });
  }

  /// The index may lag, but each result must be something that a client wrote, with its own score.
  private void search(String near) {
    calls.send(
        calls.anyProcess(),
        "SearchVectors",
        CheckedVectors.request(name, near, KEYS),
        response -> {
          if (response.isOk()) {
            Map<String, String> items = CheckedVectors.items(response);
            view.checkWritten(items);
            CheckedVectors.check(response, near, KEYS, items);
          }
          next();
        });
  }

  /// Waits for a write, which shows that the table is in use again.
  void awaitTransaction() {
    int before = transactions;
    calls.await(view + " accepts a transaction", () -> transactions > before);
  }

  void checkItems() {
    long start = all.now();
    view.checkScan(cluster.items(name), all.since(start));
  }

  void awaitSettled() {
    calls.until(
        "DescribeTable",
        Calls.named(name),
        table -> table.isOk() && !table.body().contains("ING\""));
  }

  /// Checks the indexes and the stream. All clients must be paused.
  void checkDerivedData() {
    awaitSettled();
    for (String index :
        new TreeSet<>(Calls.members(calls.ok("DescribeTable", Calls.named(name)), "IndexName"))) {
      if (index.equals(CheckedVectors.INDEX)) {
        checkVectorIndex();
        continue;
      }
      String scan = "{'TableName':'%s','IndexName':'%s'}".formatted(name, index);
      all.eventually(() ->
          Guarantee.DERIVED.require(
              Site.items(calls.ok("Scan", scan)).equals(cluster.items(name)),
              "index",
              index,
              "differs from",
              view));
    }
    List<Map.Entry<String, String>> puts = new ArrayList<>();
    String arn = Calls.member(calls.ok("DescribeTable", Calls.named(name)), "LatestStreamArn");
    for (ClientResponse page : calls.readStream(arn)) {
      for (Map<String, AttributeValue> record : Responses.objects(page.json().get("Records"))) {
        Map<String, AttributeValue> item =
            Responses.members(Responses.members(record.get("dynamodb")).get("NewImage"));
        if (isOwnValue(text(item, "v"))) {
          puts.add(Map.entry(text(item, "p"), text(item, "v")));
        }
      }
    }
    view.checkStream(puts, retained(since));
  }

  /// Repeats the search, so that several replicas serve it.
  private void checkVectorIndex() {
    for (int count : List.of(1, KEYS, 100, 100, 100)) {
      String near = "query" + count;
      all.eventually(() ->
          CheckedVectors.check(
              calls.ok("SearchVectors", CheckedVectors.request(name, near, count)),
              near,
              count,
              cluster.items(name)));
    }
  }

  /// Whether a value was written after this client had started.
  boolean isOwnValue(String value) {
    return !value.isEmpty() && Long.parseLong(value.replaceAll("\\D", "")) > firstValue;
  }

  /// Returns the part of the time since `from` whose records the stream still has.
  Period retained(long from) {
    // The last readings of restarting nodes keep the cluster's clock in the previous day for a
    // moment.
    return all.since(Math.max(from, all.dayBegan + 5 * RegionClock.TOLERANCE));
  }

  static String text(Map<String, AttributeValue> item, String attribute) {
    return Responses.text(Responses.members(item.get(attribute)).get("S"));
  }
}
