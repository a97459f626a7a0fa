package dev.evenkeel.data.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Changes to the attributes of an item, or to the members of a map in it. Everything else is
/// copied without being decoded. Not thread-safe.
public final class ItemChanges {
  /// By encoded name, which is the order of an item's attributes.
  private final NavigableMap<byte[], Change> changes = new TreeMap<>(Arrays::compareUnsigned);

  /// Without a value and members, the change is a removal.
  private record Change(@Nullable AttributeValue value, @Nullable ItemChanges members) {}

  /// Adds or replaces an attribute. A null value removes it.
  public void set(String name, @Nullable AttributeValue value) {
    changes.put(name.getBytes(UTF_8), new Change(value, null));
  }

  /// Changes the members of an attribute, which must exist and be a map.
  public void changeMembers(String name, ItemChanges members) {
    changes.put(name.getBytes(UTF_8), new Change(null, members));
  }

  /// Returns a changed copy of the item.
  public BinaryItem applyTo(BinaryItem item) {
    ItemWriter writer = ItemWriter.sizedFor(item);
    merge(item.reader(), writer);
    return writer.finish();
  }

  /// @param reader positioned at the count of a map's members; advanced past them on return
  private void merge(ItemReader reader, ItemWriter writer) {
    int left = reader.varint();
    for (Map.Entry<byte[], Change> entry : changes.entrySet()) {
      byte[] name = entry.getKey();
      for (; left > 0 && reader.compareName(name) < 0; left--) {
        writer.copyAttribute(reader);
      }
      boolean exists = left > 0 && reader.compareName(name) == 0;
      if (exists) {
        reader.skipBytes(reader.varint());
        left--;
      }
      write(name, entry.getValue(), exists ? reader : null, writer);
    }
    for (; left > 0; left--) {
      writer.copyAttribute(reader);
    }
  }

  /// @param old positioned at the old value and advanced past it; null if there is none
  private static void write(
      byte[] name, Change change, @Nullable ItemReader old, ItemWriter writer) {
    if (change.members != null) {
      if (old == null || !old.enterMap()) {
        throw new IllegalArgumentException("only a map has members to change");
      }
      writer.name(name).startMap();
      change.members.merge(old, writer);
      writer.end();
      return;
    }
    if (old != null) {
      old.skipValue();
    }
    if (change.value != null) {
      writer.name(name).value(change.value);
    }
  }
}
