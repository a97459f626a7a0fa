package dev.evenkeel.control.availability;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.platform.environment.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Creates the [InternalTable]s. Methods block.
public record InternalTables(Catalogue catalogue, Arns arns, Clock time) {
  private static final KeySchema KEYS =
      new KeySchema(
          new KeySchema.KeyAttribute(InternalTable.PARTITION_KEY, AttributeValue.Type.S),
          new KeySchema.KeyAttribute(InternalTable.SORT_KEY, AttributeValue.Type.S));

  /// Returns the table if it can serve requests. Does not block.
  public @Nullable Table find(InternalTable which) {
    @Nullable Table table = catalogue.find(which.tableName());
    return table != null && table.isInternal() && table.servesItems() ? table : null;
  }

  /// Adds the table to the catalogue, unless it exists. Autoadmin then creates its partitions.
  public void create(InternalTable which, int partitions) {
    String name = which.tableName();
    if (catalogue.find(name) != null) {
      return;
    }
    long millis = time.wallMillis();
    long id = catalogue.newTableId(partitions);
    TableSchema schema = new TableSchema(id, name, KEYS, List.of()).withPartitionCount(partitions);
    TableCapacity capacity =
        TableCapacity.onDemand(TableCapacity.OnDemandMaximum.NONE, TableCapacity.Warm.ON_DEMAND);
    catalogue.create(
        new Table(
            new Table.Identity(schema, InternalTable.uuid(id), arns.table(name), millis),
            KEYS.attributes(),
            new TableSettings(
                    capacity, null, TableSettings.History.NONE, null, true, false, null, Map.of())
                .createdAt(millis),
            DerivedState.NONE.withExpiry(new Expiry(InternalTable.EXPIRY, Expiry.Status.ENABLING)),
            new TreeMap<>(),
            null,
            Table.Status.CREATING));
  }
}
