package dev.evenkeel.node;

import dev.evenkeel.cluster.admission.RouterBuckets;
import dev.evenkeel.cluster.admission.UsageReporter;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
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
    return new TableAdmission(buckets, environment.clock(), enforces, nodes::limits, telemetry);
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
}
