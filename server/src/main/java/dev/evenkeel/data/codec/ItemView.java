package dev.evenkeel.data.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads individual attributes of an item. The total cost is proportional to the item size plus the
/// number of reads, never to their product.
///
/// The first few lookups each scan the item. After that, a single scan records the offsets of all
/// attributes. Large values are decoded only once. Not thread-safe.
public final class ItemView {
  /// Number of lookups that scan the item before offsets are cached. Most requests need fewer.
  private static final int SCANS_MAX = 8;

  /// Minimum encoded size at which a decoded value is cached.
  private static final int CACHED_BYTES_MIN = 256;

  private final @Nullable BinaryItem item;
  private int scans;

  /// Offset of each attribute's value. Null until there have been enough lookups to justify it.
  private @Nullable Map<String, Integer> offsets;

  private @Nullable Map<String, AttributeValue> decoded;

  /// @param item null is treated as an item with no attributes
  public ItemView(@Nullable BinaryItem item) {
    this.item = item;
  }

  public boolean has(String name) {
    return item != null && offset(item, name) >= 0;
  }

  /// Returns the attribute's decoded value, or null if the attribute is absent.
  public @Nullable AttributeValue get(String name) {
    if (item == null) {
      return null;
    }
    AttributeValue cached = decoded == null ? null : decoded.get(name);
    if (cached != null) {
      return cached;
    }
    int at = offset(item, name);
    if (at < 0) {
      return null;
    }
    ItemReader reader = new ItemReader(item.bytes(), at);
    AttributeValue value = reader.value();
    if (reader.position() - at >= CACHED_BYTES_MIN) {
      decoded = decoded == null ? new HashMap<>() : decoded;
      decoded.put(name, value);
    }
    return value;
  }

  /// Returns the offset of the attribute's value, or −1 if the attribute is absent.
  private int offset(BinaryItem source, String name) {
    if (offsets == null && scans < SCANS_MAX) {
      scans++;
      return source.find(name.getBytes(UTF_8));
    }
    offsets = offsets == null ? source.valueOffsets() : offsets;
    return offsets.getOrDefault(name, -1);
  }
}
