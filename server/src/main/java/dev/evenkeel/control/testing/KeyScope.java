package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import java.util.List;
import java.util.stream.Collectors;

/// The items of a table whose primary key begins with some values. It names the table, because a
/// table's ID changes with each reset.
///
/// @param key no value for the whole table, one for a partition key, or two
record KeyScope(String table, List<AttributeValue> key) {
  static KeyScope of(ItemWrite write) {
    return new KeyScope(write.table().name(), write.keyValues());
  }

  boolean overlaps(KeyScope other) {
    int common = Math.min(key.size(), other.key.size());
    return table.equals(other.table) && key.subList(0, common).equals(other.key.subList(0, common));
  }

  /// Estimates the retained memory.
  long bytes() {
    long bytes = 100;
    for (AttributeValue value : key) {
      bytes +=
          value instanceof AttributeValue.S(var text)
              ? 2L * text.length()
              : KeySchema.KeyAttribute.bytes(value);
    }
    return bytes;
  }

  String text() {
    return (table + " " + key.stream().map(KeyScope::text).collect(Collectors.joining("/")))
        .strip();
  }

  private static String text(AttributeValue value) {
    return switch (value) {
      case AttributeValue.S(var text) -> text;
      case AttributeValue.N(var number) -> number.toPlainString();
      default -> "(binary)";
    };
  }
}
