package dev.evenkeel.data.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The attributes that form a primary key or an index key.
///
/// @param partition the partition key
/// @param sort the sort key, or null
public record KeySchema(KeyAttribute partition, @Nullable KeyAttribute sort) {
  /// The name and type of a key attribute. The type is S, N or B.
  public record KeyAttribute(String name, AttributeValue.Type type) {
    /// Returns a key value's size for length checks. A number counts as 1, since it is never empty
    /// or too long.
    public static int bytes(AttributeValue value) {
      return switch (value) {
        case AttributeValue.S(var text) -> text.getBytes(UTF_8).length;
        case AttributeValue.B(var bytes) -> bytes.length();
        default -> 1;
      };
    }
  }

  public boolean hasSort() {
    return sort != null;
  }

  /// Returns the number of attributes: 1 or 2.
  public int size() {
    return sort == null ? 1 : 2;
  }

  public boolean contains(String name) {
    return partition.name().equals(name) || (sort != null && sort.name().equals(name));
  }

  /// Returns the key attributes, partition key first.
  public List<KeyAttribute> attributes() {
    return sort == null ? List.of(partition) : List.of(partition, sort);
  }
}
