package dev.evenkeel.frontend.api.table;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.CapacityRules;
import dev.evenkeel.frontend.api.schema.EncryptionRules;
import dev.evenkeel.frontend.api.schema.GlobalIndexRules;
import dev.evenkeel.frontend.api.schema.GlobalIndexShape;
import dev.evenkeel.frontend.api.schema.InitialPartitions;
import dev.evenkeel.frontend.api.schema.KeyRules;
import dev.evenkeel.frontend.api.schema.LocalIndexRules;
import dev.evenkeel.frontend.api.schema.ProjectionRules;
import dev.evenkeel.frontend.api.schema.StreamRules;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.schema.TableShapes.Definition;
import dev.evenkeel.frontend.api.schema.TableShapes.KeyElement;
import dev.evenkeel.frontend.api.schema.UnsupportedParameters;
import dev.evenkeel.frontend.api.schema.VectorIndexRules;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import dev.evenkeel.platform.environment.Environment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Adds a table to the catalogue. Autoadmin then creates its partitions.
final class CreateTable implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("CreateTableInput");
  private static final Member<List<Members>> DEFINITIONS =
      INPUT.optional("AttributeDefinitions", Definition.LIST);
  private static final Member<String> TABLE_NAME = INPUT.required("TableName", Shape.tableName());
  private static final Member<List<Members>> KEY_SCHEMA =
      INPUT.optional("KeySchema", KeyElement.LIST);
  private static final Member<List<Members>> LOCAL_INDEXES =
      INPUT.optional("LocalSecondaryIndexes", LocalIndexRules.LIST);
  private static final GlobalIndexShape GLOBAL_INDEX =
      new GlobalIndexShape("GlobalSecondaryIndex", true);
  private static final Member<List<Members>> GLOBAL_INDEXES =
      INPUT.optional("GlobalSecondaryIndexes", Shape.list(GLOBAL_INDEX.structure));
  private static final Member<String> BILLING_MODE =
      INPUT.optional("BillingMode", TableShapes.BILLING_MODE);
  private static final Member<Members> PROVISIONED =
      INPUT.optional("ProvisionedThroughput", TableShapes.Throughput.SHAPE);
  private static final Member<Members> STREAM =
      INPUT.optional("StreamSpecification", TableShapes.Stream.SHAPE);
  private static final Member<Members> ENCRYPTION =
      INPUT.optional("SSESpecification", TableShapes.Encryption.SHAPE);
  private static final Member<List<Members>> TAGS = INPUT.optional("Tags", TableShapes.Tag.LIST);
  private static final Member<String> TABLE_CLASS =
      INPUT.optional("TableClass", TableShapes.TABLE_CLASS);
  private static final Member<Boolean> DELETION_PROTECTION =
      INPUT.optional("DeletionProtectionEnabled", Shape.bool());
  private static final Member<Members> WARM =
      INPUT.optional("WarmThroughput", TableShapes.Warm.SHAPE);
  private static final Member<String> POLICY = INPUT.optional("ResourcePolicy", Shape.string());
  private static final Member<Members> ON_DEMAND =
      INPUT.optional("OnDemandThroughput", TableShapes.OnDemand.SHAPE);
  private static final Member<String> GLOBAL_SOURCE =
      INPUT.optional("GlobalTableSourceArn", Shape.tableName());
  private static final Member<String> GLOBAL_MODE =
      INPUT.optional("GlobalTableSettingsReplicationMode", TableShapes.REPLICATION_MODE);
  private static final Member<List<Members>> VECTOR_INDEXES =
      INPUT.optional("VectorIndexes", VectorIndexRules.LIST);
  private static final Structure SHAPE = INPUT.build();

  private final Environment environment;
  private final TableResolver tables;
  private final Catalogue catalogue;
  private final Arns arns;
  private final InitialPartitions partitions;
  private final TableJson json;
  private final TableWaiter waiter;
  private final PolicyRules policies;
  private final ResourceIds ids;
  private final TableQuotas quotas;
  private final EncryptionRules encryption;
  private final StreamStarts streamStarts;

  CreateTable(TableService service, PolicyRules policies) {
    this.environment = service.environment();
    this.tables = service.tables();
    this.catalogue = tables.catalogue();
    this.arns = tables.arns();
    this.policies = policies;
    this.partitions = service.partitions();
    this.json = service.json();
    this.waiter = service.waiter();
    this.ids = service.ids();
    this.quotas = service.quotas();
    this.encryption = service.encryption();
    this.streamStarts = service.streamStarts();
  }

  /// A validated table definition.
  private record TableSpec(
      String name,
      KeySchema keys,
      List<KeySchema.KeyAttribute> definitions,
      List<LocalIndex> indexes,
      List<TableIndex> globalIndexes,
      TableSettings settings,
      StreamRules stream) {}

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    String table = request.need(TABLE_NAME);
    List<Members> tags = request.get(TAGS, List.of());
    Needs.Keys keys = TagRules.conditionKeys(tags);
    needs.table(table, null, keys);
    if (!tags.isEmpty()) {
      needs.table("dynamodb:TagResource", table, null, keys);
    }
    if (request.has(POLICY)) {
      needs.table("dynamodb:PutResourcePolicy", table, null, keys);
    }
  }

  @Override
  public Response run(Members request) {
    Table table = newTable(request, 1);
    add(table);
    waiter.await(table);
    Set<String> warmed = new HashSet<>(request.has(WARM) ? Set.of("") : Set.of());
    request.get(GLOBAL_INDEXES, List.of()).stream()
        .map(GLOBAL_INDEX::read)
        .filter(index -> index.warm() != null)
        .forEach(index -> warmed.add(index.name()));
    return json.created(table, warmed);
  }

  /// Validates a request, and returns its table without adding it.
  Table newTable(Members request, int partitionsMin) {
    rejectUnsupportedFeatures(request);
    SortedMap<String, String> tags = TagRules.tags(request.get(TAGS, List.of()));
    TableSpec spec = parse(request);
    long nowMillis = environment.clock().wallMillis();
    @Nullable String policy = request.get(POLICY);
    @Nullable ResourcePolicy written =
        policy == null ? null : policies.written(policy, false, null, nowMillis);
    waiter.awaitStable(spec.name());
    checkNew(spec.name());
    // Applications repeat CreateTable at every start, and expect the error for an existing table.
    encryption.checkChange(null, spec.settings());
    int count = Math.max(partitionsMin, partitions.count(spec.settings().capacity().warm()));
    TableSchema schema =
        new TableSchema(catalogue.newTableId(count), spec.name(), spec.keys(), spec.indexes())
            .withPartitionCount(count);
    Table table =
        new Table(
            new Table.Identity(schema, ids.table(), arns.table(spec.name()), nowMillis),
            spec.definitions(),
            spec.settings().createdAt(nowMillis),
            derivation(spec, nowMillis),
            tags,
            written,
            Table.Status.CREATING);
    quotas.checkCreation(table);
    return table;
  }

  void add(Table table) {
    if (!catalogue.create(table)) {
      // Wait first, because a client that learns that the table exists will use it next.
      waiter.awaitStable(table.name());
      throw exists(table.name());
    }
  }

  private static void rejectUnsupportedFeatures(Members request) {

    UnsupportedParameters.reject(request, GLOBAL_SOURCE);
    UnsupportedParameters.reject(request, GLOBAL_MODE);
  }

  private TableSpec parse(Members request) {
    checkKeysGiven(request);
    String name = arns.tableName(request.need(TABLE_NAME));

    CapacityRules capacityRules =
        new CapacityRules(
            CapacityRules.TABLE,
            request.get(BILLING_MODE),
            request.get(PROVISIONED),
            request.get(ON_DEMAND),
            request.get(WARM));
    TableCapacity capacity = capacityRules.created();
    capacityRules.checkQuota(arns.region());
    StreamRules stream = StreamRules.ofCreation(request, STREAM);
    if (request.need(KEY_SCHEMA).size() == 2 && request.need(DEFINITIONS).size() == 2) {
      // This error precedes the one for an attribute that is defined twice.
      KeyRules.checkDistinct(request.need(KEY_SCHEMA));
    }
    KeyRules rules = new KeyRules(request.need(DEFINITIONS));
    KeySchema keys = rules.tableKeys(request.need(KEY_SCHEMA));
    List<LocalIndex> indexes =
        new LocalIndexRules(rules, keys).ofNewTable(request.get(LOCAL_INDEXES));
    @Nullable List<Members> requested = request.get(GLOBAL_INDEXES);
    List<TableIndex> global =
        new ArrayList<>(
            new GlobalIndexRules(rules, keys, capacity.mode())
                .ofNewTable(
                    requested == null ? null : requested.stream().map(GLOBAL_INDEX::read).toList(),
                    indexes));
    global.addAll(new VectorIndexRules(rules, keys).ofNewTable(request.get(VECTOR_INDEXES)));
    VectorIndexRules.check(rules.definitions(), indexes, global, capacity);
    ProjectionRules.checkProjected(indexes, global);
    rules.checkAllUsed(keys, indexes, global);
    return new TableSpec(
        name, keys, rules.definitions(), indexes, global, settings(request, capacity), stream);
  }

  private DerivedState derivation(TableSpec spec, long nowMillis) {
    DerivedState derivation =
        spec.stream().created(DerivedState.NONE, streamStarts.millis(spec.name(), nowMillis));
    for (TableIndex index : spec.globalIndexes()) {
      int count = partitions.count(index.capacity().warm());
      derivation =
          derivation.plus(GlobalIndexRules.numbered(index, catalogue.newTableId(count), count));
    }
    return derivation;
  }

  private TableSettings settings(Members request, TableCapacity capacity) {
    @Nullable String tableClass = request.get(TABLE_CLASS);
    return new TableSettings(
            capacity,
            null,
            TableSettings.History.NONE,
            tableClass == null
                ? null
                : new TableSettings.ChosenClass(TableSettings.TableClass.valueOf(tableClass), 0),
            request.get(DELETION_PROTECTION, false),
            false,
            null,
            Map.of())
        .withKey(EncryptionRules.requestedKey(request, ENCRYPTION, arns));
  }

  /// The service model makes both members optional, because a global table replica inherits them
  /// from its source.
  private static void checkKeysGiven(Members request) {
    for (Member<?> member : List.of(DEFINITIONS, KEY_SCHEMA)) {
      if (!request.has(member)) {
        throw ValidationMessages.ofConstraint(null, member.name(), "Member must not be null");
      }
    }
  }

  private void checkNew(String name) {
    if (InternalTable.isName(name)) {
      throw ApiException.validation("The table name is reserved for internal use: " + name);
    }
    if (catalogue.find(name) != null) {
      throw exists(name);
    }
    tables.checkTableQuota();
  }

  private ApiException exists(String name) {
    @Nullable Table table = catalogue.find(name);
    if (table != null && table.visibleStatus() == Table.Status.CREATING) {
      return TableStates.inUse("created", table);
    }
    return ApiException.of(ApiException.Kind.RESOURCE_IN_USE, "Table already exists: " + name);
  }
}
