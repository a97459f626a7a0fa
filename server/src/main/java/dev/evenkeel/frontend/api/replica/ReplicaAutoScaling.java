package dev.evenkeel.frontend.api.replica;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.ScalingRole;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.service.globaltable.ReplicaScaling;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.ScalingSetting;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// DescribeTableReplicaAutoScaling and UpdateTableReplicaAutoScaling. Both are views of Application
/// Auto Scaling in every region of a global table, so all regions must be reachable.
public final class ReplicaAutoScaling implements Operation.Blocking {
  private static final TableShapes.TableNameInput DESCRIBE =
      new TableShapes.TableNameInput("DescribeTableReplicaAutoScalingInput");

  private static final Structure.Builder INDEX =
      Structure.of("GlobalSecondaryIndexAutoScalingUpdate");
  private static final Member<String> INDEX_NAME =
      INDEX.optional("IndexName", TableShapes.INDEX_NAME);
  private static final Member<Members> INDEX_WRITES =
      INDEX.optional("ProvisionedWriteCapacityAutoScalingUpdate", AutoScalingUpdate.SHAPE);

  private static final Structure.Builder REPLICA_INDEX =
      Structure.of("ReplicaGlobalSecondaryIndexAutoScalingUpdate");
  private static final Member<String> REPLICA_INDEX_NAME =
      REPLICA_INDEX.optional("IndexName", TableShapes.INDEX_NAME);
  private static final Member<Members> INDEX_READS =
      REPLICA_INDEX.optional("ProvisionedReadCapacityAutoScalingUpdate", AutoScalingUpdate.SHAPE);

  private static final Structure.Builder REPLICA = Structure.of("ReplicaAutoScalingUpdate");
  private static final Member<String> REGION = REPLICA.required("RegionName", Shape.string());
  private static final Member<List<Members>> REPLICA_INDEXES =
      REPLICA.optional("ReplicaGlobalSecondaryIndexUpdates", Shape.list(REPLICA_INDEX.build()));
  private static final Member<Members> READS =
      REPLICA.optional("ReplicaProvisionedReadCapacityAutoScalingUpdate", AutoScalingUpdate.SHAPE);

  private static final Structure.Builder INPUT = Structure.of("UpdateTableReplicaAutoScalingInput");
  private static final Member<List<Members>> INDEXES =
      INPUT.optional(
          "GlobalSecondaryIndexUpdates", Shape.list(INDEX.build(), 1, Integer.MAX_VALUE));
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Member<Members> WRITES =
      INPUT.optional("ProvisionedWriteCapacityAutoScalingUpdate", AutoScalingUpdate.SHAPE);
  private static final Member<List<Members>> REPLICAS =
      INPUT.optional("ReplicaUpdates", Shape.list(REPLICA.build(), 1, Integer.MAX_VALUE));
  private static final Structure UPDATE = INPUT.build();

  private final TableResolver tables;
  private final ReplicaScaling scaling;
  private final boolean updates;

  private ReplicaAutoScaling(TableResolver tables, ReplicaScaling scaling, boolean updates) {
    this.tables = tables;
    this.scaling = scaling;
    this.updates = updates;
  }

  public static List<Operation> operations(
      TableResolver tables, ReplicaScaling scaling, Tasks tasks) {
    return Stream.of(false, true)
        .map(updates ->
            Operation.onVirtualThread(new ReplicaAutoScaling(tables, scaling, updates), tasks))
        .toList();
  }

  @Override
  public String name() {
    return (updates ? "Update" : "Describe") + "TableReplicaAutoScaling";
  }

  @Override
  public Structure input() {
    return updates ? UPDATE : DESCRIBE.shape;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(tableName(request));
  }

  private String tableName(Members request) {
    return request.need(updates ? TABLE_NAME : DESCRIBE.tableName);
  }

  @Override
  public Response run(Members request) {
    @Nullable Table table = tables.find(tableName(request));
    @Nullable GlobalTable global = table == null ? null : table.global();
    if (table == null || global == null || !global.isMember()) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_NOT_FOUND,
          "Global table with name: '"
              + tables.arns().tableName(tableName(request))
              + "' does not exist.");
    }
    Map<String, List<ScalingSetting>> changes =
        updates ? changes(request, table, global) : Map.of();
    JsonOut out =
        JsonOut.start()
            .object("TableAutoScalingDescription")
            .string("TableName", table.name())
            .string("TableStatus", table.visibleStatus().name())
            .array("Replicas");
    for (GlobalDefinition.Replica replica : global.definition().replicas()) {
      Table.Status status = global.status(replica);
      List<ScalingSetting> settings =
          status == Table.Status.CREATING
              ? List.of()
              : PeerClient.orFail(
                  replica.region(),
                  () ->
                      scaling.change(
                          table,
                          global,
                          replica,
                          changes.getOrDefault(replica.region(), List.of())));
      write(
          table,
          settings,
          out.object()
              .string("RegionName", replica.region())
              .string("ReplicaStatus", status.name()));
      out.end();
    }
    return Response.ok(out.endArray().end());
  }

  /// Returns the changes by region. Those of write capacity apply to all regions.
  private static Map<String, List<ScalingSetting>> changes(
      Members request, Table table, GlobalTable global) {
    if (!global.isSettled()) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_IN_USE,
          "Attempt to change a resource which is still in use: Table is being updated: "
              + table.name());
    }
    Map<String, ScalingSetting> writes = new TreeMap<>();
    put(request.get(WRITES), table, "", true, writes);
    request
        .get(INDEXES, List.of())
        .forEach(index -> put(index.get(INDEX_WRITES), table, index.get(INDEX_NAME), true, writes));
    Map<String, Map<String, ScalingSetting>> reads = new TreeMap<>();
    for (Members replica : request.get(REPLICAS, List.of())) {
      if (global.definition().find(replica.need(REGION)) == null) {
        throw ApiException.validation(
            "Table " + table.name() + " has no replica in " + replica.need(REGION));
      }
      Map<String, ScalingSetting> own =
          reads.computeIfAbsent(replica.need(REGION), _ -> new TreeMap<>());
      put(replica.get(READS), table, "", false, own);
      replica
          .get(REPLICA_INDEXES, List.of())
          .forEach(index ->
              put(index.get(INDEX_READS), table, index.get(REPLICA_INDEX_NAME), false, own));
    }
    if (writes.isEmpty() && reads.values().stream().allMatch(Map::isEmpty)) {
      throw ApiException.validation("The request contains no auto scaling update");
    }
    Map<String, List<ScalingSetting>> changes = new TreeMap<>();
    for (GlobalDefinition.Replica replica : global.definition().replicas()) {
      changes.put(
          replica.region(),
          Stream.concat(
                  writes.values().stream(),
                  reads.getOrDefault(replica.region(), Map.of()).values().stream())
              .toList());
    }
    return changes;
  }

  private static void put(
      @Nullable Members update,
      Table table,
      @Nullable String index,
      boolean writes,
      Map<String, ScalingSetting> changes) {
    if (index == null) {
      throw ApiException.validation(
          "IndexName is required in the update of a global secondary index");
    }
    if (update != null) {
      changes.put(index, AutoScalingUpdate.parse(update, table, index, writes));
    }
  }

  private static void write(Table table, List<ScalingSetting> settings, JsonOut out) {
    write("ReplicaProvisioned", "", settings, out);
    out.array("GlobalSecondaryIndexes");
    for (TableIndex index : table.derivedState().secondaryIndexes()) {
      write(
          "Provisioned",
          index.name(),
          settings,
          out.object()
              .string("IndexName", index.name())
              .string("IndexStatus", index.status().name()));
      out.end();
    }
    out.endArray();
  }

  private static void write(
      String prefix, String index, List<ScalingSetting> settings, JsonOut out) {
    for (ScalingSetting setting : settings) {
      if (setting.index().equals(index)) {
        write(
            setting.target(),
            out.object(
                prefix + (setting.writes() ? "Write" : "Read") + "CapacityAutoScalingSettings"));
        out.end();
      }
    }
  }

  private static void write(@Nullable ScalableTarget target, JsonOut out) {
    if (target == null) {
      out.bool("AutoScalingDisabled", true);
    } else {
      out.number("MinimumUnits", target.min())
          .number("MaximumUnits", target.max())
          .string("AutoScalingRoleArn", ScalingRole.arn(target));
    }
    out.array("ScalingPolicies");
    ScalableTarget.@Nullable TargetTracking policy = target == null ? null : target.policy();
    if (policy != null) {
      out.object()
          .string("PolicyName", policy.name())
          .object("TargetTrackingScalingPolicyConfiguration")
          .bool("DisableScaleIn", policy.onlyOut())
          .number("ScaleInCooldown", policy.inCooldownSeconds())
          .number("ScaleOutCooldown", policy.outCooldownSeconds())
          .decimal("TargetValue", policy.percent())
          .end()
          .end();
    }
    out.endArray();
  }
}
