package dev.evenkeel.simulation.global;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.ItemVersion;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The versions that regions have stored, read from their stores' writes. It knows the version of
/// each value, because every put in the scenario has a value of its own.
final class VersionHistory {
  private static final int VERSION_BYTES = Long.BYTES + Integer.BYTES;

  private final Map<String, ItemVersion> versions = new HashMap<>();

  /// The highest version that each region has had, by region and key.
  private final Map<String, Map<String, Stored>> highest = new TreeMap<>();

  /// The item that was written last. Its version record follows it in the same batch.
  private @Nullable BinaryItem lastItem;

  /// @param value null for a tombstone
  private record Stored(ItemVersion version, @Nullable String value) {
    Stored later(Stored other) {
      return other.version.isAbove(version) ? other : this;
    }
  }

  static boolean isTombstone(byte[] record) {
    return record.length > VERSION_BYTES;
  }

  /// Starts observing a region, whose items so far have the lowest version.
  void observe(Site site, Map<String, String> existing) {
    Map<String, Stored> own = new TreeMap<>();
    existing.forEach((key, value) -> own.put(key, new Stored(ItemVersion.ZERO, value)));
    existing.values().forEach(value -> versions.put(value, ItemVersion.ZERO));
    highest.put(site.name(), own);
    site.calls
        .region
        .machines()
        .forEach(machine -> machine.store().whenPut((key, value) -> onPut(own, key, value)));
  }

  private void onPut(Map<String, Stored> own, byte[] key, byte[] value) {
    if (StoredKeys.isItem(key)) {
      lastItem = BinaryItem.wrap(value);
    } else if (StoredKeys.isOf(StoredKeys.Kind.ITEM_VERSION, key)) {
      String name = StoredKeys.textKey(key);
      ItemVersion version =
          new ItemVersion(
              ByteBuffer.wrap(value).getLong(), ByteBuffer.wrap(value).getInt(Long.BYTES));
      if (isTombstone(value)) {
        own.merge(name, new Stored(version, null), Stored::later);
      } else if (lastItem != null
          && new AttributeValue.S(name).equals(lastItem.get("p"))
          && lastItem.get("v") instanceof AttributeValue.S(var text)) {
        // A snapshot has its version records first, and repeats only what the source has stored.
        if (versions.computeIfAbsent(text, _ -> version).equals(version)) {
          own.merge(name, new Stored(version, text), Stored::later);
        }
      }
    }
    lastItem = StoredKeys.isItem(key) ? lastItem : null;
  }

  ItemVersion of(String value) {
    return Objects.requireNonNull(versions.get(value), () -> "no version was stored for " + value);
  }

  /// Returns the items that all regions must end with.
  ///
  /// @param lost the region whose writes count only if another has received them
  Map<String, String> winners(String lost) {
    Map<String, Stored> winners = new TreeMap<>();
    highest.forEach((region, own) ->
        own.forEach((key, stored) -> {
          if (!region.equals(lost)) {
            winners.merge(key, stored, Stored::later);
          }
        }));
    Map<String, String> items = new TreeMap<>();
    winners.forEach((key, stored) -> items.compute(key, (_, _) -> stored.value));
    return items;
  }
}
