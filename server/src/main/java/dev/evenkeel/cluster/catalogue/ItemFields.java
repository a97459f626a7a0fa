package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.B;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Typed access to the attributes of a system item, or of a map within one. Not thread-safe.
///
/// Putting null omits the attribute. Reading a missing attribute throws IllegalStateException,
/// except through [#optional]. The order of puts does not affect the stored bytes.
public final class ItemFields {
  private final Map<String, AttributeValue> values;

  public ItemFields() {
    this(new LinkedHashMap<>());
  }

  private ItemFields(Map<String, AttributeValue> values) {
    this.values = values;
  }

  public static ItemFields of(BinaryItem item) {
    return new ItemFields(item.toMap());
  }

  /// Returns a read-only view of a map attribute.
  public static ItemFields of(AttributeValue map) {
    return new ItemFields(((M) map).values());
  }

  public ItemFields put(String name, @Nullable AttributeValue value) {
    if (value != null) {
      values.put(name, value);
    }
    return this;
  }

  public <V> ItemFields put(String name, @Nullable V value, Function<V, AttributeValue> encoder) {
    return value == null ? this : put(name, encoder.apply(value));
  }

  public ItemFields put(String name, @Nullable String text) {
    return put(name, text, S::new);
  }

  public ItemFields put(String name, long number) {
    return put(name, N.of(number));
  }

  public ItemFields put(String name, @Nullable Long number) {
    return number == null ? this : put(name, number.longValue());
  }

  public ItemFields put(String name, boolean value) {
    return put(name, new Bool(value));
  }

  public <V> ItemFields putList(
      String name, Collection<V> elements, Function<V, AttributeValue> encoder) {
    return put(name, new L(elements.stream().map(encoder).toList()));
  }

  public ItemFields putTexts(String name, Map<String, String> texts) {
    ItemFields map = new ItemFields();
    texts.forEach(map::put);
    return put(name, map.toValue());
  }

  public AttributeValue toValue() {
    return M.of(values);
  }

  public BinaryItem toItem() {
    return BinaryItem.of(values);
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  public AttributeValue value(String name) {
    @Nullable AttributeValue value = values.get(name);
    if (value == null) {
      throw new IllegalStateException("system item is missing attribute " + name);
    }
    return value;
  }

  /// Returns the decoded attribute, or null if it is absent.
  public <V> @Nullable V optional(String name, Function<AttributeValue, V> decoder) {
    return has(name) ? decoder.apply(value(name)) : null;
  }

  public String text(String name) {
    return asText(value(name));
  }

  public long number(String name) {
    return asNumber(value(name));
  }

  public boolean bool(String name) {
    return asBool(value(name));
  }

  public List<AttributeValue> list(String name) {
    return asList(value(name));
  }

  public <V> List<V> list(String name, Function<AttributeValue, V> decoder) {
    return list(name).stream().map(decoder).toList();
  }

  public SortedMap<String, String> texts(String name) {
    SortedMap<String, String> texts = new TreeMap<>();
    of(value(name)).values.forEach((key, value) -> texts.put(key, asText(value)));
    return texts;
  }

  /// Returns a list whose elements are identified by position.
  public static AttributeValue tuple(AttributeValue... elements) {
    return new L(List.of(elements));
  }

  public static String asText(AttributeValue value) {
    return ((S) value).value();
  }

  public static long asNumber(AttributeValue value) {
    return ((N) value).value().longValueExact();
  }

  public static boolean asBool(AttributeValue value) {
    return ((Bool) value).value();
  }

  public static Bytes asBytes(AttributeValue value) {
    return ((B) value).value();
  }

  public static List<AttributeValue> asList(AttributeValue value) {
    return ((L) value).values();
  }
}
