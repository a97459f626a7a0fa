package dev.evenkeel.frontend.api.wire;

import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;
import tools.jackson.core.JsonParser;

/// Describes a member's value: its JSON type and its constraints in the service model.
///
/// @param <T> the Java type of the parsed value
public abstract class Shape<T> {
  /// No upper bound.
  static final int UNBOUNDED = Integer.MAX_VALUE;

  Shape() {}

  /// Reads the value that starts at the parser's current token and leaves the parser at its last
  /// token. The current token is never null or JSON null.
  ///
  /// @param element whether the value is an element of a list or map, as opposed to a structure
  ///   member
  /// @throws dev.evenkeel.data.model.ApiException a SerializationException for a wrong JSON type
  abstract T read(JsonParser parser, boolean element);

  /// Returns the shape's own constraints, in the order in which AWS's messages list them.
  abstract List<String> constraints();

  /// Returns the shape's own constraints that a value violates, in the order in which they are
  /// reported.
  abstract List<String> violated(T value);

  /// Adds the violations in a value's elements or members.
  void checkWithin(T value, Violations violations) {
    // Most shapes have no nested values.
  }

  /// Records that an element of a list violates this shape's own constraints.
  ///
  /// @param list the list as shown in a message
  void addViolationOfElement(Supplier<String> list, Violations violations) {
    violations.addOfPart(list.get(), "Member", constraints());
  }

  /// Records the violations of a map's key. Returns whether the key is valid.
  boolean checkKey(T key, Violations violations) {
    boolean isValid = violated(key).isEmpty();
    if (!isValid) {
      violations.addOfKeys(constraints());
    }
    return isValid;
  }

  /// Adds all violations of this shape's constraints, including nested ones.
  final void check(T value, Violations violations) {
    List<String> violated = violated(value);
    if (!violated.isEmpty()) {
      violations.add(format(value), violated);
    }
    checkWithin(value, violations);
  }

  /// Formats a value for an error message.
  public String format(T value) {
    return String.valueOf(value);
  }

  /// A string of any length.
  public static StringShape string() {
    return string(0, UNBOUNDED);
  }

  /// A string of `[min, max]` characters (code points).
  public static StringShape string(int min, int max) {
    return new StringShape(min, max, false, List.of());
  }

  /// A string of `[min, max]` characters, each a letter, digit, `_`, `.` or `-`.
  public static StringShape name(int min, int max) {
    return new StringShape(min, max, true, List.of());
  }

  /// One of these values, given in the order in which AWS's error messages list them.
  public static StringShape enumeration(String... values) {
    return new StringShape(0, UNBOUNDED, false, List.of(values));
  }

  /// A table name or ARN in a table operation.
  public static Shape<String> tableName() {
    return TableNameShape.OF_TABLES;
  }

  /// A table name or ARN in an item operation.
  public static Shape<String> itemsTableName() {
    return TableNameShape.OF_ITEMS;
  }

  /// Whether this is a valid table name.
  public static boolean isTableName(String name) {
    return TableNameShape.isName(name);
  }

  /// A 32-bit number in `[min, max]`.
  public static NumberShape<Integer> integer(int min, int max) {
    return NumberShape.ofInt(min, max);
  }

  /// A 64-bit number of at least `min`.
  public static NumberShape<Long> number(long min) {
    return NumberShape.ofLong(min, Long.MAX_VALUE);
  }

  /// A 64-bit number.
  public static NumberShape<Long> number() {
    return number(Long.MIN_VALUE);
  }

  /// A timestamp in epoch seconds.
  public static Shape<Long> timestamp() {
    return TimestampShape.INSTANCE;
  }

  /// A floating-point number.
  public static Shape<Double> decimal() {
    return DecimalShape.INSTANCE;
  }

  public static Shape<Boolean> bool() {
    return BooleanShape.INSTANCE;
  }

  public static <E> Shape<List<E>> list(Shape<E> element) {
    return list(element, 0, UNBOUNDED);
  }

  /// A list of `[min, max]` elements.
  public static <E> Shape<List<E>> list(Shape<E> element, int min, int max) {
    return new ListShape<>(element, min, max);
  }

  public static <V> Shape<SequencedMap<String, V>> map(Shape<String> key, Shape<V> value) {
    return map(key, value, 0, UNBOUNDED);
  }

  /// A map of `[min, max]` entries.
  public static <V> Shape<SequencedMap<String, V>> map(
      Shape<String> key, Shape<V> value, int min, int max) {
    return new MapShape<>(key, value, min, max);
  }

  /// A value with a custom reader, such as an item.
  ///
  /// @param model the name of the corresponding shape in the service model
  public static <T> Shape<T> delegated(String model, ValueReader<T> reader) {
    return new DelegatedShape<>(model, reader);
  }
}
