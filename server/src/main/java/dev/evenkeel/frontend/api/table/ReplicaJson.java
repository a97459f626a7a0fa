package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.SharedSettings;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.frontend.api.wire.JsonOut;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the members of a table description that only a replica of a global table has.
final class ReplicaJson {
  private static final String SETTINGS_MODE = "ENABLED_WITH_OVERRIDES";

  private ReplicaJson() {}

  /// Omits the local region and inherited settings, as AWS does.
  static void write(GlobalTable global, JsonOut out) {
    out.string("GlobalTableVersion", "2019.11.21").array("Replicas");
    for (GlobalDefinition.Replica replica :
        global.isMember() ? global.peers() : List.<GlobalDefinition.Replica>of()) {
      out.object()
          .string("RegionName", replica.region())
          .string("ReplicaStatus", global.status(replica).name());
      overrides(replica.overrides(), global.definition().settings(), out);
      TableJson.warm(
          capacity(replica, global.definition().settings().capacity()),
          global.status(replica).name(),
          out);
      out.string("GlobalTableSettingsReplicationMode", SETTINGS_MODE).end();
    }
    out.endArray()
        .string("GlobalTableSettingsReplicationMode", SETTINGS_MODE)
        .bool("DisassociationProtectionEnabled", global.isProtected());
  }

  /// Returns the shared capacity with a warm throughput that covers the replica's own reads.
  private static TableCapacity capacity(GlobalDefinition.Replica replica, TableCapacity shared) {
    SharedSettings.@Nullable Reads reads =
        replica.overrides().reads().get(SharedSettings.Overrides.TABLE);
    return reads == null || shared.onDemand()
        ? shared
        : shared.warmed(new TableCapacity.Warm(reads.provisioned(), 0));
  }

  private static void overrides(
      SharedSettings.Overrides overrides, SharedSettings shared, JsonOut out) {
    reads(overrides.reads().get(SharedSettings.Overrides.TABLE), shared, out);
    List<SharedSettings.Index> indexes =
        shared.indexes().stream().filter(index -> index.definition().vector() == null).toList();
    if (!indexes.isEmpty()) {
      out.array("GlobalSecondaryIndexes");
      for (SharedSettings.Index index : indexes) {
        reads(
            overrides.reads().get(index.name()),
            shared,
            out.object().string("IndexName", index.name()));
        out.end();
      }
      out.endArray();
    }
    if (overrides.tableClass() != null) {
      out.object("ReplicaTableClassSummary")
          .string("TableClass", overrides.tableClass().name())
          .end();
    }
  }

  private static void reads(
      SharedSettings.@Nullable Reads reads, SharedSettings shared, JsonOut out) {
    if (reads != null && reads.provisioned() != 0 && !shared.capacity().onDemand()) {
      out.object("ProvisionedThroughputOverride")
          .number("ReadCapacityUnits", reads.provisioned())
          .end();
    }
    if (reads != null && reads.maximum() != 0 && shared.capacity().onDemand()) {
      out.object("OnDemandThroughputOverride").number("MaxReadRequestUnits", reads.maximum()).end();
    }
  }
}
