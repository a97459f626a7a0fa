package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalDefinition.Departure;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.ItemVersion;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.SharedSettings;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableSettings.TableClass;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Encodes the state of a global table for the catalogue, and its definition for other regions.
/// Each list of constants is encoded by index, so only append to it.
public final class GlobalTableCodec {
  private static final int VERSION = 0x01;
  private static final int BYTES_TYPICAL = 512;

  private static final List<GlobalTable.Phase> PHASES =
      List.of(
          GlobalTable.Phase.FILLING,
          GlobalTable.Phase.INDEXING,
          GlobalTable.Phase.ACTIVE,
          GlobalTable.Phase.DRAINED);
  private static final List<Departure> DEPARTURES =
      List.of(Departure.NONE, Departure.DELETE, Departure.DISASSOCIATE);
  private static final List<TableClass> CLASSES =
      List.of(TableClass.STANDARD, TableClass.STANDARD_INFREQUENT_ACCESS);
  private static final List<TableCapacity.BillingMode> BILLING_MODES =
      List.of(TableCapacity.BillingMode.PROVISIONED, TableCapacity.BillingMode.PAY_PER_REQUEST);

  private GlobalTableCodec() {}

  public static byte[] encode(GlobalTable table) {
    return write(table, new WireWriter(BYTES_TYPICAL).int8(VERSION)).finish();
  }

  public static GlobalTable table(WireReader in) throws IOException {
    return new GlobalTable(
        definition(in), replica(in), in.oneOf(PHASES), in.int64(), in.int64(), in.bool());
  }

  public static WireWriter write(GlobalTable table, WireWriter out) {
    write(table.definition(), out);
    write(table.self(), out);
    return out.oneOf(PHASES, table.phase())
        .int64(table.applied())
        .int64(table.settled())
        .bool(table.isProtected());
  }

  /// Decodes a state from the store, where a checksum protects it.
  public static GlobalTable decode(byte[] stored) {
    try {
      WireReader in = new WireReader(stored);
      in.version(VERSION);
      GlobalTable table = table(in);
      in.end();
      return table;
    } catch (IOException e) {
      throw new IllegalStateException("cannot decode the state of a global table", e);
    }
  }

  public static void write(GlobalDefinition definition, WireWriter out) {
    out.int64(definition.id()).int64(definition.generation()).int64(definition.membership());
    out.int64(definition.capacityGeneration()).varint(definition.nextNumber());
    write(definition.settings(), out.list(definition.replicas(), replica -> write(replica, out)));
  }

  public static GlobalDefinition definition(WireReader in) throws IOException {
    GlobalDefinition definition =
        new GlobalDefinition(
            in.int64(),
            in.int64(),
            in.int64(),
            in.int64(),
            in.varint(),
            in.list(GlobalDefinition.REPLICAS_MAX, () -> replica(in)),
            settings(in));
    if (definition.replicas().isEmpty()) {
      throw in.malformed("a global table without replicas");
    }
    return definition;
  }

  public static void write(ItemVersion version, WireWriter out) {
    out.int64(version.micros()).varint(version.replica());
  }

  public static ItemVersion version(WireReader in) throws IOException {
    return new ItemVersion(in.int64(), in.varint());
  }

  private static void write(GlobalDefinition.Replica replica, WireWriter out) {
    out.varint(replica.number()).text(replica.region()).text(replica.regionId());
    out.int64(replica.table()).int64(replica.added()).oneOf(DEPARTURES, replica.departure());
    out.list(
        replica.overrides().reads().entrySet(),
        each ->
            out.text(each.getKey())
                .int64(each.getValue().provisioned())
                .int64(each.getValue().maximum()));
    @Nullable TableClass tableClass = replica.overrides().tableClass();
    out.bool(tableClass != null);
    if (tableClass != null) {
      out.oneOf(CLASSES, tableClass);
    }
  }

  private static GlobalDefinition.Replica replica(WireReader in) throws IOException {
    return new GlobalDefinition.Replica(
        in.varint(),
        in.text(),
        in.text(),
        in.int64(),
        in.int64(),
        in.oneOf(DEPARTURES),
        overrides(in));
  }

  private static SharedSettings.Overrides overrides(WireReader in) throws IOException {
    Map<String, SharedSettings.Reads> reads = new TreeMap<>();
    for (int left = in.count(1 + Limits.PARTITIONED_INDEXES_MAX); left > 0; left--) {
      reads.put(in.text(), new SharedSettings.Reads(in.int64(), in.int64()));
    }
    return new SharedSettings.Overrides(reads, in.bool() ? in.oneOf(CLASSES) : null);
  }

  private static void write(SharedSettings settings, WireWriter out) {
    SchemaCodec.write(settings.keys(), out);
    SchemaCodec.writeLocalIndexes(settings.localIndexes(), out);
    out.varint(settings.indexes().size());
    for (SharedSettings.Index index : settings.indexes()) {
      SchemaCodec.write(index.definition(), out);
      write(index.capacity(), out);
    }
    write(settings.capacity(), out);
    out.oneOf(SchemaCodec.VIEWS, settings.stream()).optionalText(settings.expiryAttribute());
    out.bool(settings.keyed()).oneOf(CLASSES, settings.tableClass());
  }

  private static SharedSettings settings(WireReader in) throws IOException {
    return new SharedSettings(
        SchemaCodec.keys(in),
        SchemaCodec.localIndexes(in),
        in.list(
            Limits.PARTITIONED_INDEXES_MAX,
            () -> new SharedSettings.Index(SchemaCodec.globalIndex(in), capacity(in))),
        capacity(in),
        in.oneOf(SchemaCodec.VIEWS),
        in.optionalText(),
        in.bool(),
        in.oneOf(CLASSES));
  }

  private static void write(TableCapacity capacity, WireWriter out) {
    out.oneOf(BILLING_MODES, capacity.mode())
        .int64(capacity.readUnits())
        .int64(capacity.writeUnits());
    out.int64(capacity.maximum().readUnits()).int64(capacity.maximum().writeUnits());
    out.int64(capacity.warm().readUnits()).int64(capacity.warm().writeUnits());
  }

  private static TableCapacity capacity(WireReader in) throws IOException {
    return new TableCapacity(
        in.oneOf(BILLING_MODES),
        in.int64(),
        in.int64(),
        new TableCapacity.OnDemandMaximum(in.int64(), in.int64()),
        new TableCapacity.Warm(in.int64(), in.int64()));
  }
}
