package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Change;
import dev.evenkeel.guarantees.Deliveries;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.simulation.SimulatedKinesis;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Keeps a Kinesis destination on each table of a cluster. The data stream throttles some records,
/// and some of its responses are lost.
final class CheckedDestinations {
  private final Cluster cluster;
  private final Deployment all;

  /// By the table's name.
  private final Map<String, Watched> watched = new TreeMap<>();

  private int records;

  /// Whether the operator has not enabled any destination since the cluster began or was copied.
  private boolean mustBeSilent = true;

  /// Whether the cluster runs on copied directories, or was recovered.
  private boolean isCopy;

  /// @param since when the destination was seen to be ACTIVE
  private record Watched(CheckedTable table, Deliveries received, long since) {}

  CheckedDestinations(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    RandomGenerator random = all.simulator.stream("kinesis");
    SimulatedKinesis kinesis = cluster.region.functions().kinesis;
    kinesis.throttles = () -> random.nextInt(10) == 0;
    kinesis.losesResponse = () -> random.nextInt(20) == 0;
    kinesis.consumer = this::receive;
  }

  private void receive(Map<String, AttributeValue> record) {
    records++;
    if (mustBeSilent) {
      // The checker does not know the writes of a clone.
      return;
    }
    Map<String, AttributeValue> members = new TreeMap<>(record);
    members.remove("userIdentity", AttributeValue.Null.INSTANCE);
    Change change = all.items.change(members);
    @Nullable Watched table = watched.get(Responses.text(record.get("tableName")));
    if (table != null) {
      table.received.accept(change);
    }
  }

  /// Call while a cluster is stopped that will start as a copy or a recovery.
  void expectCopy() {
    isCopy = true;
    mustBeSilent = true;
    records = 0;
  }

  /// Checks that a new, restored or copied cluster has sent nothing on its own.
  void requireSilence() {
    Guarantee.STREAMED.require(records == 0, "a copy of", cluster.name(), "has sent to Kinesis");
  }

  /// Checks that a cluster that was restored from this one's archive lists a destination as
  /// disabled.
  void checkRestored(CheckedTable source, Period period, Cluster restored) {
    @Nullable Watched known = watched.get(source.name);
    if (known != null && known.table == source && known.since < period.from() && !isCopy) {
      String status = restored.destinations.status(source);
      Guarantee.STREAMED.require(
          status.equals("DISABLED"), "the restored destination of", source.view, "is", status);
    }
  }

  /// Enables the destination of each table that has no active one.
  void ensure() {
    if (mustBeSilent) {
      requireSilence();
      mustBeSilent = false;
    }
    for (CheckedTable table : cluster.tables.values()) {
      @Nullable Watched known = watched.get(table.name);
      if (known == null || known.table != table) {
        enable(table);
      } else {
        String status = status(table);
        Guarantee.STREAMED.require(
            status.equals("ACTIVE"), "the destination of", table.view, "is", status);
      }
    }
  }

  private String status(CheckedTable table) {
    List<String> statuses =
        Calls.members(
            cluster.calls.ok("DescribeKinesisStreamingDestination", Calls.named(table.name)),
            "DestinationStatus");
    return statuses.isEmpty() ? "" : statuses.getLast();
  }

  private void enable(CheckedTable table) {
    all.eventually(() -> {
      cluster.calls.okOr(
          "ValidationException",
          "EnableKinesisStreamingDestination",
          "{'TableName':'%s','StreamArn':'%s'}".formatted(table.name, SimulatedKinesis.ARN));
      Guarantee.STREAMED.require(
          status(table).equals("ACTIVE"),
          "the destination of",
          table.view,
          "does not become active");
    });
    watched.put(table.name, new Watched(table, new Deliveries(), all.now()));
  }

  /// Waits until the data stream has every change that clients have made. All clients must be
  /// paused.
  void check() {
    all.eventually(() -> {
      ensure();
      for (Watched each : watched.values()) {
        if (cluster.tables.get(each.table.name) == each.table) {
          // The table's own stream is checked against the clients' history, so it lists their
          // changes.
          each.received.checkStreamed(
              each.table.checkStream(), each.table.retained(each.since).from());
        }
      }
    });
  }
}
