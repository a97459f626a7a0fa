package dev.evenkeel.tools.bench;

/// The layout of benchmark items: a 16-character partition key `pk`, a sort key `sk` if the table
/// has item collections, and string attributes `field0`, `field1`, and so on. The strings are sized
/// so that the item has the requested size by DynamoDB's rules, which include attribute names.
final class ItemShape {
  /// The name of the partition key attribute.
  static final String KEY = "pk";

  /// The name of the sort key attribute.
  static final String SORT_KEY = "sk";

  /// The length of a sort key.
  static final int SORT_DIGITS = 6;

  static final int COLLECTION_MAX = 1_000_000;

  /// The number of digits after [#KEY_PREFIX].
  static final int KEY_DIGITS = 12;

  /// The prefix of every partition key.
  static final String KEY_PREFIX = "user";

  private final int[] fieldBytes;
  private final int collection;

  private ItemShape(int[] fieldBytes, int collection) {
    this.fieldBytes = fieldBytes;
    this.collection = collection;
  }

  /// Returns the layout for items of `itemBytes` bytes with `fields` fields and `collection` items
  /// per partition key. Throws [BenchFailure] if the fields do not fit.
  static ItemShape of(int itemBytes, int fields, int collection) throws BenchFailure {
    int taken = KEY.length() + KEY_PREFIX.length() + KEY_DIGITS;
    if (collection > 1) {
      taken += SORT_KEY.length() + SORT_DIGITS;
    }
    for (int field = 0; field < fields; field++) {
      taken += name(field).length();
    }
    int left = itemBytes - taken;
    if (left < fields) {
      throw new BenchFailure(
          "an item with %d fields needs at least %d bytes (--item-bytes %d)",
          fields, taken + fields, itemBytes);
    }
    int[] sizes = new int[fields];
    for (int field = 0; field < fields; field++) {
      sizes[field] = left / fields + (field < left % fields ? 1 : 0);
    }
    return new ItemShape(sizes, collection);
  }

  /// Returns the number of items per partition key, or 1 if there is no sort key.
  int collection() {
    return collection;
  }

  /// Returns the number of non-key attributes.
  int fields() {
    return fieldBytes.length;
  }

  /// Returns the length of the value of `field`.
  int valueBytes(int field) {
    return fieldBytes[field];
  }

  /// Returns the attribute name of `field`.
  static String name(int field) {
    return "field" + field;
  }
}
