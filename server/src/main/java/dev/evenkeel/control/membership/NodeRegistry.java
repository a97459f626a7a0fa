package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.platform.task.BackgroundTask;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Maintains the list of the region's nodes in the system item `nodes`. Each node registers itself,
/// and polls the list to discover new nodes and changed addresses.
public final class NodeRegistry {
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final int POLLS_PER_JOB_REFRESH = 3;
  private static final Codec<Roster> CODEC = Codec.text("list", Roster::parse);

  private final SystemRecord<Roster> record;
  private final Zones zones;
  private final int node;
  private final Runnable readJobs;
  private final BackgroundTask task;
  private int polls;

  /// Creates the registry for one node.
  ///
  /// @param node this node's number
  /// @param readJobs refreshes the cached job list for callers that cannot block
  public NodeRegistry(SystemTable items, Zones zones, int node, Runnable readJobs) {
    this.readJobs = readJobs;
    this.record = in(items);
    this.zones = zones;
    this.node = node;
    this.task = BackgroundTask.every("node-registry", POLL_INTERVAL, this::runOnce);
  }

  public static SystemRecord<Roster> in(SystemTable items) {
    return new SystemRecord<>(items, "nodes", CODEC);
  }

  public BackgroundTask task() {
    return task;
  }

  private void runOnce() {
    @Nullable Stored<Roster> seen = record.read();
    Roster listed = seen == null ? Roster.NONE : seen.value();
    Roster.@Nullable Location place = zones.configured().location(node);
    if (place != null && !place.equals(listed.location(node)) && !listed.removed().contains(node)) {
      listed = listed.with(node, place);
      if (record.replace(seen, listed) == null) {
        // Another node updated the item first. Retry on the next poll.
        return;
      }
    }
    zones.learn(listed);
    if (polls++ % POLLS_PER_JOB_REFRESH == 0) {
      readJobs.run();
    }
  }

  /// Reads the latest list. Blocks.
  public void refresh() {
    zones.learn(record.getOrElse(Roster.NONE));
  }

  /// Updates the list. Blocks.
  ///
  /// @param change computes the new list from the latest one
  public void change(UnaryOperator<Roster> change) {
    zones.learn(record.update(Roster.NONE, change));
  }
}
