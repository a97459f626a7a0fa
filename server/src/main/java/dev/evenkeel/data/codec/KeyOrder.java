package dev.evenkeel.data.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;

/// Encodes key values so that unsigned byte order matches the API's sort order and no encoding is a
/// prefix of another. The package documentation describes the format.
final class KeyOrder {
  /// Length of the terminator of a string or binary.
  static final int END_BYTES = 2;

  private static final int ESCAPED_ZERO = 0xff;
  private static final int END_OF_BYTES = 0x01;
  private static final int NEGATIVE = 0x00;
  private static final int ZERO = 0x01;
  private static final int POSITIVE = 0x02;

  /// Added to the exponent so that every valid exponent is positive.
  private static final int EXPONENT_BIAS = 200;

  private KeyOrder() {}

  static void write(AttributeValue value, ByteArrayOutputStream out) {
    switch (value) {
      case AttributeValue.S(var text) -> bytes(text.getBytes(UTF_8), out);
      case AttributeValue.B(var blob) -> bytes(blob.array(), out);
      case AttributeValue.N(var number) -> number(number, out);
      default -> throw new IllegalArgumentException("not a key type: " + value.type());
    }
  }

  /// Reads a value that [#write] has written.
  static AttributeValue read(AttributeValue.Type type, ByteBuffer in) {
    return switch (type) {
      case S -> new AttributeValue.S(new String(readBytes(in), UTF_8));
      case B -> AttributeValue.B.of(readBytes(in));
      case N -> new AttributeValue.N(readNumber(in));
      default -> throw new IllegalArgumentException("not a key type: " + type);
    };
  }

  private static byte[] readBytes(ByteBuffer in) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (byte next = in.get(); next != 0 || in.get() != END_OF_BYTES; next = in.get()) {
      out.write(next);
    }
    return out.toByteArray();
  }

  private static BigDecimal readNumber(ByteBuffer in) {
    int sign = in.get();
    if (sign == ZERO) {
      return BigDecimal.ZERO;
    }
    int invert = sign == NEGATIVE ? -1 : 0;
    int exponent = (in.getShort() ^ invert) - EXPONENT_BIAS;
    StringBuilder digits = new StringBuilder(sign == NEGATIVE ? "-0." : "0.");
    for (int pair = in.get() ^ invert; pair != 0; pair = in.get() ^ invert) {
      digits.append((pair - 1) / 10).append((pair - 1) % 10);
    }
    return new BigDecimal(digits.toString()).scaleByPowerOfTen(exponent + 1);
  }

  /// Writes the encoded prefix shared by all strings or binaries that begin with `value`.
  static void writePrefix(AttributeValue value, ByteArrayOutputStream out) {
    switch (value) {
      case AttributeValue.S(var text) -> escaped(text.getBytes(UTF_8), out);
      case AttributeValue.B(var blob) -> escaped(blob.array(), out);
      default ->
          throw new IllegalArgumentException("prefix not supported for type " + value.type());
    }
  }

  private static void bytes(byte[] value, ByteArrayOutputStream out) {
    escaped(value, out);
    out.write(0);
    out.write(END_OF_BYTES);
  }

  private static void escaped(byte[] value, ByteArrayOutputStream out) {
    int from = 0;
    for (int i = 0; i < value.length; i++) {
      if (value[i] == 0) {
        out.write(value, from, i + 1 - from);
        out.write(ESCAPED_ZERO);
        from = i + 1;
      }
    }
    out.write(value, from, value.length - from);
  }

  private static void number(BigDecimal value, ByteArrayOutputStream out) {
    int sign = value.signum();
    if (sign == 0) {
      out.write(ZERO);
      return;
    }
    out.write(sign < 0 ? NEGATIVE : POSITIVE);
    int invert = sign < 0 ? 0xff : 0;
    String digits = value.unscaledValue().abs().toString();
    int exponent = value.precision() - value.scale() - 1 + EXPONENT_BIAS;
    out.write((exponent >>> 8) ^ invert);
    out.write((exponent & 0xff) ^ invert);
    for (int i = 0; i < digits.length(); i += 2) {
      int high = digits.charAt(i) - '0';
      int low = i + 1 < digits.length() ? digits.charAt(i + 1) - '0' : 0;
      out.write((high * 10 + low + 1) ^ invert);
    }
    out.write(invert);
  }
}
