package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.AttributeValue;

/// Computes the size of an encoded value as DynamoDB calculates it.
final class ValueSize {
  private static final int CONTAINER_BYTES = 3;

  private ValueSize() {}

  /// @param reader advanced past the value on return
  static long of(ItemReader reader) {
    AttributeValue.Type type = reader.type();
    reader.skipTag();
    return switch (type) {
      case BOOL, NULL -> 1;
      case S, B -> blob(reader);
      case N -> number(reader);
      case SS, BS -> elements(reader, false);
      case NS -> elements(reader, true);
      case L -> list(reader);
      case M -> map(reader);
    };
  }

  private static long blob(ItemReader reader) {
    int length = reader.varint();
    reader.skipBytes(length);
    return length;
  }

  /// Equals `Numbers.size`, without parsing the number.
  private static long number(ItemReader reader) {
    byte[] text = reader.array();
    int length = reader.varint();
    int first = reader.position();
    int end = first + length;
    reader.skipBytes(length);
    int sign = text[first] == '-' ? 1 : 0;
    int point = first;
    while (point < end && text[point] != '.') {
      point++;
    }
    // Narrow the range to the significant digits. The sign and the point sort before all digits.
    while (first < end && text[first] <= '0') {
      first++;
    }
    while (end > first && text[end - 1] <= '0') {
      end--;
    }
    int before = Math.max(0, Math.min(point, end) - first);
    int after = Math.max(0, end - Math.max(first, point + 1));
    return 1L + (before + 1) / 2 + (after + 1) / 2 + sign;
  }

  private static long elements(ItemReader reader, boolean numbers) {
    reader.enter();
    long size = 0;
    for (int left = reader.varint(); left > 0; left--) {
      size += numbers ? number(reader) : blob(reader);
    }
    return size;
  }

  private static long list(ItemReader reader) {
    reader.enter();
    int count = reader.varint();
    long size = (long) CONTAINER_BYTES + count;
    for (int left = count; left > 0; left--) {
      size += of(reader);
    }
    return size;
  }

  private static long map(ItemReader reader) {
    reader.enter();
    int count = reader.varint();
    long size = (long) CONTAINER_BYTES + count;
    for (int left = count; left > 0; left--) {
      size += blob(reader) + of(reader);
    }
    return size;
  }
}
