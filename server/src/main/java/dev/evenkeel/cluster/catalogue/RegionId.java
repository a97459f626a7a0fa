package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The region's unique ID, which is independent of its name and stored in the system item `region`.
/// The region's archive objects are stored under this ID.
public final class RegionId {
  private static final String KEY = "region";

  private RegionId() {}

  /// Returns the region's ID, storing a new one if necessary. Blocks.
  ///
  /// @param generator generates an ID if the region has none yet
  public static String of(SystemTable items, Supplier<String> generator) {
    while (true) {
      @Nullable BinaryItem item = items.get(KEY);
      if (item != null) {
        return TableItem.text(TableItem.value(item.toMap(), "id"));
      }
      Map<String, AttributeValue> first = new LinkedHashMap<>();
      first.put(SystemTable.KEY, new S(KEY));
      first.put(SystemTable.VERSION, N.of(1));
      first.put("id", new S(generator.get()));
      items.putIf(BinaryItem.of(first), null);
    }
  }
}
