package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.CapacityRules;
import dev.evenkeel.frontend.api.schema.DecreaseQuota;
import dev.evenkeel.frontend.api.schema.EncryptionRules;
import dev.evenkeel.frontend.api.schema.GlobalIndexShape;
import dev.evenkeel.frontend.api.schema.GlobalIndexUpdates;
import dev.evenkeel.frontend.api.schema.InitialPartitions;
import dev.evenkeel.frontend.api.schema.ReplicaUpdate;
import dev.evenkeel.frontend.api.schema.StreamRules;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.schema.UnsupportedParameters;
import dev.evenkeel.frontend.api.schema.UnsupportedShapes;
import dev.evenkeel.frontend.api.schema.VectorIndexRules;
import dev.evenkeel.frontend.api.schema.VectorIndexUpdate;
import dev.evenkeel.frontend.api.table.RequestedChanges.Part;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Changes a table's settings. A capacity change takes effect when autoadmin makes the table ACTIVE
/// again. On-demand maximums, deletion protection, table class and encryption take effect
/// immediately. Global indexes are created, backfilled and deleted while the table stays available.
///
/// As on AWS, attribute definitions are ignored unless an index is created.
final class UpdateTable implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("UpdateTableInput");
  private static final Member<List<Members>> DEFINITIONS =
      INPUT.optional("AttributeDefinitions", TableShapes.Definition.LIST);
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Member<String> BILLING_MODE =
      INPUT.optional("BillingMode", TableShapes.BILLING_MODE);
  private static final Member<Members> PROVISIONED =
      INPUT.optional("ProvisionedThroughput", TableShapes.Throughput.SHAPE);
  private static final Member<List<Members>> GLOBAL_INDEX_UPDATES =
      INPUT.optional("GlobalSecondaryIndexUpdates", GlobalIndexShape.Updates.LIST);
  private static final Member<Members> STREAM =
      INPUT.optional("StreamSpecification", TableShapes.Stream.SHAPE);
  private static final Member<Members> ENCRYPTION =
      INPUT.optional("SSESpecification", TableShapes.Encryption.SHAPE);
  private static final Member<List<Members>> REPLICA_UPDATES =
      INPUT.optional("ReplicaUpdates", ReplicaUpdate.LIST);
  private static final Member<String> TABLE_CLASS =
      INPUT.optional("TableClass", TableShapes.TABLE_CLASS);
  private static final Member<Boolean> DELETION_PROTECTION =
      INPUT.optional("DeletionProtectionEnabled", Shape.bool());
  private static final Member<String> CONSISTENCY =
      INPUT.optional("MultiRegionConsistency", Shape.enumeration("EVENTUAL", "STRONG"));
  private static final Member<List<Members>> WITNESS_UPDATES =
      INPUT.optional("GlobalTableWitnessUpdates", UnsupportedShapes.WITNESS_UPDATES);
  private static final Member<Members> ON_DEMAND =
      INPUT.optional("OnDemandThroughput", TableShapes.OnDemand.SHAPE);
  private static final Member<Members> WARM =
      INPUT.optional("WarmThroughput", TableShapes.Warm.SHAPE);
  private static final Member<String> GLOBAL_MODE =
      INPUT.optional("GlobalTableSettingsReplicationMode", TableShapes.REPLICATION_MODE);
  private static final Member<List<Members>> VECTOR_INDEX_UPDATES =
      INPUT.optional("VectorIndexUpdates", VectorIndexUpdate.LIST);
  private static final Member<Boolean> DISASSOCIATION_PROTECTION =
      INPUT.optional("DisassociationProtectionEnabled", Shape.bool());

  /// Another name for `BillingMode`, which no SDK has.
  private static final Member<String> THROUGHPUT_MODE =
      INPUT.optional("TableThroughputMode", TableShapes.BILLING_MODE);

  private static final Structure SHAPE = INPUT.build();

  private final Clock clock;
  private final TableResolver tables;
  private final TableJson json;
  private final EncryptionRules encryption;
  private final TableWaiter waiter;
  private final InitialPartitions partitions;
  private final ReplicaChanges replicas;
  private final boolean enforcesCapacity;

  UpdateTable(TableService service, ReplicaChanges replicas, boolean enforcesCapacity) {
    this.replicas = replicas;
    this.clock = service.environment().clock();
    this.tables = service.tables();
    this.json = service.json();
    this.encryption = service.encryption();
    this.waiter = service.waiter();
    this.partitions = service.partitions();
    this.enforcesCapacity = enforcesCapacity;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    String table = request.need(TABLE_NAME);
    needs.table(table);
    for (ReplicaUpdate update : ReplicaUpdate.all(request.get(REPLICA_UPDATES, List.of()))) {
      if (update.action() == ReplicaUpdate.Action.CREATE) {
        // The new replica is a copy of every item, under another region's policies.
        needs.table("dynamodb:CreateTableReplica", table, null, Needs.Keys.NONE);
        needs.table("dynamodb:Scan", table, null, Needs.Keys.NONE);
      } else if (update.action() != ReplicaUpdate.Action.UPDATE) {
        needs.table("dynamodb:DeleteTableReplica", table, null, Needs.Keys.NONE);
      }
    }
  }

  @Override
  public Response run(Members request) {
    // AWS checks an ARN before the rest of the request.
    var _ = tables.arns().tableName(request.need(TABLE_NAME));
    rejectUnsupportedFeatures(request);
    CapacityRules capacity =
        new CapacityRules(
            CapacityRules.TABLE,
            request.get(request.has(BILLING_MODE) ? BILLING_MODE : THROUGHPUT_MODE),
            request.get(PROVISIONED),
            request.get(ON_DEMAND),
            request.get(WARM));
    GlobalIndexUpdates indexes =
        new GlobalIndexUpdates(
            request.get(GLOBAL_INDEX_UPDATES, List.of()), request.get(DEFINITIONS));
    VectorIndexUpdate vector =
        new VectorIndexUpdate(
            request.get(VECTOR_INDEX_UPDATES, List.of()), request.get(DEFINITIONS));
    RequestedChanges parts =
        parts(request, capacity, indexes).with(Part.INDEX_SET, !vector.isEmpty());
    checkAnythingGiven(request, parts);
    capacity.checkChange();
    StreamRules stream = StreamRules.ofUpdate(request, STREAM);
    @Nullable String kmsKey = EncryptionRules.requestedKey(request, ENCRYPTION, tables.arns());
    parts.checkCombination();
    if (request.has(REPLICA_UPDATES) || request.has(DISASSOCIATION_PROTECTION)) {
      return json.respond("TableDescription", changeReplicas(request));
    }
    capacity.checkQuota(tables.arns().region());
    long nowMillis = clock.wallMillis();
    int count = partitions.count(indexes.requestedForNewIndex());
    long newIndex =
        indexes.creates() || vector.creates() ? tables.catalogue().newTableId(count) : 0;
    AtomicReference<TableSettings> previous = new AtomicReference<>();
    Table updated =
        replicas.change(
            request.need(TABLE_NAME),
            table -> {
              previous.set(table.settings());
              checkState(table, indexes, vector, capacity);
              stream.checkKept(table);
              Table next =
                  table
                      .withSettings(settings -> changed(request, capacity, kmsKey, settings))
                      .withDerivedState(before -> stream.updated(before, table.name(), nowMillis));
              TableCapacity pending = next.settings().pending();
              TableCapacity newCapacity = pending == null ? next.settings().capacity() : pending;
              GlobalIndexUpdates.Allocation allocation =
                  new GlobalIndexUpdates.Allocation(newIndex, count);
              next =
                  VectorIndexRules.checked(
                      vector.applied(indexes.applied(next, newCapacity, allocation), allocation));
              if (enforcesCapacity) {
                DecreaseQuota.check(next, nowMillis);
                // Splits provide a higher throughput later, when no client can be told of a
                // failure.
                tables
                    .catalogue()
                    .requireRoomFor(missingPartitions(next) - missingPartitions(table));
              }
              boolean hasPendingWork =
                  pending != null || stream.given() || !indexes.isEmpty() || !vector.isEmpty();
              return hasPendingWork ? next.with(Table.Status.UPDATING) : next;
            });
    waiter.await(updated, now -> isInProgress(now, newIndex));
    return json.updated(Objects.requireNonNull(previous.get()), updated);
  }

  /// Returns how many partitions the table and its indexes still need for their throughput.
  private long missingPartitions(Table table) {
    TableSettings settings = table.settings();
    long missing = missing(table.schema().partitioning(), settings.capacity(), settings.pending());
    for (TableIndex index : table.derivedState().globalIndexes()) {
      missing += missing(index.definition().partitioning(), index.capacity(), index.pending());
    }
    return missing;
  }

  private int missing(
      Partitioning present, TableCapacity capacity, @Nullable TableCapacity pending) {
    return Math.max(
        0,
        partitions.count(Objects.requireNonNullElse(pending, capacity).warm()) - present.count());
  }

  private static void checkState(
      Table table, GlobalIndexUpdates indexes, VectorIndexUpdate vector, CapacityRules capacity) {
    indexes.checkOneAtATime(table);
    vector.checkOneAtATime(table, indexes);
    @Nullable String deleted = indexes.isEmpty() ? vector.deleted() : indexes.onlyDeleted();
    if (deleted == null || capacity.isSpecified()) {
      TableStates.checkChangeable(table);
    } else {
      TableStates.checkIndexDeletable(table, deleted);
    }
  }

  private Table changeReplicas(Members request) {
    String name = request.need(TABLE_NAME);
    return request.has(REPLICA_UPDATES)
        ? replicas.update(
            name, ReplicaUpdate.only(request.need(REPLICA_UPDATES), tables.arns().region()))
        : replicas.protect(name, request.need(DISASSOCIATION_PROTECTION));
  }

  private static RequestedChanges parts(
      Members request, CapacityRules capacity, GlobalIndexUpdates indexes) {
    boolean onDemand = "PAY_PER_REQUEST".equals(capacity.mode());
    return new RequestedChanges()
        .with(Part.REPLICAS, request.has(REPLICA_UPDATES))
        .with(Part.DISASSOCIATION_PROTECTION, request.has(DISASSOCIATION_PROTECTION))
        .with(Part.ENCRYPTION, request.has(ENCRYPTION))
        .with(Part.TABLE_CLASS, request.has(TABLE_CLASS))
        .with(Part.DELETION_PROTECTION, request.has(DELETION_PROTECTION))
        .with(Part.MAXIMA, capacity.maximum() != null)
        .with(Part.WARM_THROUGHPUT, capacity.warm() != null)
        .with(Part.STREAM, request.has(STREAM))
        .with(Part.UNITS, capacity.provisioned() != null || (capacity.mode() != null && !onDemand))
        .with(Part.ON_DEMAND, onDemand)
        .with(Part.INDEX_CAPACITY, indexes.changesCapacity())
        .with(Part.INDEX_SET, indexes.createsOrDeletes());
  }

  /// Whether the update is still in progress, which includes the time until a new index becomes
  /// readable.
  private static boolean isInProgress(Table table, long newIndex) {
    return table.status() == Table.Status.UPDATING
        || table.derivedState().globalIndexes().stream()
            .anyMatch(
                index -> index.id() == newIndex && index.status() == TableIndex.Status.CREATING);
  }

  private TableSettings changed(
      Members request, CapacityRules capacity, @Nullable String kmsKey, TableSettings settings) {
    TableSettings next = settings;
    if (capacity.isSpecified()) {
      next = next.changing(capacity.changed(settings.capacity()));
    }
    @Nullable Boolean deletionProtected = request.get(DELETION_PROTECTION);
    if (deletionProtected != null) {
      next = next.withDeletionProtected(deletionProtected);
    }
    @Nullable String tableClass = request.get(TABLE_CLASS);
    if (tableClass != null) {
      next = next.withTableClass(TableSettings.TableClass.valueOf(tableClass), clock.wallMillis());
    }
    if (request.has(ENCRYPTION)) {
      next = EncryptionRules.updated(next, kmsKey);
      encryption.checkChange(settings, next);
    }
    return next;
  }

  private static void rejectUnsupportedFeatures(Members request) {
    if ("STRONG".equals(request.get(CONSISTENCY))) {
      throw strongConsistency(request);
    }
    UnsupportedParameters.reject(request, WITNESS_UPDATES);
    if ("ENABLED_WITH_OVERRIDES".equals(request.get(GLOBAL_MODE))) {
      throw ApiException.validation(
          "Value 'ENABLED_WITH_OVERRIDES'  at 'GlobalTableSettingsReplicationMode' failed to satisfy"
              + " constraint: Only ENABLED and DISABLED settings replication are supported for a Regional Table.");
    }
    UnsupportedParameters.reject(request, GLOBAL_MODE);
  }

  /// AWS requires two more regions, each with a replica or a witness.
  private static ApiException strongConsistency(Members request) {
    ApiException unsupported =
        ApiException.validation(
            ApiException.notSupported(
                        "MultiRegionConsistency STRONG (multi-Region strong consistency)")
                    .getMessage()
                + "; one cluster across three sites gives the same guarantee, see docs/operate/distant-sites.md");
    int regions =
        request.get(REPLICA_UPDATES, List.of()).size()
            + request.get(WITNESS_UPDATES, List.of()).size();
    return regions == 1
        ? ApiException.validation(
            "Unsupported replica count for global tables with MultiRegionConsistency set to STRONG. "
                + unsupported.getMessage())
        : unsupported;
  }

  private static void checkAnythingGiven(Members request, RequestedChanges parts) {
    if (parts.isEmpty()) {
      throw ApiException.validation(
          "At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled,"
              + " GlobalSecondaryIndexUpdates, SSESpecification, ReplicaUpdates,"
              + " MultiAccountReplicaReady, ReplicaTransitRoleArn,"
              + (request.has(CONSISTENCY) ? "" : " MultiRegionConsistency,")
              + " DeletionProtectionEnabled, OnDemandThroughput, WarmThroughput or TableClass is"
              + " required");
    }
    if (request.has(GLOBAL_INDEX_UPDATES) && request.need(GLOBAL_INDEX_UPDATES).isEmpty()) {
      throw ApiException.validation(
          "One or more parameter values were invalid: List of GlobalSecondaryIndexUpdates is"
              + " empty");
    }
  }
}
