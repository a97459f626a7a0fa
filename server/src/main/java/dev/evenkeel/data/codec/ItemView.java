package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.AttributeValue;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads individual attributes of an item, or of a map in it. The total cost is proportional to the
/// item size plus the number of reads, never to their product.
///
/// The first few lookups each scan the item. After that, a single scan records the offsets of all
/// attributes. Large values are decoded only once. Not thread-safe.
public final class ItemView {
  /// Number of lookups that scan the item before offsets are cached. Most requests need fewer.
  private static final int SCANS_MAX = 8;

  /// Minimum encoded size at which a decoded value is cached.
  private static final int CACHED_BYTES_MIN = 256;

  private final byte[] bytes;

  /// Offset of the attribute count.
  private final int body;

  private int scans;

  /// Offset of each attribute's value. Null until there have been enough lookups to justify it.
  private @Nullable Map<String, Integer> offsets;

  private @Nullable Map<String, AttributeValue> decoded;
  private @Nullable Map<String, ItemView> maps;

  /// @param item null is treated as an item with no attributes
  public ItemView(@Nullable BinaryItem item) {
    this((item == null ? BinaryItem.EMPTY : item).reader());
  }

  private ItemView(ItemReader atCount) {
    bytes = atCount.array();
    body = atCount.position();
  }

  public boolean has(String name) {
    return offset(name) >= 0;
  }

  /// Returns the attribute's decoded value, or null if the attribute is absent.
  public @Nullable AttributeValue get(String name) {
    AttributeValue cached = decoded == null ? null : decoded.get(name);
    if (cached != null) {
      return cached;
    }
    int at = offset(name);
    if (at < 0) {
      return null;
    }
    ItemReader reader = new ItemReader(bytes, at);
    AttributeValue value = reader.value();
    if (reader.position() - at >= CACHED_BYTES_MIN) {
      decoded = decoded == null ? new HashMap<>() : decoded;
      decoded.put(name, value);
    }
    return value;
  }

  /// Returns a view of the attribute's members, or null if it is absent or is not a map.
  public @Nullable ItemView members(String name) {
    int at = offset(name);
    ItemReader reader = new ItemReader(bytes, at);
    if (at < 0 || !reader.enterMap()) {
      return null;
    }
    maps = maps == null ? new HashMap<>() : maps;
    return maps.computeIfAbsent(name, _ -> new ItemView(reader));
  }

  /// Returns the offset of the attribute's value, or −1 if the attribute is absent.
  private int offset(String name) {
    if (offsets == null && scans < SCANS_MAX) {
      scans++;
      return new ItemReader(bytes, body).find(name);
    }
    offsets = offsets == null ? allOffsets() : offsets;
    return offsets.getOrDefault(name, -1);
  }

  private Map<String, Integer> allOffsets() {
    ItemReader reader = new ItemReader(bytes, body);
    int count = reader.varint();
    Map<String, Integer> all = HashMap.newHashMap(count);
    for (int left = count; left > 0; left--) {
      all.put(reader.text(), reader.position());
      reader.skipValue();
    }
    return all;
  }
}
