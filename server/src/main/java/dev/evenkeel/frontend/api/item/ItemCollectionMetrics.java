package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.wire.JsonOut;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The size of an item collection, reported as a range in GB. Applies only to tables with local
/// secondary indexes.
record ItemCollectionMetrics(String keyName, AttributeValue partition, long bytes) {
  /// The size in a table without local indexes.
  static final long UNKNOWN = -1;

  private static final double BYTES_PER_GB = 1024.0 * 1024 * 1024;

  static ItemCollectionMetrics of(TableSchema table, AttributeValue partition, long bytes) {
    return new ItemCollectionMetrics(table.keys().partition().name(), partition, bytes);
  }

  /// Whether there is a size to report. Tables without local indexes have no item collection limit.
  boolean isKnown() {
    return bytes >= 0;
  }

  /// Writes the `ItemCollectionMetrics` member for several tables. A collection appears once, with
  /// the size after its last write.
  static void write(JsonOut out, Map<String, List<ItemCollectionMetrics>> byTable) {
    out.object("ItemCollectionMetrics");
    byTable.forEach((tableName, ofTable) -> {
      out.array(tableName);
      Map<AttributeValue, ItemCollectionMetrics> distinct = new LinkedHashMap<>();
      ofTable.forEach(each -> distinct.put(each.partition, each));
      for (ItemCollectionMetrics collection : distinct.values()) {
        out.object();
        collection.members(out);
        out.end();
      }
      out.endArray();
    });
    out.end();
  }

  /// Writes the members into the currently open JSON object.
  void members(JsonOut out) {
    out.object("ItemCollectionKey").name(keyName);
    out.value(partition);
    out.end().array("SizeEstimateRangeGB");
    double low = Math.floor(bytes / BYTES_PER_GB);
    for (double bound : List.of(low, low + 1)) {
      out.generator().writeNumber(bound);
    }
    out.endArray();
  }
}
