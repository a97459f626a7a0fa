package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.catalogue.RejoinStore;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Assembles this package for one process.
public final class GlobalTables {
  private final RegionContext region;
  private final Timing timing;
  private final TableSelection tables;
  private final StatusStore statuses;
  private final ReplicaScaling scaling;
  private final Exchanges exchanges;
  private final Definitions definitions;
  private final ItemReceiver items;
  private final PeerServer server;
  private final OutdatedReplicas outdated;

  /// @param reportInterval the time between the reports of a table
  /// @param verifyInterval the least time between the starts of two verifications of a table
  public record Timing(Duration reportInterval, Duration verifyInterval) {
    public static final Timing DEFAULT = new Timing(Duration.ofSeconds(10), Duration.ofHours(1));

    /// For regions in one process, where a developer is waiting.
    public static final Timing LOCAL = new Timing(Duration.ofSeconds(1), Duration.ofMinutes(1));
  }

  /// @param charge counts the capacity that a replicated write has consumed
  public GlobalTables(
      RegionContext region,
      Timing timing,
      SystemTable system,
      ScalingStore scalingStore,
      BiConsumer<Table, WriteOutcome.Effect> charge) {
    this.region = region;
    this.timing = timing;
    this.tables =
        region
            .catalogue()
            .select(table -> table.global() != null && table.status() != Table.Status.DELETING);
    this.statuses = new StatusStore(system);
    this.scaling = new ReplicaScaling(region, scalingStore);
    RejoinStore rejoins = new RejoinStore(system);
    this.exchanges = new Exchanges(region, statuses, rejoins);
    this.definitions = new Definitions(region, exchanges, statuses, scaling);
    this.items = new ItemReceiver(region, charge);
    this.outdated = new OutdatedReplicas(region, exchanges, items, statuses, rejoins);
    this.server =
        new PeerServer(region, new HistoryGate(region), exchanges, definitions, items, scaling);
  }

  public void start(TaskRunner runner) {
    new SyncLoop(
            region,
            timing.reportInterval,
            table ->
                new SyncRound(region, exchanges, statuses, scaling, timing.verifyInterval, table))
        .start(runner);
    runner.start(
        BackgroundTask.every(
            "global-status", timing.reportInterval.dividedBy(2), this::refreshStatuses));
  }

  /// Keeps the cache current, and deletes the statuses of tables that are no longer global.
  private void refreshStatuses() {
    if (tables.isEmpty() && statuses.isEmpty()) {
      return;
    }
    List<Long> unknown = statuses.refresh().stream().filter(id -> !isGlobal(id)).toList();
    if (!unknown.isEmpty()) {
      region.refresher().catchUp();
      unknown.stream().filter(id -> !isGlobal(id)).forEach(statuses::delete);
    }
  }

  private boolean isGlobal(long id) {
    @Nullable Table table = region.catalogue().owner(id);
    return table != null && table.global() != null;
  }

  public RegionContext region() {
    return region;
  }

  public Timing timing() {
    return timing;
  }

  /// Returns this region's replicas, sorted by name.
  public List<Table> tables() {
    return tables.tables();
  }

  public StatusStore statuses() {
    return statuses;
  }

  public Definitions definitions() {
    return definitions;
  }

  public ReplicaScaling scaling() {
    return scaling;
  }

  public OutdatedReplicas outdated() {
    return outdated;
  }

  public PeerServer server() {
    return server;
  }

  /// Starts a verification in all regions, and returns its number. Blocks.
  public long verify(Table table) {
    // A peer may already have begun the next number on its schedule, and would then report what it
    // has compared before this request. It cannot go further without this region.
    return statuses
        .update(
            table,
            status -> status.verifying(status.verification() + 2, region.time().wallMillis()))
        .verification();
  }

  /// Rewrites the damaged items from one region's copy. Blocks for a limited time.
  ///
  /// @param source null to only count them
  /// @param from the position that the previous call returned; empty at first
  public ReplicaRepair.Result repair(
      Table table, GlobalTable global, GlobalDefinition.@Nullable Replica source, Bytes from)
      throws IOException, InterruptedException {
    definitions.requireComplete(table, global);
    return new ReplicaRepair(region, items, table, global).run(source, from);
  }
}
