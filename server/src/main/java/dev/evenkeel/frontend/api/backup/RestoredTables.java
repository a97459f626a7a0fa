package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableCapacity.BillingMode;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.CapacityRules;
import dev.evenkeel.frontend.api.schema.EncryptionRules;
import dev.evenkeel.frontend.api.schema.GlobalIndexRules;
import dev.evenkeel.frontend.api.schema.GlobalIndexShape;
import dev.evenkeel.frontend.api.schema.InitialPartitions;
import dev.evenkeel.frontend.api.schema.LocalIndexRules;
import dev.evenkeel.frontend.api.schema.RestoredIndexes;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.schema.VectorIndexRules;
import dev.evenkeel.frontend.api.table.ResourceIds;
import dev.evenkeel.frontend.api.table.TableJson;
import dev.evenkeel.frontend.api.table.TableQuotas;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.api.table.TableWaiter;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds the target table of a restore to the catalogue. As on AWS, the table keeps the source's
/// keys, indexes, capacity and encryption, but not its warm throughput, stream, TTL, tags, policy
/// or deletion protection.
public final class RestoredTables {
  private static final GlobalIndexShape GLOBAL_INDEX =
      new GlobalIndexShape("GlobalSecondaryIndex", true);

  private final Environment environment;
  private final TableResolver tables;
  private final EncryptionRules encryption;
  private final TableJson json;
  private final TableWaiter waiter;
  private final InitialPartitions partitions;
  private final ResourceIds ids;
  private final TableQuotas quotas;

  /// The shape of a new table's name.
  public static final Shape<String> NAME =
      Shape.name(Limits.TABLE_NAME_CHARS_MIN, Limits.TABLE_NAME_CHARS_MAX);

  /// The request members that describe the new table.
  public static final class Shapes {
    private final Member<String> target;
    private final Member<String> billingMode;
    private final Member<List<Members>> globalIndexes;
    private final Member<List<Members>> localIndexes;
    private final Member<Members> provisioned;
    private final Member<Members> onDemand;
    private final Member<Members> encryption;
    private final Member<List<Members>> vectorIndexes;

    /// @param target the member for the new table's name, which must be declared before these
    public Shapes(Structure.Builder input, Member<String> target) {
      this.target = target;
      billingMode = input.optional("BillingModeOverride", TableShapes.BILLING_MODE);
      globalIndexes =
          input.optional("GlobalSecondaryIndexOverride", Shape.list(GLOBAL_INDEX.structure));
      localIndexes = input.optional("LocalSecondaryIndexOverride", LocalIndexRules.LIST);
      provisioned = input.optional("ProvisionedThroughputOverride", TableShapes.Throughput.SHAPE);
      onDemand = input.optional("OnDemandThroughputOverride", TableShapes.OnDemand.SHAPE);
      encryption = input.optional("SSESpecificationOverride", TableShapes.Encryption.SHAPE);
      vectorIndexes = input.optional("VectorIndexOverride", VectorIndexRules.LIST);
    }
  }

  public RestoredTables(TableService service) {
    this.environment = service.environment();
    this.tables = service.tables();
    this.encryption = service.encryption();
    this.json = service.json();
    this.waiter = service.waiter();
    this.partitions = service.partitions();
    this.ids = service.ids();
    this.quotas = service.quotas();
  }

  /// Builds the new table from the source table and the request's overrides.
  ///
  /// @param source the source table at the time of the backup
  /// @throws ApiException if the name is taken, or the request specifies an index that the source
  ///   did not have
  public Table of(Members request, Shapes shapes, Table source, RestoreState restoration) {
    TableCapacity capacity =
        capacity(request, shapes, source.settings().capacity().withDefaultWarm());
    RestoredIndexes indexes = new RestoredIndexes(source, capacity);
    List<LocalIndex> local = indexes.local(request.get(shapes.localIndexes));
    @Nullable List<Members> requested = request.get(shapes.globalIndexes);
    List<TableIndex> global =
        new ArrayList<>(
            indexes.global(
                requested == null ? null : requested.stream().map(GLOBAL_INDEX::read).toList()));
    global.addAll(indexes.vector(request.get(shapes.vectorIndexes)));
    VectorIndexRules.check(source.definitions(), local, global, capacity);
    @Nullable String key =
        request.has(shapes.encryption)
            ? EncryptionRules.requestedKey(request, shapes.encryption, tables.arns())
            : key(source);
    encryption.checkChange(source.settings(), source.settings().withKey(key));
    return table(request.need(shapes.target), source, capacity, local, global, restoration)
        .withSettings(settings -> settings.withKey(key));
  }

  /// Builds the new table without overrides.
  public Table of(String name, Table source, RestoreState restoration) {
    TableCapacity capacity = source.settings().capacity().withDefaultWarm();
    RestoredIndexes indexes = new RestoredIndexes(source, capacity);
    List<TableIndex> global =
        Stream.concat(indexes.global(null).stream(), indexes.vector(null).stream()).toList();
    return table(name, source, capacity, indexes.local(null), global, restoration)
        .withSettings(settings -> settings.withKey(key(source)));
  }

  private static @Nullable String key(Table source) {
    return source.settings().keyed() ? source.settings().kmsKey() : null;
  }

  private Table table(
      String name,
      Table source,
      TableCapacity capacity,
      List<LocalIndex> local,
      List<TableIndex> global,
      RestoreState restoration) {
    checkNew(name);
    long now = environment.clock().wallMillis();
    int count = count(capacity, source.schema().partitioning());
    TableSchema schema =
        new TableSchema(tables.catalogue().newTableId(count), name, source.schema().keys(), local)
            .withPartitionCount(count);
    return new Table(
            new Table.Identity(schema, ids.table(), tables.arns().table(name), now),
            source.definitions(),
            new TableSettings(
                    capacity, null, TableSettings.History.NONE, null, false, false, null, Map.of())
                .createdAt(now),
            derivation(global),
            new TreeMap<>(),
            null,
            Table.Status.CREATING,
            restoration)
        .withOnlyUsedDefinitions();
  }

  /// @throws ApiException if a table with that name already exists
  public Response create(Table table) {
    add(table);
    return respond(table);
  }

  /// @throws ApiException if a table with that name already exists
  public void add(Table table) {
    quotas.checkCreation(table);
    if (!tables.catalogue().create(table)) {
      throw exists(table.name());
    }
  }

  Response respond(Table added) {
    waiter.await(added);
    return json.respond("TableDescription", added);
  }

  /// Deletes an added table unless it has already loaded its items, and returns whether it is
  /// deleted.
  boolean abandon(Table added) {
    while (true) {
      @Nullable Table now = tables.catalogue().owner(added.id());
      if (now == null || !now.isLoading()) {
        return now == null || now.status() == Table.Status.DELETING;
      }
      tables.catalogue().replace(now, now.withRestoreAbandoned());
    }
  }

  /// Returns at least as many partitions as the source had, so that the new ones start no larger
  /// than the source's.
  private int count(TableCapacity capacity, Partitioning source) {
    return Math.max(
        partitions.count(capacity.warm()), Math.min(source.count(), Partitioning.COUNT_MAX));
  }

  /// @throws ApiException if the name is taken, or there are too many tables
  public void checkNew(String name) {
    waiter.awaitStable(name);
    if (tables.catalogue().find(name) != null) {
      throw exists(name);
    }
    tables.checkTableQuota();
  }

  private ApiException exists(String name) {
    @Nullable Table table = tables.catalogue().find(name);
    @Nullable RestoreState restore =
        table == null || table.status() == Table.Status.DELETING ? null : table.restoreState();
    if (restore != null && !restore.isImport()) {
      return ApiException.of(
          ApiException.Kind.TABLE_IN_USE,
          restore.backupArn().isEmpty()
              ? "Table is in the process of being created: " + name
              : "Table: "
                  + name
                  + " is already being restored from backup: "
                  + restore.backupArn());
    }
    return ApiException.of(ApiException.Kind.TABLE_ALREADY_EXISTS, "Table already exists: " + name);
  }

  private TableCapacity capacity(Members request, Shapes shapes, TableCapacity source) {
    @Nullable String mode = request.get(shapes.billingMode);
    boolean isChosen =
        mode != null || request.has(shapes.provisioned) || request.has(shapes.onDemand);
    if (!isChosen) {
      return source;
    }
    BillingMode next = mode == null ? source.mode() : BillingMode.valueOf(mode);
    if (next == BillingMode.PROVISIONED && !request.has(shapes.provisioned)) {
      if (source.mode() == BillingMode.PROVISIONED && !request.has(shapes.onDemand)) {
        return source;
      }
      throw ApiException.validation(
          "One or more parameter values were invalid: Must override ProvisionedThroughput if"
              + " BillingMode is overridden to PROVISIONED");
    }
    CapacityRules capacityRules =
        new CapacityRules(
            CapacityRules.TABLE,
            next.name(),
            request.get(shapes.provisioned),
            request.get(shapes.onDemand),
            null);
    TableCapacity capacity = capacityRules.created();
    capacityRules.checkQuota(tables.arns().region());
    return capacity;
  }

  private DerivedState derivation(List<TableIndex> indexes) {
    DerivedState derivation = DerivedState.NONE;
    for (TableIndex index : indexes) {
      int count = count(index.capacity(), index.definition().partitioning());
      derivation =
          derivation.plus(
              GlobalIndexRules.numbered(index, tables.catalogue().newTableId(count), count));
    }
    return derivation;
  }

  /// Declares what a restore needs on its target: as in AWS, full access to the items.
  static void needTarget(String target, Needs needs) {
    for (String action :
        List.of(
            "Scan", "Query", "GetItem", "PutItem", "UpdateItem", "DeleteItem", "BatchWriteItem")) {
      needs.table("dynamodb:" + action, target, null, Needs.Keys.NONE);
    }
  }
}
