package dev.evenkeel.simulation.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.service.scrub.ScrubOptions;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import dev.evenkeel.simulation.invariant.IndexesMatch;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Storage nodes and a router that archive everything. The table `tab` has a local index, a global
/// index and TTL. Tests damage its replicas directly in their stores.
public final class ScrubbedRegion {
  private static final Pattern FINDING =
      Pattern.compile(
          "\\{\"kind\":\"([a-z-]+)\",\"state\":\"([a-z]+)\",\"partition\":\\d+,\"node\":(\\d+)");

  final ObservedObjects archive = new ObservedObjects();
  final Calls calls;

  /// @param interval the length of a scheduled cycle, or zero
  ScrubbedRegion(int nodes, Duration interval) {
    calls =
        Calls.start(
            1,
            nodes,
            1,
            region -> {
              region.archiveAll(archive);
              if (nodes > 1) {
                region.addRouter();
              }
              region.expectFindings();
              region.scrubOptions(
                  new ScrubOptions(
                      interval,
                      ZonedRegion.SCRUB.bytesPerSecond(),
                      ZonedRegion.SCRUB.pollInterval()));
            });
    calls.ok(
        "CreateTable",
        """
        {'TableName':'tab','BillingMode':'PAY_PER_REQUEST',
         'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
           {'AttributeName':'s','AttributeType':'S'},{'AttributeName':'v','AttributeType':'S'}],
         'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},{'AttributeName':'s','KeyType':'RANGE'}],
         'LocalSecondaryIndexes':[{'IndexName':'local','Projection':{'ProjectionType':'ALL'},
           'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},{'AttributeName':'v','KeyType':'RANGE'}]}],
         'GlobalSecondaryIndexes':[{'IndexName':'global','Projection':{'ProjectionType':'ALL'},
           'KeySchema':[{'AttributeName':'v','KeyType':'HASH'}]}]}\
        """);
    calls.awaitActive("tab");
    calls.ok(
        "UpdateTimeToLive",
        "{'TableName':'tab','TimeToLiveSpecification':{'Enabled':true,'AttributeName':'ttl'}}");
    for (int i = 0; i < 10; i++) {
      put("item-" + i, "first");
    }
    calls.sleep(Calls.SECOND);
  }

  static String item(String key, String value) {
    return "{'p':{'S':'%s'},'s':{'S':'a'},'v':{'S':'%s'},'ttl':{'N':'4000000000'}}"
        .formatted(key, value);
  }

  void put(String key, String value) {
    calls.ok("PutItem", "{'TableName':'tab','Item':" + item(key, value) + "}");
  }

  /// Returns the first partition of a table, or of its global index if one is named.
  long group(String table, @Nullable String index) {
    String request =
        "{'TableName':'"
            + table
            + "'"
            + (index == null ? "" : ",'IndexName':'" + index + "'")
            + "}";
    return Long.parseLong(
        calls
            .ok("ListPartitions", request)
            .body()
            .replaceAll("(?s).*?\"partition\":\"?(\\d+).*", "$1"));
  }

  static byte[] key(long table, String item) {
    return StoredKeys.item(table, new AttributeValue.S(item), new AttributeValue.S("a"));
  }

  List<ZonedNode> storageNodes() {
    return calls.region.nodes().stream().filter(node -> !node.zone().isEmpty()).toList();
  }

  ZonedNode leader(long group) {
    calls.await(() -> calls.region.leader(group) != null);
    return Objects.requireNonNull(calls.region.leader(group));
  }

  List<ZonedNode> followers(long group) {
    ZonedNode leader = leader(group);
    return storageNodes().stream().filter(node -> node != leader).toList();
  }

  static byte @Nullable [] get(ZonedNode node, byte[] key) throws IOException {
    return node.machine().store().get(key);
  }

  /// Returns the first key of one kind in a table.
  static byte[] firstKey(ZonedNode node, long table, StoredKeys.Kind kind) throws IOException {
    StoredKeys.Range range = StoredKeys.all(table, kind);
    try (Cursor cursor = node.machine().store().scan(range.from(), range.to(), false)) {
      assertThat(cursor.next()).isTrue();
      return cursor.key();
    }
  }

  /// Changes a stored value behind the log's back.
  public static void set(ZonedNode node, byte[] key, byte @Nullable [] value) throws IOException {
    ItemStore store = node.machine().store();
    try (Batch batch = store.batch()) {
      if (value == null) {
        batch.delete(key);
      } else {
        batch.put(key, value);
      }
      store.writeBlocking(batch);
    }
    store.flush();
  }

  void setEverywhere(byte[] key, byte @Nullable [] value) throws IOException {
    for (ZonedNode node : storageNodes()) {
      set(node, key, value);
    }
  }

  /// Requests a run, and returns the status once it has ended.
  String run(String operation, String body) {
    calls.ok(operation, body);
    calls.untilOk("DescribeScrub", "{}", status -> request(status).contains("\"running\":false"));
    return status();
  }

  String scrub() {
    return run("StartScrub", "{}");
  }

  String repair(long group, String source) {
    return run("RepairPartition", "{'Partition':'%d','From':'%s'}".formatted(group, source));
  }

  String status() {
    return calls.ok("DescribeScrub", "{}").body();
  }

  static String request(String status) {
    return status.substring(status.indexOf("\"request\":"), status.indexOf("\"findings\":"));
  }

  /// Returns the kind, state and node of each finding, such as "replica resolved 2".
  static List<String> findings(String status) {
    return FINDING
        .matcher(status)
        .results()
        .map(each -> each.group(1) + " " + each.group(2) + " " + each.group(3))
        .toList();
  }

  /// Checks that all copies are equal, both by a new run and independently of scrub.
  void assertAllEqual() {
    assertThat(request(scrub())).contains("\"different\":0,\"notCompared\":0");
    ReplicasAgree agreement = new ReplicasAgree(calls.region);
    calls.await(agreement::isQuiescent);
    agreement.check();
    assertThat(new IndexesMatch(calls.region).problem()).isEmpty();
  }
}
