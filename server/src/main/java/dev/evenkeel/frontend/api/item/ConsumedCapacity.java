package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.codec.IndexCharges;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.wire.JsonOut;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Accumulates the capacity that a request consumed on one table, in half units, and writes it to
/// the response.
public final class ConsumedCapacity {
  private final String table;
  private long tableHalves;
  private @Nullable String kind;
  private final Map<String, Long> localIndexHalves = new TreeMap<>();
  private final Map<String, Long> globalIndexHalves = new TreeMap<>();
  private final Map<String, Long> vectorIndexBytes = new TreeMap<>();

  /// @param table the table name or ARN as given in the request
  public ConsumedCapacity(String table) {
    this.table = table;
  }

  /// Additionally reports the total as read or write units, as transactions do.
  ///
  /// @param member `ReadCapacityUnits` or `WriteCapacityUnits`
  ConsumedCapacity of(String member) {
    kind = member;
    return this;
  }

  ConsumedCapacity table(long halves) {
    tableHalves += halves;
    return this;
  }

  ConsumedCapacity localIndex(String index, long halves) {
    localIndexHalves.merge(index, halves, Long::sum);
    return this;
  }

  ConsumedCapacity globalIndex(String index, long halves) {
    globalIndexHalves.merge(index, halves, Long::sum);
    return this;
  }

  /// Adds the capacity that a write consumed on the table's indexes.
  ///
  /// @param charges see [IndexCharges]
  ConsumedCapacity indexes(TableSchema schema, Map<String, Long> charges) {
    Map<String, Long> vectors = IndexCharges.vectorBytes(charges);
    IndexCharges.halves(charges)
        .forEach((index, more) -> {
          if (vectors.containsKey(index)) {
            vectorIndexBytes.merge(index, vectors.get(index), Long::sum);
          } else if (schema.localIndexes().stream().anyMatch(local -> local.name().equals(index))) {
            localIndex(index, more);
          } else {
            globalIndex(index, more);
          }
        });
    return this;
  }

  /// Writes the `ConsumedCapacity` member if it was requested.
  ///
  /// @param requested the request's ReturnConsumedCapacity
  public void write(JsonOut out, @Nullable String requested) {
    if (isRequested(requested)) {
      out.object("ConsumedCapacity");
      members(out, requested);
      out.end();
    }
  }

  /// Writes a batch's `ConsumedCapacity` member, with one element per table, if it was requested.
  public static void write(
      JsonOut out, Collection<ConsumedCapacity> tables, @Nullable String requested) {
    if (isRequested(requested)) {
      out.array("ConsumedCapacity");
      for (ConsumedCapacity table : tables) {
        out.object();
        table.members(out, requested);
        out.end();
      }
      out.endArray();
    }
  }

  public ConsumedCapacity add(ConsumedCapacity more) {
    more.localIndexHalves.forEach(this::localIndex);
    more.globalIndexHalves.forEach(this::globalIndex);
    more.vectorIndexBytes.forEach(
        (index, bytes) -> vectorIndexBytes.merge(index, bytes, Long::sum));
    return table(more.tableHalves);
  }

  static boolean isRequested(@Nullable String requested) {
    return requested != null && !requested.equals("NONE");
  }

  /// Returns the total for the table and all its indexes.
  long totalHalves() {
    return tableHalves + sum(localIndexHalves) + sum(globalIndexHalves);
  }

  /// Writes the members into the currently open JSON object.
  void members(JsonOut out, @Nullable String requested) {
    units(out.string("TableName", table), totalHalves());
    if ("INDEXES".equals(requested)) {
      units(out.object("Table"), tableHalves).end();
      indexes("LocalSecondaryIndexes", localIndexHalves, out);
      indexes("GlobalSecondaryIndexes", globalIndexHalves, out);
      if (!vectorIndexBytes.isEmpty()) {
        out.object("VectorIndexes");
        vectorIndexBytes.forEach((index, bytes) ->
            out.object(index)
                .decimal("VectorWriteRequestBytes", (double) bytes)
                .decimal("VectorWriteRequestUnits", (double) bytes)
                .end());
        out.end();
      }
    }
  }

  private void indexes(String name, Map<String, Long> indexes, JsonOut out) {
    if (!indexes.isEmpty()) {
      out.object(name);
      indexes.forEach((index, halves) -> units(out.object(index), halves).end());
      out.end();
    }
  }

  private static long sum(Map<String, Long> halves) {
    return halves.values().stream().mapToLong(Long::longValue).sum();
  }

  private JsonOut units(JsonOut out, long halves) {
    out.decimal("CapacityUnits", Capacity.units(halves));
    return kind == null ? out : out.decimal(kind, Capacity.units(halves));
  }
}
