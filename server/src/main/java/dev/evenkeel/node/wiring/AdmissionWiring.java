package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.admission.RouterBuckets;
import dev.evenkeel.cluster.admission.UsageReporter;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.KeyUsage;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.HotKeyCollector;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Connects admission control to the catalogue and to the local nodes.
record AdmissionWiring(Environment environment, LocalNodes nodes, Catalogue catalogue) {
  /// @param enforces whether table throughput limits are enforced; call [#limitPartitions] when
  ///   that changes
  TableAdmission start(TaskRunner runner, BooleanSupplier enforces, Telemetry telemetry) {
    RouterBuckets buckets = new RouterBuckets();
    runner.start(new UsageReporter(buckets, new AdmissionServers(nodes), this::ageSeconds).task());
    limitPartitions(enforces.getAsBoolean());
    nodes.forEach(node -> node.limits().markInternal(this::isInternal));
    return new TableAdmission(buckets, environment, enforces, nodes::limits, telemetry);
  }

  void limitPartitions(boolean enforces) {
    nodes.forEach(
        node -> node.limits().enable(table -> !ReservedGroups.has(table), this::owner, enforces));
  }

  private long owner(long number) {
    @Nullable Table table = catalogue.owner(number);
    return table == null ? 0 : table.id();
  }

  private boolean isInternal(long number) {
    @Nullable Table table = catalogue.owner(number);
    return table != null && table.isInternal();
  }

  /// Returns the age of the table that has the given ID or owns the index with that ID.
  private long ageSeconds(long number) {
    @Nullable Table table = catalogue.owner(number);
    long millis =
        table == null ? 0 : environment.clock().wallMillis() - table.identity().createdMillis();
    return TimeUnit.MILLISECONDS.toSeconds(Math.max(0, millis));
  }

  /// Returns the source of a table's hot keys in the whole region.
  static LongFunction<List<KeyUsage>> hotKeys(
      TableAdmission admission, LocalNodes nodes, boolean isMultiProcess) {
    if (!isMultiProcess) {
      return table -> KeyUsage.top(admission.hot().of(table));
    }
    HotKeyCollector collector = nodes.peers().hotKeyCollector();
    collector.setLocalUsage(admission.hot()::of);
    return collector::collect;
  }
}
