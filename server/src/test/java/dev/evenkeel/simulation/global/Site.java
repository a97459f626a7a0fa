package dev.evenkeel.simulation.global;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One region of a [World], with the requests of its clients and operators for the table `global`.
public final class Site {
  public static final String TABLE = "global";
  public static final String NAMED = Calls.named(TABLE);

  public final Calls calls;
  private long clockOffsetMicros;

  Site(Calls calls) {
    this.calls = calls;
    // A machine keeps its time across a restart.
    calls.region.whenOpened((node, _, _) -> node.machine().jumpClock(clockOffsetMicros));
  }

  public String name() {
    return calls.region.name();
  }

  @Override
  public String toString() {
    return name();
  }

  String url() {
    return "https://" + name();
  }

  /// Starts again with a new token after a failure, which may have used up the old one.
  public void pairWith(Site other) {
    String failure = "";
    for (int attempt = 0; attempt < 60; attempt++) {
      ClientResponse response =
          once("AddPeer", "{'Url':'%s','Token':'%s'}".formatted(url(), other.invite()));
      if (response.isOk()) {
        return;
      }
      failure = response.body();
      calls.sleep(Calls.SECOND / 2);
    }
    throw new AssertionError("cannot pair " + this + " with " + other + ": " + failure);
  }

  String invite() {
    return Calls.member(calls.ok("InvitePeer", "{'Url':'%s'}".formatted(url())), "token");
  }

  public ClientResponse once(String operation, String body) {
    return calls.once(operation, body);
  }

  void jumpClock(long micros) {
    clockOffsetMicros += micros;
    calls.region.nodes().stream()
        .filter(node -> node.machine().service() != null)
        .forEach(node -> node.machine().jumpClock(micros));
  }

  /// Sets the clocks ahead for good, so that data expires.
  void passTime(long micros) {
    jumpClock(micros);
    calls.acceptClock();
  }

  long seconds() {
    return calls.anyProcess().machine().wallMicros().orElseThrow() / 1_000_000;
  }

  public static String replicaUpdate(String action, Site site) {
    return "{'TableName':'global','ReplicaUpdates':[{'%s':{'RegionName':'%s'}}]}"
        .formatted(action, site);
  }

  public void addReplica(Site other) {
    startAdding(other);
    awaitReplicas(other, true);
    other.calls.awaitActive(TABLE);
  }

  public void startAdding(Site other) {
    calls.until(
        "UpdateTable",
        replicaUpdate("Create", other),
        response -> response.isOk() || replicas().contains(other.name()));
  }

  public void removeReplica(Site other) {
    calls.until(
        "UpdateTable",
        replicaUpdate("Delete", other),
        response -> response.isOk() || !replicas().contains(other.name()));
    awaitReplicas(other, false);
    other.awaitGone();
  }

  public void awaitGone() {
    calls.until(
        "DescribeTable", NAMED, response -> response.error().equals("ResourceNotFoundException"));
  }

  public void awaitReplicas(Site other, boolean isListed) {
    calls.until(
        "DescribeTable",
        NAMED,
        response ->
            Calls.member(response, "TableStatus").equals("ACTIVE")
                && Calls.members(response, "RegionName").contains(other.name()) == isListed);
  }

  public void removeLost(Site lost) {
    calls.until(
        "RemoveLostReplicas",
        "{'TableName':'global','Regions':['%s']}".formatted(lost),
        response -> response.isOk() || !replicas().contains(lost.name()));
  }

  /// Replaces the outdated replica, and waits until the new one is complete.
  public void rejoin() {
    startRejoining().run();
  }

  /// Returns what waits for the new replica, which stays empty while any region is outdated.
  public Runnable startRejoining() {
    String outdated = Calls.member(describe(), "TableId");
    String code;
    String token = "";
    do {
      ClientResponse page =
          calls.until(
              "ListUnsentWrites",
              "{'TableName':'global','NextToken':'%s'}".formatted(token),
              response -> response.isOk() || response.body().contains("not an outdated"));
      token = Calls.member(page, "nextToken");
      code = Calls.member(page, "code");
    } while (!token.isEmpty());
    calls.until(
        "RejoinReplica",
        "{'TableName':'global','Code':'%s'}".formatted(code),
        response -> response.isOk() || response.body().contains("not an outdated"));
    return () ->
        calls.until(
            "DescribeTable",
            NAMED,
            response ->
                Calls.member(response, "TableStatus").equals("ACTIVE")
                    && !Calls.member(response, "TableId").equals(outdated));
  }

  /// Promotes the outdated replica, once all other regions respond.
  ///
  /// @return the regions that remain
  public List<String> promote() {
    calls.untilOk("PromoteReplica", "{'TableName':'global','DryRun':true}", "\"removed\":[]");
    calls.until(
        "PromoteReplica",
        NAMED,
        response -> response.isOk() || response.body().contains("not an outdated"));
    return Calls.members(
        calls.untilOk(
            "DescribeReplicas", NAMED, body -> !body.contains("\"global\",\"status\":\"OUTDATED")),
        "region");
  }

  public List<String> replicas() {
    return Calls.members(describe(), "RegionName");
  }

  ClientResponse describe() {
    return calls.ok("DescribeTable", NAMED);
  }

  void enableExpiry() {
    calls.until(
        "UpdateTimeToLive",
        "{'TableName':'global','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}}",
        response -> response.isOk() || response.body().contains("already enabled"));
  }

  /// Adds the index `byValue`.
  void addIndex() {
    calls.until(
        "UpdateTable",
        """
        {'TableName':'global','AttributeDefinitions':[{'AttributeName':'v','AttributeType':'S'}],
         'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byValue','Projection':{'ProjectionType':'ALL'},
         'KeySchema':[{'AttributeName':'v','KeyType':'HASH'}]}}]}\
        """,
        response -> response.isOk() || describe().body().contains("byValue"));
  }

  static String key(String key) {
    return "'TableName':'global','Key':{'p':{'S':'%s'}}".formatted(key);
  }

  /// @param more further attributes, each preceded by a comma
  static String item(String key, String value, String more) {
    return "'TableName':'global','Item':{'p':{'S':'%s'},'v':{'S':'%s'}%s}"
        .formatted(key, value, more);
  }

  public void put(String key, String value) {
    calls.ok("PutItem", "{" + item(key, value, "") + "}");
  }

  void delete(String key) {
    calls.ok("DeleteItem", "{" + key(key) + "}");
  }

  @Nullable String get(String key) {
    return calls.ok("GetItem", "{" + key(key) + ",'ConsistentRead':true}").string("v");
  }

  /// @param value null to wait until the item is absent
  public void awaitValue(String key, @Nullable String value) {
    calls.until(
        "GetItem",
        "{" + key(key) + ",'ConsistentRead':true}",
        response -> response.isOk() && Objects.equals(response.string("v"), value));
  }

  /// Returns the value of each item by key.
  Map<String, String> items() {
    return items(calls.ok("Scan", "{'TableName':'global','ConsistentRead':true}"));
  }

  public static Map<String, String> items(ClientResponse scan) {
    Map<String, String> items = new TreeMap<>();
    for (Map<String, AttributeValue> item : Responses.objects(scan.json().get("Items"))) {
      items.put(
          Responses.text(Responses.members(item.get("p")).get("S")),
          Responses.text(Responses.members(item.get("v")).get("S")));
    }
    return items;
  }

  /// Compares all regions, and returns the description that has the findings.
  public ClientResponse verify() {
    calls.ok("VerifyReplicas", NAMED);
    return calls.until(
        "DescribeReplicas", NAMED, response -> response.body().contains("\"verifying\":false"));
  }

  long hits(String probe) {
    return calls.region.telemetry().probes().counts().getOrDefault(probe, 0L);
  }

  /// Returns the local table, as a process has it that is running.
  Table table() {
    calls.await("a process has the table", () -> tables().findAny().isPresent());
    return tables().findFirst().orElseThrow();
  }

  private Stream<Table> tables() {
    return calls.region.nodes().stream()
        .flatMap(node -> Stream.ofNullable(node.machine().service()))
        .flatMap(database ->
            Stream.ofNullable(database.globalTables().region().catalogue().find(TABLE)));
  }

  /// Returns the values of all version records in the stores of running nodes.
  List<byte[]> versionRecords() {
    StoredKeys.Range range = StoredKeys.all(table().id(), StoredKeys.Kind.ITEM_VERSION);
    List<byte[]> records = new ArrayList<>();
    for (ItemStore store : stores()) {
      try (Cursor cursor = store.scan(range.from(), range.to(), false)) {
        while (cursor.next()) {
          records.add(cursor.value());
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return records;
  }

  public boolean hasTombstones() {
    return versionRecords().stream().anyMatch(record -> record.length > Long.BYTES + Integer.BYTES);
  }

  /// Changes an item in every store, beneath the log. A null value removes it.
  void damage(String key, @Nullable String value) {
    calls.region.expectFindings();
    byte[] stored = StoredKeys.item(table().id(), new AttributeValue.S(key), null);
    write(
        stored,
        value == null
            ? null
            : BinaryItem.of(
                    Map.of("p", new AttributeValue.S(key), "v", new AttributeValue.S(value)))
                .bytes());
  }

  void write(byte[] key, byte @Nullable [] value) {
    for (ItemStore store : stores()) {
      try (Batch batch = store.batch()) {
        if (value == null) {
          batch.delete(key);
        } else {
          batch.put(key, value);
        }
        store.write(batch);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private List<ItemStore> stores() {
    return calls.region.nodes().stream()
        .flatMap(node -> Stream.ofNullable(node.storage()))
        .flatMap(storage -> storage.replicas().stream().limit(1))
        .map(StorageReplica::store)
        .toList();
  }
}
