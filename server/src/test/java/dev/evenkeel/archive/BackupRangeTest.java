package dev.evenkeel.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.KeySchema;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.partition.Command;
import dev.evenkeel.runtime.MemoryObjects;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupRangeTest {
  private static final int ITEMS = 600;
  private static final KeySchema KEYS =
      new KeySchema(new KeySchema.KeyAttribute("p", AttributeValue.Type.N), null);

  private final MemoryObjects archive = new MemoryObjects();

  /// Writes a backup of a table with the given partition count, in chunks of a few items.
  private List<Backup.Part> saved(int partitions) throws IOException {
    List<Backup.Part> parts = new ArrayList<>();
    for (Partition partition : new Partitioning(2, partitions).all()) {
      String folder = "backups/" + partition.group();
      List<List<BinaryItem>> pieces =
          items(partition).values().stream().gather(Gatherers.windowFixed(7)).toList();
      for (int number = 0; number < pieces.size(); number++) {
        Records records = new Records();
        pieces.get(number).forEach(item -> records.add(item.bytes()));
        records.write(
            new Outlet(archive, Packing.ZSTANDARD),
            String.format(Locale.ROOT, "%s/%06d", folder, number));
      }
      parts.add(new Backup.Part(partition, folder, pieces.size(), 0, 0));
    }
    return parts;
  }

  /// Returns the partition's items by stored key.
  private static SortedMap<Bytes, BinaryItem> items(Partition partition) {
    SortedMap<Bytes, BinaryItem> items = new TreeMap<>();
    for (int i = 0; i < ITEMS; i++) {
      byte[] key = StoredKeys.item(partition.table(), AttributeValue.N.of(i), null);
      if (PartitionKeys.isIn(partition, key)) {
        items.put(new Bytes(key), BinaryItem.of(Map.of("p", AttributeValue.N.of(i))));
      }
    }
    return items;
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 5", "3, 3", "3, 7", "7, 2", "2, 200", "200, 3"})
  void eachPartitionGetsItsItemsOnceAndInOrder(int before, int after) throws IOException {
    List<Backup.Part> parts = saved(before);
    TableSchema table = new TableSchema(1_000, "copy", KEYS, List.of()).divided(after);

    for (Partition partition : table.partitioning().all()) {
      BackupRange range = new BackupRange(archive, parts, table, partition);
      List<Bytes> keys = new ArrayList<>();
      while (range.hasNext()) {
        for (Command command : range.next()) {
          command
              .mutations()
              .forEach(put -> keys.add(new Bytes(((Command.Mutation.Put) put).key())));
        }
      }
      assertThat(keys).containsExactlyElementsOf(items(partition).keySet());
    }
  }
}
