package dev.evenkeel.chaos.soak;

import dev.evenkeel.guarantees.ChangeLog;
import dev.evenkeel.guarantees.Deliveries;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Neighbours;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.guarantees.Write;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.simulation.vector.SearchResults;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A table in one region, and a client that tells the checker what it sends and receives.
final class CheckedTable {
  static final String VECTOR_INDEX = "nearest";

  private static final int PAYLOAD_BYTES = 200;

  final Region region;
  final String name;
  final History history;
  final ReplicaView view;
  final Deliveries deliveries = new Deliveries();
  final long since = History.now();

  private final Calls calls;
  private final int bytes;

  /// A write, and its part of a request.
  record Change(Write write, String kind, String members) {}

  CheckedTable(Region region, String name, History history) {
    this(region, name, history, PAYLOAD_BYTES);
  }

  /// @param bytes the size of each item's payload
  CheckedTable(Region region, String name, History history, int bytes) {
    this.region = region;
    this.calls = region.calls();
    this.name = name;
    this.history = history;
    this.bytes = bytes;
    this.view = history.get(() -> history.dataset.replica(name + " in " + region, History.CLOCK));
  }

  /// Creates the table with TTL.
  ///
  /// @param isFull whether it also gets indexes of each kind, a stream and point-in-time recovery
  CheckedTable create(boolean isFull) throws Exception {
    NewTable table = NewTable.of(name, Items.KEYS);
    if (isFull) {
      table.stream("NEW_AND_OLD_IMAGES")
          .local("local", "v:S", "ALL")
          .global("byValue", "v:S", "ALL");
      table.with(
          """
          'VectorIndexes':[{'IndexName':'%s','Projection':{'ProjectionType':'ALL'},'Dimensions':3,
            'VectorAttribute':{'AttributeName':'e'},'DistanceFunction':'EUCLIDEAN'}]
          """
              .formatted(VECTOR_INDEX));
    }
    calls.ok("CreateTable", table.members(), "ResourceInUseException");
    calls.awaitSettled(name);
    // The error means that an earlier attempt has enabled it.
    calls.ok(
        "UpdateTimeToLive",
        named() + ",'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}",
        "ValidationException");
    return isFull ? enableRecovery() : this;
  }

  CheckedTable enableRecovery() throws Exception {
    calls.ok(
        "UpdateContinuousBackups",
        named() + ",'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}");
    return this;
  }

  String named() {
    return Calls.named(name);
  }

  /// @param life null for an item that never expires
  Change put(String key, @Nullable Duration life) {
    String value = Items.unique(region.toString());
    long expires = life == null ? 0 : Instant.now().plus(life).getEpochSecond();
    Write write =
        history.get(() -> {
          Write added = view.write(key, value, History.now());
          if (life != null) {
            added.expireAt(expires * 1_000_000);
          }
          return added;
        });
    return new Change(write, "Put", "'Item':" + Items.item(key, value, bytes, expires));
  }

  Change delete(String key) {
    Write write = history.get(() -> view.write(key, null, History.now()));
    return new Change(write, "Delete", "'Key':{%s}".formatted(Items.key(key)));
  }

  /// Sends a write once, and returns whether it was acknowledged.
  boolean send(Change change) throws InterruptedException {
    return send(change.kind + "Item", named() + "," + change.members, List.of(change.write));
  }

  void transact(Change first, Change second) throws InterruptedException {
    send(
        "TransactWriteItems",
        Stream.of(first, second)
            .map(each -> "{'%s':{%s,%s}}".formatted(each.kind, named(), each.members))
            .collect(Collectors.joining(",", "'TransactItems':[", "]")),
        history.get(() -> Write.transaction(first.write, second.write)));
  }

  void deleteWithPartiQl(String key) throws InterruptedException {
    send(
        "ExecuteStatement",
        "'Statement':'DELETE FROM \\'%s\\' WHERE p = ? AND s = ?','Parameters':[{'S':'%s'},{'S':'%2$s'}]"
            .formatted(name, key),
        List.of(delete(key).write));
  }

  /// Writes items that never expire, in batches.
  void load(String prefix, int count) throws Exception {
    for (int first = 0; first < count; first += 25) {
      List<Change> batch =
          IntStream.range(first, first + 25).mapToObj(i -> put(prefix + i, null)).toList();
      String request =
          batch.stream()
              .map(each -> "{'PutRequest':{%s}}".formatted(each.members))
              .collect(Collectors.joining(",", "'RequestItems':{'" + name + "':[", "]}"));
      Calls.until(
          () -> calls.ok("BatchWriteItem", request).list("UnprocessedItems", name), List::isEmpty);
      history.run(() -> batch.forEach(each -> each.write.acknowledge(History.now())));
    }
  }

  private boolean send(String operation, String members, List<Write> writes)
      throws InterruptedException {
    try {
      calls.once(operation, members);
      history.run(() -> writes.forEach(each -> each.acknowledge(History.now())));
      return true;
    } catch (ClientException e) {
      requireTransient(e);
      history.run(() ->
          writes.forEach(
              e.isServerFailure() && e.wasSent()
                  ? each -> each.abandon(History.now())
                  : Write::reject));
      return false;
    }
  }

  /// Returns an absent reply if the request fails.
  private Reply read(String operation, String members) throws InterruptedException {
    try {
      return calls.once(operation, named() + "," + members);
    } catch (ClientException e) {
      requireTransient(e);
      return new Reply(null);
    }
  }

  private void requireTransient(ClientException e) {
    // As on AWS, a vector index is reported as missing until its backfill begins.
    boolean isRebuilt =
        region.hasLostQuorum && e.reason().matches(".*(backfilling|specified index).*");
    if (!isRebuilt
        && !e.isServerFailure()
        && !e.isThrottled()
        && !e.code().startsWith("Transaction")) {
      throw new AssertionError(view + " rejects a valid request: " + e.code() + ": " + e.reason());
    }
  }

  void read(String key) throws InterruptedException {
    long start = History.now();
    Reply reply = read("GetItem", "'ConsistentRead':true,'Key':{%s}".formatted(Items.key(key)));
    if (reply.isPresent()) {
      Reply item = reply.at("Item");
      checkRead(key, Items.values(item.isPresent() ? List.of(item) : List.of()), start);
    }
  }

  private void checkRead(String key, Map<String, String> found, long start) {
    Period request = History.since(start);
    history.run(() -> view.checkRead(key, found.get(key), request));
  }

  /// Returns the first keys of a partition key, or none if the request fails.
  ///
  /// @param expected a key that precedes all others unless it has been deleted
  List<String> head(String partitionKey, String expected) throws InterruptedException {
    long start = History.now();
    Reply reply =
        read(
            "Query",
            "'ConsistentRead':true,'Limit':5,'KeyConditionExpression':'p = :p','ExpressionAttributeValues':{':p':{'S':'%s'}}"
                .formatted(partitionKey));
    Map<String, String> found = Items.values(reply.list("Items"));
    found.keySet().forEach(key -> checkRead(key, found, start));
    if (reply.isPresent() && found.size() < 5) {
      checkRead(expected, found, start);
    }
    return List.copyOf(found.keySet());
  }

  /// The index may lag, but each result must be something that a client wrote.
  void search(String near) throws InterruptedException {
    Map<String, String> found =
        Items.values(
            read("SearchVectors", searchFor(near)).list("SearchResults").stream()
                .map(each -> each.at("Item"))
                .toList());
    history.run(() -> view.checkWritten(found));
  }

  private static String searchFor(String near) {
    return "'IndexName':'%s','TopK':10,'SearchVector':%s"
        .formatted(VECTOR_INDEX, Neighbours.json(Items.vector(near)));
  }

  Map<String, String> items() throws Exception {
    return calls.items(name);
  }

  void checkItems() throws Exception {
    long start = History.now();
    Map<String, String> items = items();
    Period request = History.since(start);
    history.run(() -> view.checkScan(items, request));
  }

  /// Waits until all replicas are equal and have no expired items. The clients must be paused.
  static void checkConverged(List<CheckedTable> replicas) throws Exception {
    History history = replicas.getFirst().history;
    Calls.eventually(
        Set.of(Guarantee.CONVERGENT, Guarantee.DERIVED),
        () -> {
          long start = History.now();
          Map<ReplicaView, Map<String, String>> scans = new LinkedHashMap<>();
          for (CheckedTable replica : replicas) {
            scans.put(replica.view, replica.items());
          }
          Guarantee.CONVERGENT.require(
              Set.copyOf(scans.values()).size() == 1, "the replicas differ:", scans);
          history.run(() -> history.dataset.checkConverged(scans, History.since(start)));
        });
  }

  /// The clients must be paused.
  void checkIndexes() throws Exception {
    calls.awaitSettled(name);
    for (String index : List.of("local", "byValue")) {
      Calls.eventually(
          Set.of(Guarantee.DERIVED),
          () ->
              Guarantee.DERIVED.require(
                  calls.scan(named() + ",'IndexName':'%s'".formatted(index)).equals(items()),
                  index,
                  "differs from",
                  view));
    }
    // An index that lags may still have a deleted item.
    Calls.eventually(
        Set.of(Guarantee.DERIVED, Guarantee.DELETED),
        () -> {
          Neighbours all = new Neighbours("EUCLIDEAN");
          items().forEach((key, value) -> all.vectors().put(key, Items.vector(value)));
          Reply found = calls.ok("SearchVectors", named() + "," + searchFor(name));
          double recall =
              all.check(
                  Items.vector(name),
                  10,
                  _ -> true,
                  SearchResults.of(Responses.members(found.json())));
          Guarantee.DERIVED.require(recall >= 0.9, "a search in", view, "has a recall of", recall);
        });
  }

  /// Returns the stream's records. The clients must be paused.
  ChangeLog checkStream() throws Exception {
    ChangeLog log =
        new ChangeLog(view, calls.streamRecords(name).stream().map(Items::change).toList());
    long retained = History.now() - TimeUnit.MICROSECONDS.convert(Soak.RETENTION.minusMinutes(1));
    history.run(() -> log.check(History.since(Math.max(since, retained))));
    return log;
  }
}
