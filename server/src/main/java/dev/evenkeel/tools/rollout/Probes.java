package dev.evenkeel.tools.rollout;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.admin.PartitionList;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.OwnTables;
import dev.evenkeel.tools.cluster.Sample;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The rollout's own requests, which give evidence even if the cluster is idle. They use a table
/// with about two partitions per node, so each request has a known endpoint and a known leader. The
/// table also shows other operators that a rollout is in progress.
final class Probes {

  /// A new table gets one partition for this many write capacity units, up to a limit.
  private static final int UNITS_PER_PARTITION = 1_000;

  private static final int PARTITIONS_MAX = 40;
  private static final int KEYS_TRIED_MAX = 100_000;

  private final ClusterClient cluster;
  private final Timing timing;
  private final OwnTables tables;
  private final String table;
  private final int partitions;

  /// Unique to this process, so that no earlier write can interfere.
  private final String sortKey;

  private long sequence;

  /// A partition of the table.
  ///
  /// @param key a partition key that belongs to it
  /// @param leader a node number, or 0 if unknown
  /// @param nodes the nodes with a storage replica
  record Target(String partition, String key, int leader, List<Integer> nodes) {}

  Probes(ClusterClient cluster, Timing timing, RolloutPlan plan) {
    this.cluster = cluster;
    this.timing = timing;
    this.tables = new OwnTables(cluster, timing);
    this.table = OwnTables.ROLLOUT_PREFIX + plan.id();
    this.partitions = Math.min(PARTITIONS_MAX, 2 * plan.members().size());
    this.sortKey = Long.toString(timing.clock().wallMicros());
  }

  void createTable() throws ClientException, InterruptedException {
    int units = Math.max(4, partitions) * UNITS_PER_PARTITION;
    tables.create(table, "WarmThroughput", object("WriteUnitsPerSecond", units));
  }

  void deleteTable() throws ClientException, InterruptedException {
    tables.delete(table);
  }

  /// Returns the tables of other rollouts.
  List<String> foreignTables() throws ClientException, InterruptedException {
    return tables.list(OwnTables.ROLLOUT_PREFIX).stream()
        .filter(name -> !name.equals(table))
        .toList();
  }

  List<Target> targets() throws ClientException, InterruptedException {
    NavigableMap<String, PartitionList.Partition> byStart = new TreeMap<>();
    cluster.listPartitions(table).forEach(each -> byStart.put(each.from(), each));
    SortedMap<String, Target> targets = new TreeMap<>();
    for (int i = 0; targets.size() < byStart.size() && i < KEYS_TRIED_MAX; i++) {
      String key = "key-" + i;
      // The position of a key does not depend on the table.
      String position =
          PartitionKeys.hash(StoredKeys.item(1, new AttributeValue.S(key), null)).toString();
      Map.Entry<String, PartitionList.Partition> partition =
          Objects.requireNonNull(byStart.floorEntry(position));
      targets.computeIfAbsent(partition.getKey(), _ -> target(partition.getValue(), key));
    }
    return List.copyOf(targets.values());
  }

  private static Target target(PartitionList.Partition partition, String key) {
    return new Target(
        partition.partition(),
        key,
        partition.leader(),
        partition.members().stream()
            .filter(each -> each.kind().equals("storage"))
            .map(PartitionList.Member::node)
            .toList());
  }

  /// Requests a leadership for one of the nodes, unless one of them already has one. A restarted
  /// node leads nothing at first.
  void requestLeader(List<Target> targets, List<Integer> nodes)
      throws ClientException, InterruptedException {
    if (targets.stream().anyMatch(each -> nodes.contains(each.leader))) {
      return;
    }
    for (Target target : targets) {
      Optional<Integer> node = target.nodes.stream().filter(nodes::contains).findFirst();
      if (node.isPresent()) {
        cluster.admin("TransferPartition", "Partition", target.partition, "To", node.get());
        return;
      }
    }
  }

  /// Writes an item and reads it back. The number in the item only rises, so a write that is
  /// applied late cannot make a later read look wrong.
  ///
  /// @param outcomes receives the operation and the outcome of each request
  /// @throws RolloutException if the read returns a wrong value
  void run(Member through, Target target, BiConsumer<String, Sample> outcomes)
      throws RolloutException, InterruptedException {
    AttributeValue number = OwnTables.number(++sequence);
    AttributeValue.M put =
        object(
            "TableName",
            table,
            "Item",
            OwnTables.item(target.key, sortKey, "n", number),
            "ConditionExpression",
            "attribute_not_exists(n) OR n < :n",
            "ExpressionAttributeValues",
            object(":n", number));
    if (call(through, "PutItem", put, outcomes) == null) {
      return;
    }
    AttributeValue.M get =
        object(
            "TableName", table, "Key", OwnTables.item(target.key, sortKey), "ConsistentRead", true);
    @Nullable Map<String, AttributeValue> response = call(through, "GetItem", get, outcomes);
    if (response != null
        && !OwnTables.attribute(response.get("Item"), "n").equals(Long.toString(sequence))) {
      throw RolloutException.rollBack(
          "a consistent read through "
              + through
              + " did not return the value that was just written");
    }
  }

  /// Returns null if the request did not succeed. Throttling is no evidence about a version.
  private @Nullable Map<String, AttributeValue> call(
      Member through,
      String operation,
      AttributeValue.M request,
      BiConsumer<String, Sample> outcomes)
      throws InterruptedException {
    Supplier<Duration> elapsed = timing.stopwatch();
    try {
      Map<String, AttributeValue> response =
          cluster.transport().call(through.endpoint(), operation, request);
      outcomes.accept(operation, Sample.of(false, elapsed.get()));
      return response;
    } catch (ClientException e) {
      if (!e.isThrottled()) {
        outcomes.accept(operation, Sample.of(true, elapsed.get()));
      }
      return null;
    }
  }
}
