package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Change;
import dev.evenkeel.guarantees.ChangeLog;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.ReplicaView;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// A table in one cluster, with its clients.
final class CheckedTable {
  final Cluster cluster;
  final Schema schema;
  final String name;
  final ReplicaView view;
  final long since;

  /// When the operator began to remove the table.
  long until = Long.MAX_VALUE;

  /// A time from which the table has had auto scaling.
  long scaledSince = Long.MAX_VALUE;

  private final Deployment all;
  private final Calls calls;

  private final WritingClient writer;
  private final ShardWatcher shards;
  private final List<Client> clients;

  /// Values are numbered. A stream that was put back has lower ones, from an earlier client.
  private final int firstValue;

  CheckedTable(Cluster cluster, String name, ReplicaView view) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    this.calls = cluster.calls;
    this.name = name;
    this.view = view;
    this.since = all.now();
    this.firstValue = all.names;
    this.schema = Schema.of(all.variant(name));
    this.writer = new WritingClient(this);
    this.shards = new ShardWatcher(this);
    this.clients =
        all.plan.has(Part.SHARD_WATCHERS)
            ? List.of(writer, new ReadingClient(this), shards)
            : List.of(writer, new ReadingClient(this));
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
    clients.forEach(Client::resume);
  }

  /// Stops the clients, and waits for their last responses.
  void pause() {
    clients.forEach(Client::stop);
    calls.await("the clients' last requests end", () -> clients.stream().allMatch(Client::isIdle));
  }

  void writeLargeItems() {
    writer.writeLargeItems();
  }

  /// Returns what waits for a transaction from now on, which shows that the table is in use again.
  Runnable expectTransaction() {
    int before = writer.transactions();
    return () -> calls.await(view + " accepts a transaction", () -> writer.transactions() > before);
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

  /// Checks the indexes. All clients must be paused.
  void checkIndexes() {
    awaitSettled();
    for (String index :
        new TreeSet<>(Calls.members(calls.ok("DescribeTable", Calls.named(name)), "IndexName"))) {
      if (index.equals(CheckedVectors.INDEX)) {
        checkVectorIndex();
        continue;
      }
      String scan = "'TableName':'%s','IndexName':'%s'".formatted(name, index);
      all.eventually(() ->
          Guarantee.DERIVED.require(
              cluster.scan(scan, schema.projected(index)).equals(cluster.items(name)),
              "index",
              index,
              "differs from",
              view));
    }
  }

  /// Checks the stream, and returns its records. All clients must be paused. The check can fail for
  /// a moment after a split.
  ChangeLog checkStream() {
    String arn = Calls.member(calls.ok("DescribeTable", Calls.named(name)), "LatestStreamArn");
    calls.awaitSplits();
    Map<String, List<ClientResponse>> pages = calls.readListedShards(arn);
    shards.check(pages);
    List<Change> records =
        pages.values().stream()
            .flatMap(List::stream)
            .flatMap(page -> Responses.objects(page.json().get("Records")).stream())
            .map(all.items::change)
            .toList();
    ChangeLog log = new ChangeLog(view, records).from((_, value) -> isOwnValue(value));
    log.check(retained(since));
    log.checkEnd(cluster.items(name));
    return log;
  }

  /// Repeats the search, so that several replicas serve it.
  private void checkVectorIndex() {
    for (int count : List.of(1, Client.KEYS, 100, 100, 100)) {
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
  private boolean isOwnValue(String value) {
    return Long.parseLong(value.replaceAll("\\D", "")) > firstValue;
  }

  /// Returns the part of the time since `from` whose records the stream still has.
  Period retained(long from) {
    return all.since(Math.max(from, all.dayShownSince(cluster)));
  }
}
