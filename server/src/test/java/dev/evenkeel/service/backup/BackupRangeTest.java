package dev.evenkeel.service.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.service.archive.Records;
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

  private final MemoryObjectStore archive = new MemoryObjectStore();

  /// Writes a backup of a table with the given partition count, in chunks of a few items.
  private List<Backup.Part> writeBackup(int partitions) throws IOException {
    List<Backup.Part> parts = new ArrayList<>();
    for (Partition partition : new Partitioning(2, partitions).all()) {
      String directory = "backups/" + partition.group();
      List<List<BinaryItem>> chunks =
          items(partition).values().stream().gather(Gatherers.windowFixed(7)).toList();
      for (int number = 0; number < chunks.size(); number++) {
        Records records = new Records();
        chunks.get(number).forEach(item -> records.add(item.bytes()));
        records.write(archive, String.format(Locale.ROOT, "%s/%06d", directory, number));
      }
      parts.add(new Backup.Part(partition, directory, chunks.size(), 0, 0));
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
    List<Backup.Part> parts = writeBackup(before);
    TableSchema table = new TableSchema(1_000, "copy", KEYS, List.of()).withPartitionCount(after);

    for (Partition partition : table.partitioning().all()) {
      BackupRange range = new BackupRange(archive, parts, table, partition, _ -> {});
      List<Bytes> keys = new ArrayList<>();
      range.load(
          new PreloadSource.Target() {
            @Override
            public void accept(List<Command> commands) {
              for (Command command : commands) {
                command
                    .mutations()
                    .forEach(put -> keys.add(new Bytes(((Command.Mutation.Put) put).key())));
              }
            }

            @Override
            public void reserveMemory() {}
          });
      assertThat(keys).containsExactlyElementsOf(items(partition).keySet());
    }
  }
}
