package dev.evenkeel.data.model;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/// DynamoDB's number type: an exact decimal with up to 38 significant digits, either zero or with a
/// magnitude from 1E-130 to 9.9999999999999999999999999999999999999E+125.
///
/// Source:
/// [Numbers](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/HowItWorks.NamingRulesDataTypes.html#HowItWorks.DataTypes.Number)
public final class Numbers {
  public static final int DIGITS_MAX = 38;
  public static final int EXPONENT_MIN = -130;
  public static final int EXPONENT_MAX = 125;

  /// Longer input is rejected without being parsed, which bounds the parsing time.
  private static final int TEXT_CHARS_MAX = 1024;

  private static final String NOT_A_NUMBER =
      "The parameter cannot be converted to a numeric value: ";

  private static final String OVERFLOW =
      "Number overflow. Attempting to store a number with magnitude larger than supported range";

  private static final String UNDERFLOW =
      "Number underflow. Attempting to store a number with magnitude smaller than supported range";

  private Numbers() {}

  /// Parses a number in the wire format: an optional sign, digits with an optional decimal point,
  /// and an optional exponent. Whitespace is not allowed.
  ///
  /// @throws ApiException a ValidationException if the text is not a number or is out of range
  public static BigDecimal parse(String text) {
    return parse(text, false);
  }

  /// Like [#parse], but for a PartiQL parameter, where an exponent that does not fit in an `int`
  /// counts as malformed.
  public static BigDecimal parseParameter(String text) {
    return parse(text, true);
  }

  private static BigDecimal parse(String text, boolean isParameter) {
    if (text.length() > TEXT_CHARS_MAX || !isDecimal(text)) {
      throw ApiException.validation(NOT_A_NUMBER + abbreviated(text));
    }
    int exponentAt = Math.max(text.indexOf('e'), text.indexOf('E')) + 1;
    int exponentBits = exponentAt == 0 ? 0 : new BigInteger(text.substring(exponentAt)).bitLength();
    if (exponentBits >= (isParameter ? Integer.SIZE : Long.SIZE)) {
      throw ApiException.validation(NOT_A_NUMBER + abbreviated(text));
    }
    BigDecimal value;
    try {
      value = new BigDecimal(text);
    } catch (NumberFormatException _) {
      // The scale does not fit in an int.
      String outOfRange = text.charAt(exponentAt) == '-' ? UNDERFLOW : OVERFLOW;
      throw ApiException.validation(isParameter ? NOT_A_NUMBER + abbreviated(text) : outOfRange);
    }
    // AWS computes the magnitude of a parameter in an int, which wraps around.
    if (isParameter && (long) value.precision() - value.scale() > Integer.MAX_VALUE) {
      throw ApiException.validation(UNDERFLOW);
    }
    return value.signum() == 0 ? zero(value) : checked(value);
  }

  /// The exponent must be in range even if the value is zero.
  private static BigDecimal zero(BigDecimal given) {
    reject(problemOfExponent(given));
    return BigDecimal.ZERO;
  }

  /// Returns the canonical form of an arithmetic result, which is never rounded.
  ///
  /// @throws ApiException a ValidationException if the result is out of range or has too many
  ///   digits. AWS reports both as an overflow.
  public static BigDecimal result(BigDecimal value) {
    BigDecimal canonical = canonical(value);
    if (canonical.precision() > DIGITS_MAX) {
      throw ApiException.validation(OVERFLOW);
    }
    return checked(canonical);
  }

  /// Returns the canonical form of a number after checking its range.
  ///
  /// @throws ApiException a ValidationException if the number is out of range
  public static BigDecimal checked(BigDecimal value) {
    BigDecimal canonical = canonical(value);
    reject(problem(canonical));
    return canonical;
  }

  /// Strips trailing zeros from the unscaled value and maps zero to `BigDecimal.ZERO`. Two numbers
  /// are equal if and only if their canonical forms are `equals`.
  public static BigDecimal canonical(BigDecimal value) {
    return value.signum() == 0 ? BigDecimal.ZERO : value.stripTrailingZeros();
  }

  /// Formats a number for responses and storage, in plain decimal notation without an exponent.
  public static String text(BigDecimal canonical) {
    return canonical.toPlainString();
  }

  /// Returns a number's size as DynamoDB calculates it: one byte, plus one per pair of significant
  /// digits on each side of the decimal point, plus one if the number is negative.
  public static int size(BigDecimal canonical) {
    if (canonical.signum() == 0) {
      return 1;
    }
    int precision = canonical.precision();
    int scale = canonical.scale();
    int before = Math.max(0, Math.min(precision, precision - scale));
    int after = precision - before;
    return 1 + (before + 1) / 2 + (after + 1) / 2 + (canonical.signum() < 0 ? 1 : 0);
  }

  private static void reject(@Nullable String problem) {
    if (problem != null) {
      throw ApiException.validation(problem);
    }
  }

  private static @Nullable String problem(BigDecimal canonical) {
    if (canonical.signum() == 0) {
      return null;
    }
    return canonical.precision() > DIGITS_MAX
        ? "Attempting to store more than 38 significant digits in a Number"
        : problemOfExponent(canonical);
  }

  private static @Nullable String problemOfExponent(BigDecimal value) {
    long exponent = (long) value.precision() - value.scale() - 1;
    if (exponent > EXPONENT_MAX) {
      return OVERFLOW;
    }
    if (exponent < EXPONENT_MIN) {
      return UNDERFLOW;
    }
    return null;
  }

  private static boolean isDecimal(String text) {
    int at = 0;
    int end = text.length();
    if (end == 0) {
      return false;
    }
    if (text.charAt(0) == '+' || text.charAt(0) == '-') {
      at++;
    }
    int digits = 0;
    while (at < end && isDigit(text.charAt(at))) {
      at++;
      digits++;
    }
    if (at < end && text.charAt(at) == '.') {
      at++;
      while (at < end && isDigit(text.charAt(at))) {
        at++;
        digits++;
      }
    }
    if (digits == 0) {
      return false;
    }
    if (at < end && (text.charAt(at) == 'e' || text.charAt(at) == 'E')) {
      at++;
      if (at < end && (text.charAt(at) == '+' || text.charAt(at) == '-')) {
        at++;
      }
      int first = at;
      while (at < end && isDigit(text.charAt(at))) {
        at++;
      }
      return at == end && at > first;
    }
    return at == end;
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static String abbreviated(String text) {
    return text.length() <= 100 ? text : text.substring(0, 100) + "…";
  }
}
