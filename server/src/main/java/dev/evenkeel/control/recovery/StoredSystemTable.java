package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The system table in a store that no group serves. It reports failures as [UncheckedIOException].
record StoredSystemTable(ItemStore store) implements SystemTable {
  @Override
  public @Nullable BinaryItem get(String key) {
    try {
      byte @Nullable [] item = store.get(SystemPartition.storedKey(key));
      return item == null ? null : BinaryItem.parse(item);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<BinaryItem> all() {
    List<BinaryItem> items = new ArrayList<>();
    try {
      Pairs.forEach(
          store,
          StoredKeys.all(SystemPartition.ID, StoredKeys.Kind.ITEM),
          (_, item) -> items.add(BinaryItem.parse(item)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    items.sort(Comparator.comparing(SystemTable::key));
    return items;
  }

  @Override
  public boolean putIf(BinaryItem item, @Nullable BinaryItem expected) {
    return replace(SystemTable.key(item), expected, item);
  }

  @Override
  public boolean deleteIf(BinaryItem expected) {
    return replace(SystemTable.key(expected), expected, null);
  }

  private boolean replace(String key, @Nullable BinaryItem expected, @Nullable BinaryItem next) {
    if (!Objects.equals(get(key), expected)) {
      return false;
    }
    try {
      if (next == null) {
        Pairs.delete(store, SystemPartition.storedKey(key));
      } else {
        Pairs.put(store, SystemPartition.storedKey(key), next.bytes());
      }
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
