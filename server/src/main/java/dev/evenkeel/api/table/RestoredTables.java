package dev.evenkeel.api.table;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Derivation;
import dev.evenkeel.model.Limits;
import dev.evenkeel.model.LocalIndex;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Restoration;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableCapacity;
import dev.evenkeel.model.TableCapacity.BillingMode;
import dev.evenkeel.model.TableIndex;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.model.TableSettings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Adds the target table of a restore to the catalogue. As on AWS, the table keeps the source's
/// keys, indexes, capacity and encryption, but not its stream, TTL, tags, policy or deletion
/// protection.
public final class RestoredTables {
  private static final GlobalIndexShape GLOBAL_INDEX =
      new GlobalIndexShape("GlobalSecondaryIndex", true);

  private final Environment environment;
  private final Tables tables;
  private final TableJson json;
  private final Settling settling;
  private final InitialPartitions partitions;
  private final ResourceIds ids;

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
      vectorIndexes = input.optional("VectorIndexOverride", AbsentShapes.VECTOR_INDEXES);
    }
  }

  public RestoredTables(TableService service) {
    this.environment = service.environment();
    this.tables = service.tables();
    this.json = service.json();
    this.settling = service.settling();
    this.partitions = service.partitions();
    this.ids = service.ids();
  }

  /// Builds the new table from the source table and the request's overrides.
  ///
  /// @param source the source table at the time of the backup
  /// @throws ApiException if the name is taken, or the request specifies an index that the source
  ///     did not have
  public Table of(Members request, Shapes shapes, Table source, Restoration restoration) {
    AbsentFeatures.refuseIndexes(request, shapes.vectorIndexes);
    TableCapacity capacity = capacity(request, shapes, source.settings().capacity());
    RestoredIndexes indexes = new RestoredIndexes(source, capacity);
    List<LocalIndex> local = indexes.local(request.get(shapes.localIndexes));
    @Nullable List<Members> wanted = request.get(shapes.globalIndexes);
    List<TableIndex> global =
        indexes.global(wanted == null ? null : wanted.stream().map(GLOBAL_INDEX::read).toList());
    boolean keyed =
        request.has(shapes.encryption)
            ? EncryptionRules.keyed(request, shapes.encryption, tables.arns())
            : source.settings().keyed();
    String name = request.need(shapes.target);
    checkNew(name);
    long now = environment.clock().wallMillis();
    int count = count(capacity, source.schema().partitioning());
    TableSchema schema =
        new TableSchema(tables.catalogue().newTableId(count), name, source.schema().keys(), local)
            .divided(count);
    return new Table(
            new Table.Identity(schema, ids.table(), tables.arns().table(name), now),
            source.definitions(),
            new TableSettings(
                    capacity, null, TableSettings.History.NONE, null, false, keyed, null, Map.of())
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
    if (!tables.catalogue().create(table)) {
      throw exists(table.name());
    }
    settling.await(table);
    return json.answer("TableDescription", table);
  }

  /// Returns at least as many partitions as the source had, so that the new ones start no larger
  /// than the source's.
  private int count(TableCapacity capacity, Partitioning source) {
    return Math.max(
        partitions.count(capacity.warm()), Math.min(source.count(), Partitioning.COUNT_MAX));
  }

  private void checkNew(String name) {
    settling.awaitRest(name);
    if (tables.catalogue().find(name) != null) {
      throw exists(name);
    }
    tables.checkRoom();
  }

  private static ApiException exists(String name) {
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
    CapacityRules asked =
        new CapacityRules(
            CapacityRules.TABLE,
            next.name(),
            request.get(shapes.provisioned),
            request.get(shapes.onDemand),
            null);
    TableCapacity capacity = asked.created();
    asked.checkQuota(tables.arns().region());
    return capacity;
  }

  private Derivation derivation(List<TableIndex> indexes) {
    Derivation derivation = Derivation.NONE;
    for (TableIndex index : indexes) {
      int count = count(index.capacity(), index.definition().partitioning());
      derivation =
          derivation.plus(
              GlobalIndexRules.numbered(index, tables.catalogue().newTableId(count), count));
    }
    return derivation;
  }
}
