package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A typed value stored under one key of the [SystemTable]. This class maintains the item's key and
/// version. It caches nothing, and all methods block.
///
/// Every write is conditional on the whole item that was read, not only on its version. A stale
/// writer therefore cannot change a record that was deleted and created again.
public final class SystemRecord<T> {
  /// Converts a value to and from an item's attributes, other than the key and the version. A write
  /// keeps the attributes that the codec does not know; see [UnknownAttributes].
  public record Codec<T>(Function<T, ItemFields> encoder, Function<ItemFields, T> decoder) {
    /// Stores a number in one attribute.
    public static Codec<Long> number(String name) {
      return new Codec<>(value -> new ItemFields().put(name, value), item -> item.number(name));
    }

    /// Stores a value's `toString` in one attribute.
    public static <T> Codec<T> text(String name, Function<String, T> parser) {
      return new Codec<>(
          value -> new ItemFields().put(name, value.toString()),
          item -> parser.apply(item.text(name)));
    }

    public Stored<T> decode(BinaryItem item) {
      return new Stored<>(decoder.apply(ItemFields.of(item)), item);
    }

    ItemFields encode(String key, long version, T value) {
      return encoder.apply(value).put(SystemTable.KEY, key).put(SystemTable.VERSION, version);
    }
  }

  /// A value with the item that holds it. The item is the condition of a later write.
  public record Stored<T>(T value, BinaryItem item) {
    String key() {
      return SystemTable.key(item);
    }
  }

  private final SystemTable items;
  private final String key;
  private final Codec<T> codec;

  public SystemRecord(SystemTable items, String key, Codec<T> codec) {
    this.items = items;
    this.key = key;
    this.codec = codec;
  }

  /// Returns the value, or null if the record does not exist.
  public @Nullable T get() {
    @Nullable Stored<T> stored = read();
    return stored == null ? null : stored.value();
  }

  /// Returns the value, or `absent` if the record does not exist.
  public T getOrElse(T absent) {
    @Nullable T value = get();
    return value == null ? absent : value;
  }

  /// Returns the value, first storing `initial` if the record does not exist. Concurrent callers
  /// all get the first value that was stored.
  ///
  /// @throws ApiException if the record is deleted concurrently or the table is read-only
  public T createIfAbsent(Supplier<T> initial) {
    @Nullable T value = get();
    if (value == null) {
      create(initial.get());
      value = get();
    }
    if (value == null) {
      throw ApiException.internal("system item " + key + " could not be created");
    }
    return value;
  }

  /// Applies a change and returns the result, retrying on concurrent writes. Writes nothing if the
  /// result equals the previous value.
  ///
  /// @param absent the value to change if the record does not exist
  /// @param change may be called several times
  public T update(T absent, UnaryOperator<T> change) {
    while (true) {
      @Nullable Stored<T> seen = read();
      T before = seen == null ? absent : seen.value();
      T next = change.apply(before);
      if (next.equals(before) || replace(seen, next) != null) {
        return next;
      }
    }
  }

  /// Like [#update], but returns null if the record does not exist.
  public @Nullable T updateIfPresent(UnaryOperator<T> change) {
    for (@Nullable Stored<T> seen = read(); seen != null; seen = read()) {
      T next = change.apply(seen.value());
      if (next.equals(seen.value()) || replace(seen, next) != null) {
        return next;
      }
    }
    return null;
  }

  /// Reads the record for a later [#replace] or [#delete]. Returns null if it does not exist.
  public @Nullable Stored<T> read() {
    @Nullable BinaryItem item = items.get(key);
    return item == null ? null : codec.decode(item);
  }

  /// Stores a value if the record does not exist.
  ///
  /// @return the new state, or null if the record exists
  public @Nullable Stored<T> create(T value) {
    return replace(null, value);
  }

  /// Stores a value if the record is unchanged since it was read. Does not retry.
  ///
  /// @param seen null if the record must not exist
  /// @return the new state, or null if the record has changed
  public @Nullable Stored<T> replace(@Nullable Stored<T> seen, T next) {
    BinaryItem item = seen == null ? codec.encode(key, 1, next).toItem() : successor(seen, next);
    return items.putIf(item, seen == null ? null : seen.item()) ? new Stored<>(next, item) : null;
  }

  private BinaryItem successor(Stored<T> seen, T next) {
    long version = SystemTable.version(seen.item());
    AttributeValue merged =
        UnknownAttributes.keep(
            ItemFields.of(seen.item()).toValue(),
            codec.encode(key, version, seen.value()).toValue(),
            codec.encode(key, version + 1, next).toValue());
    return ItemFields.of(merged).toItem();
  }

  /// Deletes the record if it is unchanged since it was read, and returns whether it did.
  public boolean delete(Stored<T> seen) {
    return items.deleteIf(seen.item());
  }
}
