package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.engine.storage.Cursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Rebuilds the catalogue of an archived timeline. Methods block.
record ArchivedCatalogue(ArchiveReader reader, ScratchStore.Opener stores) {

  /// Returns the catalogue at the end of its unbroken log.
  SystemTableSnapshot at(LogEnd end) throws IOException {
    SortedMap<Long, Long> slots = new TreeMap<>();
    slots.put(end.group(), end.slot());
    return read(new PartitionRebuilder(reader, ArchiveContext.SYSTEM, LogCut.at(slots), stores));
  }

  /// @param micros in µs since the epoch
  SystemTableSnapshot at(long micros) throws IOException {
    return read(new PartitionRebuilder(reader, ArchiveContext.SYSTEM, micros, stores));
  }

  private static SystemTableSnapshot read(PartitionRebuilder rebuilder) throws IOException {
    List<BinaryItem> items = new ArrayList<>();
    rebuilder.rebuild(
        _ -> true,
        (store, partition) -> {
          StoredKeys.Range range = PartitionKeys.items(partition);
          try (Cursor cursor = store.scanOnce(range.from(), range.to())) {
            while (cursor.next()) {
              items.add(BinaryItem.parse(cursor.value()));
            }
          }
        });
    return new SystemTableSnapshot(items);
  }
}
