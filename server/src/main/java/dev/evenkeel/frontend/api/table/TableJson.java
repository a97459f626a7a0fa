package dev.evenkeel.frontend.api.table;

import dev.evenkeel.cluster.catalogue.TableStatistics;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableCapacity.OnDemandMaximum;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.data.model.VectorSpec;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.service.stream.TableStream;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes table descriptions as JSON.
public final class TableJson {
  private final TableStatistics statistics;
  private final Clock clock;
  private final Arns arns;

  TableJson(TableStatistics statistics, Clock clock, Arns arns) {
    this.statistics = statistics;
    this.clock = clock;
    this.arns = arns;
  }

  /// Returns a response with the table's description in the member `name`.
  public Response respond(String name, Table table) {
    JsonOut out = JsonOut.start();
    write(name, table, Occasion.ANY, out);
    return Response.ok(out);
  }

  /// How a response differs from the description of a table.
  ///
  /// @param warmed in the response to CreateTable, the indexes for which the request has a warm
  ///   throughput, with an empty name for the table; otherwise null
  /// @param removedKey the key that the request has just turned off, as in [TableSettings#kmsKey],
  ///   or null
  /// @param isUpdate whether this is the response to UpdateTable
  private record Occasion(
      @Nullable Set<String> warmed, @Nullable String removedKey, boolean isUpdate) {
    static final Occasion ANY = new Occasion(null, null, false);

    /// Returns null if the response omits the warm throughput.
    @Nullable String warmStatus(String index, String usual) {
      return warmed == null ? usual : warmed.contains(index) ? "UPDATING" : null;
    }
  }

  /// Returns the CreateTable response.
  ///
  /// @param warmed the indexes for which the request has a warm throughput, with an empty name for
  ///   the table
  Response created(Table table, Set<String> warmed) {
    JsonOut out = JsonOut.start();
    write("TableDescription", table, new Occasion(warmed, null, false), out);
    return Response.ok(out);
  }

  /// Returns the UpdateTable response, which still shows a key that the request has turned off.
  Response updated(TableSettings before, Table table) {
    JsonOut out = JsonOut.start();
    boolean removesKey = before.keyed() && !table.settings().keyed();
    write(
        "TableDescription",
        table,
        new Occasion(null, removesKey ? before.kmsKey() : null, true),
        out);
    return Response.ok(out);
  }

  /// Returns the DeleteTable response, which omits the table's keys, indexes and creation time.
  Response deleted(Table table) {
    JsonOut out = JsonOut.start().object("TableDescription");
    out.string("TableName", table.name()).string("TableStatus", table.status().name());
    billing(table.settings().capacity(), table.settings().history(), true, out);
    identity(table, out);
    out.bool("DeletionProtectionEnabled", table.settings().deletionProtected());
    return Response.ok(out.end());
  }

  private void write(String name, Table table, Occasion occasion, JsonOut out) {
    out.object(name);
    definitions(table, out);
    out.string("TableName", table.name());
    keys(table.schema().keys(), out);
    out.string("TableStatus", table.visibleStatus().name());
    out.seconds("CreationDateTime", table.identity().createdMillis());
    capacity(table, occasion, out);
    identity(table, out);
    localIndexes(table, out);
    globalIndexes(table, occasion, out);
    vectorIndexes(table, index -> size(table, index, status(table, index, out)), out);
    stream(table.derivedState().streams(), table.arn(), out);
    if (table.global() != null) {
      ReplicaJson.write(table.global(), out);
    }
    TableSettings.ChosenClass chosen = table.settings().tableClass();
    if (chosen != null) {
      out.object("TableClassSummary").string("TableClass", chosen.tableClass().name());
      optionalSeconds("LastUpdateDateTime", chosen.changedMillis(), out);
      out.end();
    }
    if (occasion.removedKey != null) {
      encryption("UPDATING", occasion.removedKey, arns, out);
    } else if (table.settings().keyed()) {
      encryption("ENABLED", table.settings().kmsKey(), arns, out);
    }
    RestoreState restoration = table.restoreState();
    if (restoration != null && !restoration.isImport()) {
      out.object("RestoreSummary");
      if (!restoration.backupArn().isEmpty()) {
        out.string("SourceBackupArn", restoration.backupArn());
      }
      out.string("SourceTableArn", restoration.sourceArn())
          .seconds("RestoreDateTime", restoration.restoreMillis())
          .bool("RestoreInProgress", true)
          .end();
    }
    out.bool("DeletionProtectionEnabled", table.settings().deletionProtected());
    out.end();
  }

  /// @param key as in [TableSettings#kmsKey]
  public static void encryption(String status, String key, Arns arns, JsonOut out) {
    out.object("SSEDescription")
        .string("Status", status)
        .string("SSEType", "KMS")
        .string("KMSMasterKeyArn", key.isEmpty() ? arns.tableKey() : key)
        .end();
  }

  private static void definitions(Table table, JsonOut out) {
    out.array("AttributeDefinitions");
    table.definitions().stream()
        .sorted(Comparator.comparing(KeySchema.KeyAttribute::name))
        .forEach(attribute ->
            out.object()
                .string("AttributeName", attribute.name())
                .string("AttributeType", attribute.type().name())
                .end());
    out.endArray();
  }

  private void identity(Table table, JsonOut out) {
    TableStatistics.Size size = statistics.items(table);
    out.number("TableSizeBytes", size.bytes()).number("ItemCount", size.items());
    out.string("TableArn", table.arn()).string("TableId", table.identity().uuid());
  }

  private void capacity(Table table, Occasion occasion, JsonOut out) {
    TableCapacity capacity = table.settings().capacity();
    @Nullable TableCapacity pending = occasion.isUpdate ? table.settings().pending() : null;
    if (pending == null) {
      billing(capacity, table.settings().history(), occasion.warmed == null, out);
    } else {
      // AWS reports a switch to on-demand at once, but new units only when they take effect.
      billing(
          pending.onDemand() ? pending : capacity, announced(table.settings(), pending), true, out);
    }
    maximum(capacity.maximum(), out);
    warm(capacity, occasion.warmStatus("", warmStatus(table).name()), out);
  }

  /// Returns the history with the times of a change that has only begun. A switch to on-demand
  /// counts as a decrease.
  private TableSettings.History announced(TableSettings settings, TableCapacity pending) {
    TableCapacity old = settings.capacity();
    long now = clock.wallMillis();
    boolean increases =
        pending.readUnits() > old.readUnits() || pending.writeUnits() > old.writeUnits();
    boolean decreases =
        pending.readUnits() < old.readUnits() || pending.writeUnits() < old.writeUnits();
    TableSettings.History history = settings.history();
    return new TableSettings.History(
        increases ? now : history.lastIncreaseMillis(),
        decreases ? now : history.lastDecreaseMillis(),
        history.decreasesOn(now),
        history.lastOnDemandMillis());
  }

  private void billing(
      TableCapacity capacity, TableSettings.History history, boolean showsLastSwitch, JsonOut out) {
    provisioned(capacity, history, out);
    if (capacity.onDemand() || history.lastOnDemandMillis() != 0) {
      for (String name : List.of("BillingMode", "TableThroughputMode")) {
        out.object(name + "Summary").string(name, capacity.mode().name());
        optionalSeconds(
            "LastUpdateToPayPerRequestDateTime",
            showsLastSwitch ? history.lastOnDemandMillis() : 0,
            out);
        out.end();
      }
    }
  }

  private void provisioned(TableCapacity capacity, TableSettings.History history, JsonOut out) {
    out.object("ProvisionedThroughput");
    optionalSeconds("LastIncreaseDateTime", history.lastIncreaseMillis(), out);
    optionalSeconds("LastDecreaseDateTime", history.lastDecreaseMillis(), out);
    out.number("NumberOfDecreasesToday", history.decreasesOn(clock.wallMillis()));
    out.number("ReadCapacityUnits", capacity.readUnits());
    out.number("WriteCapacityUnits", capacity.writeUnits());
    out.end();
  }

  /// @param status null to write nothing
  static void warm(TableCapacity capacity, @Nullable String status, JsonOut out) {
    if (status == null) {
      return;
    }
    out.object("WarmThroughput")
        .number("ReadUnitsPerSecond", capacity.warm().readUnits())
        .number("WriteUnitsPerSecond", capacity.warm().writeUnits())
        .string("Status", status)
        .end();
  }

  private static Table.Status warmStatus(Table table) {
    TableCapacity pending = table.settings().pending();
    TableCapacity capacity = table.settings().capacity();
    // Warm throughput that only follows a change of the units or the mode stays ACTIVE.
    boolean changing =
        pending != null
            && !pending.warm().equals(capacity.warm())
            && pending.readUnits() == capacity.readUnits()
            && pending.writeUnits() == capacity.writeUnits();
    return table.status() == Table.Status.UPDATING && !changing
        ? Table.Status.ACTIVE
        : table.status();
  }

  private static void maximum(OnDemandMaximum maximum, JsonOut out) {
    if (!maximum.equals(OnDemandMaximum.NONE)) {
      out.object("OnDemandThroughput");
      bound("MaxReadRequestUnits", maximum.readUnits(), out);
      bound("MaxWriteRequestUnits", maximum.writeUnits(), out);
      out.end();
    }
  }

  private static void bound(String name, long units, JsonOut out) {
    if (units != OnDemandMaximum.UNBOUNDED) {
      out.number(name, units);
    }
  }

  private void localIndexes(Table table, JsonOut out) {
    if (table.schema().localIndexes().isEmpty()) {
      return;
    }
    out.array("LocalSecondaryIndexes");
    for (LocalIndex index : table.schema().localIndexes()) {
      TableStatistics.Size size = statistics.entries(table, index.number());
      out.object().string("IndexName", index.name());
      keys(index.keys(), out);
      projection(index.projection(), index.nonKeyAttributes(), out);
      out.number("IndexSizeBytes", size.bytes()).number("ItemCount", size.items());
      out.string("IndexArn", table.indexArn(index.name())).end();
    }
    out.endArray();
  }

  private static void stream(TableStreams streams, String tableArn, JsonOut out) {
    StreamSettings current = streams.current();
    if (current != null) {
      out.object("StreamSpecification")
          .bool("StreamEnabled", true)
          .string("StreamViewType", current.view().name())
          .end();
    }
    StreamSettings latest = streams.latest();
    if (latest != null) {
      out.string("LatestStreamLabel", latest.label());
      out.string("LatestStreamArn", TableStream.arn(tableArn, latest.label()));
    }
  }

  public static void projection(
      LocalIndex.Projection projection, List<String> nonKeyAttributes, JsonOut out) {
    out.object("Projection").string("ProjectionType", projection.name());
    if (!nonKeyAttributes.isEmpty()) {
      out.strings("NonKeyAttributes", nonKeyAttributes.stream().sorted().toList());
    }
    out.end();
  }

  private void globalIndexes(Table table, Occasion occasion, JsonOut out) {
    if (table.derivedState().secondaryIndexes().isEmpty()) {
      return;
    }
    out.array("GlobalSecondaryIndexes");
    for (TableIndex index : table.derivedState().secondaryIndexes()) {
      globalIndex(table, index, occasion, out);
    }
    out.endArray();
  }

  private void globalIndex(Table table, TableIndex index, Occasion occasion, JsonOut out) {
    GlobalIndex definition = index.definition();
    out.object().string("IndexName", index.name());
    out.array("KeySchema");
    definition.keys().partition().forEach(attribute -> key(attribute, "HASH", out));
    definition.keys().sort().forEach(attribute -> key(attribute, "RANGE", out));
    out.endArray();
    projection(definition.projection(), definition.nonKeyAttributes(), out);
    status(table, index, out);
    provisioned(index.capacity(), index.history(), out);
    maximum(index.capacity().maximum(), out);
    warm(index.capacity(), occasion.warmStatus(index.name(), index.status().name()), out);
    size(table, index, out);
    out.end();
  }

  private static JsonOut status(Table table, TableIndex index, JsonOut out) {
    out.string("IndexStatus", index.status().name());
    if (index.status() == TableIndex.Status.CREATING && table.status() != Table.Status.CREATING) {
      out.bool("Backfilling", index.backfilling());
    }
    return out;
  }

  private void size(Table table, TableIndex index, JsonOut out) {
    // The response to UpdateTable shows the state before the backfill, which may have ended by now.
    TableStatistics.Size size =
        index.isAllocating() ? new TableStatistics.Size(0, 0) : statistics.entries(index);
    out.number("IndexSizeBytes", size.bytes()).number("ItemCount", size.items());
    out.string("IndexArn", table.indexArn(index.name()));
  }

  /// Writes the definitions of a table's vector indexes, if it has any.
  ///
  /// @param more writes further members of each index
  public static void vectorIndexes(Table table, Consumer<TableIndex> more, JsonOut out) {
    if (table.derivedState().vectorIndexes().isEmpty()) {
      return;
    }
    out.array("VectorIndexes");
    for (TableIndex index : table.derivedState().vectorIndexes()) {
      VectorSpec spec = Objects.requireNonNull(index.definition().vector());
      out.object().string("IndexName", index.name());
      out.object("VectorAttribute").string("AttributeName", spec.attribute()).end();
      out.number("Dimensions", spec.dimensions())
          .string("DistanceFunction", spec.function().name());
      if (!spec.schema().isEmpty()) {
        out.array("SearchSchema");
        for (VectorSpec.Element element : spec.schema()) {
          out.object().string("AttributeName", element.attribute().name());
          out.string("SearchSchemaElementType", element.isHash() ? "HASH" : "INLINE_FILTER").end();
        }
        out.endArray();
      }
      projection(index.definition().projection(), index.definition().nonKeyAttributes(), out);
      more.accept(index);
      out.end();
    }
    out.endArray();
  }

  public static void keys(KeySchema keys, JsonOut out) {
    out.array("KeySchema");
    key(keys.partition(), "HASH", out);
    KeySchema.KeyAttribute sort = keys.sort();
    if (sort != null) {
      key(sort, "RANGE", out);
    }
    out.endArray();
  }

  public static void key(KeySchema.KeyAttribute attribute, String type, JsonOut out) {
    out.object().string("AttributeName", attribute.name()).string("KeyType", type).end();
  }

  private static void optionalSeconds(String name, long millis, JsonOut out) {
    if (millis != 0) {
      out.seconds(name, millis);
    }
  }
}
